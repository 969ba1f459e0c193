sluice_library(sluice_payments HEADERS asio LINKS sluice_crypto sluice_views PRIVATE_LINKS spdlog::spdlog)
