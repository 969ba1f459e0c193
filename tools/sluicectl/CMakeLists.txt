# Seat lists and seating plans as event definitions. No I/O, so the fuzz targets link it too.
sluice_library(sluice_import SOURCES import/*.cpp import/courses/*.cpp EXCEPT "plan_command|seat_file" SPEED background LINKS sluice_event_file PRIVATE_LINKS ICU::uc ICU::i18n)
target_include_directories(sluice_import PUBLIC "${PROJECT_SOURCE_DIR}/tools")

# The operator's command line: a library, so that tests reach its parts, and a thin program.
sluice_library(sluice_ctl SPEED background
  LINKS sluice_import sluice_hall_map sluice_crypto sluice_diagnosis sluice_net sluice_configuration sluice_version
  PRIVATE_LINKS Boost::json OpenSSL::SSL OpenSSL::Crypto)

sluice_program(sluicectl SOURCES main.cpp LINKS sluice_ctl)
