# No CAF, Asio, spdlog, Protobuf or read models in these sources. sluice_partition is linked for cluster/placement.cpp.
sluice_library(sluice_control_policy SPEED background LINKS sluice_domain sluice_partition)
