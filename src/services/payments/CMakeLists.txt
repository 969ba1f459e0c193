sluice_library(sluice_payments SOURCES *.cpp adapters/*.cpp HEADERS asio LINKS sluice_crypto sluice_reconciliation sluice_views PRIVATE_LINKS spdlog::spdlog)
