# Simulations: the production cores, state machines and codecs in virtual time, with seeded faults. See README.md.
sluice_test(raft_sim_tests MODULE sim TIMEOUT 900 SOURCES raft/*_test.cpp LINKS sluice_raft_sim)
sluice_library(sluice_raft_sim SOURCES raft/*.cpp EXCEPT "raft_sim_(main|test)" SPEED background
  LINKS sluice_raft
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
target_include_directories(sluice_raft_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")
sluice_program(raft-sim SOURCES raft/raft_sim_main.cpp LINKS sluice_raft_sim)

sluice_test(control_sim_tests MODULE sim TIMEOUT 900 SOURCES control/*_test.cpp LINKS sluice_control_sim)
sluice_library(sluice_control_sim SOURCES control/*.cpp EXCEPT control_sim_test SPEED background LINKS sluice_control_policy)
target_include_directories(sluice_control_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")

sluice_test(sim_tests MODULE sim TIMEOUT 2400 SOURCES *_test.cpp hosts/*_test.cpp LINKS sluice_sim)
sluice_library(sluice_sim EXCEPT raft_sim_main UNITS 4 SPEED background
  LINKS sluice_history sluice_reconciliation sluice_snapshot sluice_feed sluice_feed_erasure sluice_control_policy
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
target_include_directories(sluice_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")
