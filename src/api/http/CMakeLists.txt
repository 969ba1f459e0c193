sluice_library(sluice_http_description SOURCES description/*.cpp SPEED background LINKS sluice_services sluice_web PRIVATE_LINKS Boost::json absl::strings)
sluice_library(sluice_http_admin SOURCES admin/*.cpp login/*.cpp SPEED background HEADERS asio LINKS sluice_http)
sluice_library(sluice_http HEADERS asio PRIVATE_LINKS absl::strings
  LINKS sluice_services sluice_web sluice_http_admin sluice_http_description)
