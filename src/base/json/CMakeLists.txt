# Boost.JSON, yaml-cpp and Abseil stay behind these libraries.
sluice_library(sluice_yaml SOURCES yaml.cpp SPEED background LINKS sluice_json PRIVATE_LINKS Boost::json yaml-cpp)
sluice_library(sluice_json LINKS sluice_core PRIVATE_LINKS Boost::json absl::time)
