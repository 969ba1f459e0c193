sluice_library(sluice_indexing HEADERS asio LINKS sluice_rpc sluice_logging)
