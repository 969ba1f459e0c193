# Whole programs over real sockets: nodes, the sandbox provider and the operator's tool. Python's standard library only.
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# e2e_test(file TIMEOUT seconds [CORES n] [LONG] [NAME name OPTIONS ...]): one file, one entry for CTest, or more of different
# names; a LONG one only with SLUICE_ALL_TESTS.
function(e2e_test file)
  cmake_parse_arguments(TEST "LONG" "TIMEOUT;CORES;NAME" "OPTIONS" ${ARGN})
  if(TEST_LONG AND NOT SLUICE_ALL_TESTS)
    return()
  endif()
  if(NOT TEST_CORES)
    set(TEST_CORES 1)
  endif()
  if(NOT TEST_NAME)
    set(TEST_NAME ${file})
  endif()
  add_test(NAME e2e_${TEST_NAME} COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/${file}.py" ${TEST_OPTIONS})
  set_tests_properties(e2e_${TEST_NAME} PROPERTIES
    LABELS e2e
    TIMEOUT ${TEST_TIMEOUT}
    COST ${TEST_TIMEOUT}
    PROCESSORS ${TEST_CORES}
    SKIP_RETURN_CODE 77
    ENVIRONMENT "SLUICE_BIN=$<TARGET_FILE_DIR:sluiced>;SLUICE_TEST_OUTPUT=${PROJECT_BINARY_DIR}/test-output/e2e;PYTHONDONTWRITEBYTECODE=1")
endfunction()

# The node as it was at the first feature level, for upgrade_test.
sluice_program(sluiced-level-1 SOURCES level_1.cpp LINKS sluiced_main)
set_target_properties(sluiced-level-1 PROPERTIES OUTPUT_NAME sluiced RUNTIME_OUTPUT_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/level-1")

# For untrue_test.
sluice_program(spoil-state SOURCES spoil_state.cpp LINKS sluice_storage sluice_proto)

# For secrets_test.
sluice_program(store-text SOURCES store_text.cpp LINKS sluice_storage RocksDB::rocksdb-shared)

# For clock_test and future_time_test.
add_library(shifted-clock MODULE shifted_clock.cpp)
set_target_properties(shifted-clock PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

e2e_test(contract_test TIMEOUT 120)
e2e_test(contract_booking_test TIMEOUT 120)
e2e_test(contract_admin_test TIMEOUT 120)
e2e_test(stream_test TIMEOUT 120)
e2e_test(persistence_test TIMEOUT 240)
e2e_test(crash_test TIMEOUT 300)
e2e_test(payment_test TIMEOUT 300)
e2e_test(payment_habits_test TIMEOUT 240)
e2e_test(payment_crash_test TIMEOUT 300)
e2e_test(http_test TIMEOUT 240)
e2e_test(limits_test TIMEOUT 240)
e2e_test(edge_test TIMEOUT 240)
e2e_test(order_test TIMEOUT 240)
e2e_test(race_test TIMEOUT 120)
e2e_test(property_test TIMEOUT 240)
e2e_test(ctl_test TIMEOUT 240)
e2e_test(sellout_test TIMEOUT 180 CORES 2)
e2e_test(advice_test TIMEOUT 180)
e2e_test(cluster_test TIMEOUT 300 CORES 2)
e2e_test(cluster_load_test TIMEOUT 300 CORES 2)
e2e_test(cluster_life_test TIMEOUT 600 CORES 2)
e2e_test(untrue_test TIMEOUT 240 CORES 2)
e2e_test(damaged_log_test TIMEOUT 240 CORES 2)
e2e_test(open_order_test TIMEOUT 90)
e2e_test(presence_test TIMEOUT 120 CORES 2)
e2e_test(own_gate_test TIMEOUT 120)
e2e_test(gate_test TIMEOUT 240)
e2e_test(slots_test TIMEOUT 240 CORES 2)
e2e_test(cluster_payment_test TIMEOUT 300 CORES 2 LONG)
e2e_test(cluster_wire_test TIMEOUT 180)
e2e_test(samples_test TIMEOUT 180 CORES 2)
e2e_test(nginx_test TIMEOUT 300 CORES 2 LONG)
e2e_test(package_test TIMEOUT 300)
e2e_test(nemesis_test TIMEOUT 420 CORES 2 LONG)
e2e_test(nemesis_test TIMEOUT 420 CORES 2 LONG NAME nemesis_relays OPTIONS --relays --minutes 1 --seed 2)
e2e_test(readme_test TIMEOUT 600)
e2e_test(upgrade_test TIMEOUT 240 CORES 2)
e2e_test(backup_test TIMEOUT 300 CORES 2)
e2e_test(recover_test TIMEOUT 180 CORES 2)
e2e_test(tls_test TIMEOUT 120)
e2e_test(feed_test TIMEOUT 240)
e2e_test(history_test TIMEOUT 240)
e2e_test(webhook_test TIMEOUT 240)
e2e_test(failure_scenarios_test TIMEOUT 300)
e2e_test(sale_checks_test TIMEOUT 240)
e2e_test(secrets_test TIMEOUT 300 CORES 2)
e2e_test(clock_test TIMEOUT 180 CORES 2)
e2e_test(future_time_test TIMEOUT 180)
e2e_test(leadership_test TIMEOUT 300 CORES 2)
e2e_test(cut_off_test TIMEOUT 180 CORES 2)
e2e_test(address_test TIMEOUT 240 CORES 2)
e2e_test(rollback_test TIMEOUT 240 CORES 2)
e2e_test(findings_test TIMEOUT 240 CORES 2)
e2e_test(admin_mishaps_test TIMEOUT 180)
e2e_test(procedures_test TIMEOUT 1800 CORES 2 LONG)
e2e_test(release_upgrade_test TIMEOUT 600 CORES 2 LONG)
