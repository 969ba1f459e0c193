# Pure state machines: no CAF, RocksDB, Asio, Protobuf or clock.
set(definitions "event_definition|definition_texts|kept_.*|money|placement|cancel_policy")
sluice_library(sluice_domain SOURCES *.cpp rules/*.cpp seating/*.cpp box_office/*.cpp exchange/*.cpp waitlist/*.cpp privacy/*.cpp tickets/*.cpp
  idempotency/*.cpp
  EXCEPT "feature_level|${definitions}" UNITS 3 LINKS sluice_core sluice_definitions)
# What runs only when an event file is applied.
sluice_library(sluice_definitions SOURCES event_definition.cpp definition_texts.cpp kept_*.cpp money.cpp placement.cpp cancel_policy.cpp
  definition/*.cpp
  SPEED background LINKS sluice_core sluice_domain)
target_sources(sluice_domain PRIVATE feature_level.cpp) # an object of its own, so that a test program can replace it
