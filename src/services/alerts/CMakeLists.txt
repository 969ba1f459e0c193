sluice_library(sluice_alerts SPEED background HEADERS asio LINKS sluice_delivery)
