sluice_library(sluice_http_admin SOURCES admin/*.cpp login/*.cpp SPEED background HEADERS asio LINKS sluice_http)
sluice_library(sluice_http UNITS 2 HEADERS asio PRIVATE_LINKS absl::strings
  LINKS sluice_auth sluice_abuse sluice_delivery sluice_login sluice_payments sluice_reports sluice_web sluice_http_admin)
