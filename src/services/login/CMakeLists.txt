sluice_library(sluice_login SPEED background HEADERS asio LINKS sluice_auth sluice_delivery)
