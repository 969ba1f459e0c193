sluice_library(sluice_views LINKS sluice_net sluice_entity sluice_event_file sluice_hall_map)
find_package(ZLIB REQUIRED)
target_link_libraries(sluice_views PRIVATE ZLIB::ZLIB)
