sluice_library(sluice_http SOURCES *.cpp push/*.cpp public/*.cpp UNITS 2 HEADERS asio PRIVATE_LINKS absl::strings
  LINKS sluice_auth sluice_abuse sluice_delivery sluice_payments sluice_reports sluice_web sluice_http_admin)
sluice_library(sluice_http_admin SOURCES admin/*.cpp SPEED background HEADERS asio PRIVATE_LINKS sluice_event_text LINKS sluice_http)
