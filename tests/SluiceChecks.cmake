# How a test is declared to CTest. Every build declares all its tests; tools/check selects them by label.

# What a test takes of CTest's slots, of which tools/check has four for each core.
set(SLUICE_SLOTS_background 1) # only computes, at the lowest priority; at most one for each core
set(SLUICE_SLOTS_light 2)      # one node or one test program
set(SLUICE_SLOTS_cluster 3)    # several nodes, which mostly wait
set(SLUICE_SLOTS_browser 3)    # at most one for two cores
set(SLUICE_SLOTS_load 4)       # keeps nodes busy, and depends on their timing

# Each test's measured seconds, as SLUICE_SECONDS_name.
file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/costs.tsv" costs)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${CMAKE_CURRENT_LIST_DIR}/costs.tsv")
foreach(row IN LISTS costs)
  if(row MATCHES "^([^\t]+)\t([0-9]+)")
    set(SLUICE_SECONDS_${CMAKE_MATCH_1} ${CMAKE_MATCH_2})
  endif()
endforeach()

# sluice_check(name COMMAND word... [CHECKS check...] [KIND kind] [TIMEOUT seconds] [LABELS label...]
#              [NEEDS target...] [ENVIRONMENT name=value...])
#   CHECKS   the checks that run it, each as a label check-NAME: basic (tools/check), full (the default), or a part of --all.
#            tools/check --ci runs all of basic and ci, and a selection of full
#   KIND     one of the kinds above; light by default
#   NEEDS    what the target needs_NAME builds
# Browser tests start first, then the longest. A test that costs.tsv lacks counts with an eighth of its timeout.
function(sluice_check name)
  cmake_parse_arguments(ARG "" "KIND;TIMEOUT" "COMMAND;CHECKS;LABELS;NEEDS;ENVIRONMENT" KIND light TIMEOUT 1500 ${ARGN})
  if(SLUICE_SANITIZE)
    string(APPEND name _sanitized) # tools/check lists the tests of several builds together
  endif()
  if(NOT ARG_CHECKS)
    set(ARG_CHECKS full)
  endif()
  math(EXPR seconds "${ARG_TIMEOUT} / 8")
  if(DEFINED SLUICE_SECONDS_${name})
    set(seconds ${SLUICE_SECONDS_${name}})
  endif()
  if(ARG_KIND STREQUAL "background")
    list(PREPEND ARG_COMMAND nice -n 19)
  endif()
  set(cost ${seconds})
  if(ARG_KIND STREQUAL "browser") # they wait for each other, and together take longer than any other test
    math(EXPR cost "${cost} + 3600")
  endif()
  list(TRANSFORM ARG_CHECKS PREPEND check-)
  list(APPEND ARG_LABELS ${ARG_CHECKS})
  add_test(NAME ${name} COMMAND "${PROJECT_SOURCE_DIR}/tests/measure" ${ARG_COMMAND})
  set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABELS}" TIMEOUT ${ARG_TIMEOUT} COST ${cost} MEASUREMENT seconds=${seconds}
    PROCESSORS ${SLUICE_SLOTS_${ARG_KIND}} SKIP_RETURN_CODE 77 ENVIRONMENT "${ARG_ENVIRONMENT}")
  if(ARG_KIND MATCHES "background|browser")
    set_tests_properties(${name} PROPERTIES RESOURCE_GROUPS ${ARG_KIND}:1)
  endif()
  add_custom_target(needs_${name})
  if(ARG_NEEDS)
    add_dependencies(needs_${name} ${ARG_NEEDS})
  endif()
endfunction()

# sluice_suite(name suite [OPTIONS word...] [NEEDS target...] option of sluice_check...): a Python suite, with the three programs
# that tools/run builds. Its logs and screenshots go to test-output/NAME.
function(sluice_suite name suite)
  cmake_parse_arguments(ARG "" "KIND;TIMEOUT" "OPTIONS;CHECKS;LABELS;NEEDS;ENVIRONMENT" KIND light ${ARGN})
  sluice_check(${name} COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" ${suite} ${ARG_OPTIONS}
    KIND ${ARG_KIND} TIMEOUT ${ARG_TIMEOUT} CHECKS ${ARG_CHECKS} LABELS ${ARG_LABELS}
    NEEDS sluiced sluicectl sandbox-provider ${ARG_NEEDS}
    ENVIRONMENT "SLUICE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}" "SLUICE_TEST_OUTPUT=${PROJECT_BINARY_DIR}/test-output/${name}"
      ${ARG_ENVIRONMENT})
endfunction()
