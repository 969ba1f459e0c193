sluice_program(sluice-sim SOURCES main.cpp ledger.cpp LINKS sluice_sim)
target_include_directories(sluice-sim PRIVATE "${PROJECT_SOURCE_DIR}/tools")
