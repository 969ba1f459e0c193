sluice_library(sluice_audit UNITS 2 SPEED background HEADERS asio LINKS sluice_auth sluice_payments sluice_delivery sluice_history sluice_reports)
