sluice_library(sluice_logging LINKS spdlog::spdlog)
