# What services share: calls, read models and the feed.
# The simulator runs these.
sluice_library(sluice_records SOURCES feed/*.cpp history/*.cpp SPEED background LINKS sluice_entity)
if(SLUICE_PURE_ONLY)
  return()
endif()

# Programs without actors or a store link these.
add_subdirectory(version)
sluice_library(sluice_auth SOURCES auth/*.cpp LINKS sluice_crypto sluice_json sluice_domain PRIVATE_LINKS OpenSSL::Crypto)
sluice_library(sluice_configuration SOURCES configuration/*.cpp SPEED background LINKS sluice_crypto sluice_json)
sluice_library(sluice_diagnosis SOURCES diagnosis/*.cpp SPEED background LINKS sluice_json sluice_domain)

find_package(ZLIB REQUIRED)
sluice_library(sluice_platform HEADERS asio
  LINKS sluice_actors sluice_auth sluice_diagnosis sluice_event_file sluice_hall_map sluice_net sluice_records sluice_configuration sluice_version
  PRIVATE_LINKS ZLIB::ZLIB)
