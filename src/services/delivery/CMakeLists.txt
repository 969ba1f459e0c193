sluice_library(sluice_delivery SPEED background HEADERS asio LINKS sluice_views sluice_rpc sluice_tickets sluice_version sluice_logging PRIVATE_LINKS CURL::libcurl)
