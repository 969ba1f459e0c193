sluice_library(sluice_abuse HEADERS asio LINKS sluice_views sluice_rpc)
