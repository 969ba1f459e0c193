sluice_library(sluice_raft SOURCES raft/*.cpp LINKS sluice_core)
sluice_library(sluice_partition SOURCES partition/*.cpp wire.cpp placement.cpp LINKS sluice_raft sluice_proto)

if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_link SOURCES link/*.cpp HEADERS asio
    LINKS sluice_core sluice_proto Boost::headers Threads::Threads OpenSSL::SSL OpenSSL::Crypto
    PRIVATE_LINKS sluice_logging)
endif()
