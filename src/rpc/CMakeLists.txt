sluice_library(sluice_rpc HEADERS asio LINKS sluice_crypto sluice_actors)
