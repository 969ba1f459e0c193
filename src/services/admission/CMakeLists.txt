sluice_library(sluice_admission SPEED background HEADERS asio LINKS sluice_audit)
