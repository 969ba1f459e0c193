# Seat lists and seating plans as event definitions. No I/O, so the fuzz targets link it too.
sluice_library(sluice_import SPEED cold LINKS sluice_event_files PRIVATE_LINKS ICU::uc)
target_include_directories(sluice_import PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}/..")
