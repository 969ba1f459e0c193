# No CAF, Asio, logging, Protobuf or read models in these sources. sluice_partition is linked for cluster/placement.cpp.
sluice_library(sluice_control_policy SOURCES policy/*.cpp SPEED background LINKS sluice_domain sluice_partition)
if(NOT SLUICE_PURE_ONLY)
  sluice_library(sluice_control SPEED background HEADERS asio
    LINKS sluice_control_policy sluice_auth sluice_views sluice_rpc sluice_version sluice_logging)
endif()
