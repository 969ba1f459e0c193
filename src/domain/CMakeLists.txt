# Pure state machines: no CAF, RocksDB, Asio, Protobuf or clock.
set(definitions "event_definition|definition_texts|kept_.*|money|placement|cancel_policy")
sluice_library(sluice_domain EXCEPT "feature_level|${definitions}" UNITS 2 LINKS sluice_core sluice_definitions)
# What runs only when an event file is applied.
sluice_library(sluice_definitions SOURCES event_definition.cpp definition_texts.cpp kept_*.cpp money.cpp placement.cpp cancel_policy.cpp
  SPEED background LINKS sluice_core sluice_domain)
target_sources(sluice_domain PRIVATE feature_level.cpp) # an object of its own, so that a test program can replace it
