# Simulations: the production cores, state machines and codecs in virtual time, with seeded faults. See README.md.
sluice_test_program(raft_sim_tests SOURCES raft/*_test.cpp LINKS sluice_raft_sim)
sluice_library(sluice_raft_sim SOURCES raft/*.cpp EXCEPT "raft_sim_(main|test)" SPEED background
  LINKS sluice_raft
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
target_include_directories(sluice_raft_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")
sluice_program(raft-sim SOURCES raft/raft_sim_main.cpp LINKS sluice_raft_sim)

sluice_test_program(control_sim_tests SOURCES control/*_test.cpp LINKS sluice_control_sim)
sluice_library(sluice_control_sim SOURCES control/*.cpp EXCEPT control_sim_test SPEED background LINKS sluice_service_logic)
target_include_directories(sluice_control_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")

sluice_test_program(sim_tests SOURCES *_test.cpp hosts/*_test.cpp LINKS sluice_sim)
sluice_library(sluice_sim EXCEPT raft_sim_main UNITS 3 SPEED background
  LINKS sluice_service_logic sluice_test_messages
  PRIVATE_LINKS ${SLUICE_ALLOCATOR})
target_include_directories(sluice_sim PUBLIC "${PROJECT_SOURCE_DIR}/tests")

# They only compute, so they fill the time in which other tests wait.
function(simulation name program)
  cmake_parse_arguments(ARG "" "" "OPTIONS;CHECKS" ${ARGN})
  sluice_check(${name} COMMAND $<TARGET_FILE:${program}> ${ARG_OPTIONS} NEEDS ${program} KIND background TIMEOUT 3600
    CHECKS ${ARG_CHECKS} LABELS unit sim)
endfunction()

# tools/check --full runs each of the two longest simulations in one build, and a part of --all runs it in the other.
if(SLUICE_SANITIZE)
  set(storms_check sanitizers)
  set(one_node_check full)
else()
  set(storms_check full)
  set(one_node_check optimised)
endif()

simulation(sim_tests sim_tests OPTIONS "~[storms]~[one-node]~[disasters]~[shrinking]" CHECKS ci full)
simulation(sim_short sluice-sim OPTIONS --seeds 1..5) # tests the program; sim_storms runs these seeds too
simulation(sim_storms sim_tests OPTIONS "[storms]" CHECKS ${storms_check})
simulation(sim_one_node sim_tests OPTIONS "[one-node]" CHECKS ${one_node_check})
simulation(sim_disasters sim_tests OPTIONS "[disasters]")
simulation(raft_sim_tests raft_sim_tests)
simulation(control_sim_tests control_sim_tests)

# tools/check --ci has time for a tenth of the seeds.
simulation(sim_few_storms sluice-sim OPTIONS --seeds 1..100 CHECKS ci)
simulation(sim_few_disasters sluice-sim OPTIONS --seeds 1..25 --disasters all CHECKS ci)
simulation(raft_sim_few raft-sim OPTIONS --seeds 1..200 CHECKS ci)
