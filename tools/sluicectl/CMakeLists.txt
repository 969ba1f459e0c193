# The operator's command line: a library, so that tests reach its parts, and a thin program.
add_subdirectory(import)
sluice_library(sluice_ctl SOURCES *.cpp box_office/*.cpp report/*.cpp customer/*.cpp privacy/*.cpp export/*.cpp forecast/*.cpp EXCEPT main UNITS 3 SPEED cold
  LINKS sluice_import sluice_event_text sluice_crypto sluice_diagnosis sluice_net
  PRIVATE_LINKS Boost::json OpenSSL::SSL OpenSSL::Crypto)
target_include_directories(sluice_ctl PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}")

sluice_program(sluicectl SOURCES main.cpp LINKS sluice_ctl)
