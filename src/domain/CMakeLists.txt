# Pure state machines: no CAF, RocksDB, Asio, Protobuf or clock.
# What runs only when an event file is applied.
sluice_library(sluice_definitions SOURCES model/definition/*.cpp model/going_live/*.cpp model/money.cpp SPEED background LINKS sluice_core sluice_domain)
sluice_library(sluice_domain EXCEPT feature_level UNITS 2 LINKS sluice_core sluice_definitions)
target_sources(sluice_domain PRIVATE model/feature_level.cpp) # an object of its own, so that a test program can replace it
