sluice_library(sluice_http_admin SOURCES admin/*.cpp login/*.cpp SPEED background HEADERS asio LINKS sluice_http)
sluice_library(sluice_http HEADERS asio PRIVATE_LINKS absl::strings
  LINKS sluice_services sluice_web sluice_http_admin)
