sluice_library(sluice_alerts SPEED cold HEADERS asio LINKS sluice_delivery)
