# One folder and one CTest label for each module.
add_library(sluice_test_main STATIC support/main.cpp)
sluice_compile(sluice_test_main test none)
target_link_libraries(sluice_test_main PUBLIC Catch2::Catch2)

# The only file that knows where the checkout is; all others compile alike in every checkout.
sluice_library(sluice_source_tree SOURCES support/source_tree.cpp SPEED test HEADERS none)
target_compile_definitions(sluice_source_tree PRIVATE SLUICE_SOURCE_TREE="${PROJECT_SOURCE_DIR}")

# Of an inline function that both have, the linker keeps the first copy: it should be the library's, not the unoptimised one of a
# test. Only mold accepts libraries before the objects that need them.
if(MOLD_PROGRAM)
  string(REPLACE " <OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()

# sluice_test(name MODULE module [SOURCES glob...] [EXCEPT regex] [UNITS count] [TIMEOUT seconds] LINKS library...):
# one test program, by default of all files in the module's test folder. Each file has a namespace of its own, since they are
# compiled together. The target MODULE_module builds all test programs of a module.
function(sluice_test name)
  cmake_parse_arguments(ARG "" "MODULE;EXCEPT;UNITS;TIMEOUT" "SOURCES;LINKS" UNITS 1 ${ARGN})
  if(NOT ARG_SOURCES)
    set(ARG_SOURCES ${ARG_MODULE}/*.cpp)
  endif()
  sluice_sources(files SOURCES ${ARG_SOURCES} EXCEPT ${ARG_EXCEPT})
  add_executable(${name})
  sluice_add_units(${name} ${ARG_UNITS} ${files})
  sluice_compile(${name} test catch)
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}/tests")
  target_link_libraries(${name} PRIVATE sluice_test_main sluice_source_tree ${ARG_LINKS})
  if(NOT TARGET ${ARG_MODULE}_module)
    add_custom_target(${ARG_MODULE}_module)
  endif()
  add_dependencies(${ARG_MODULE}_module ${name})
  # tools/check lists the tests of several builds together.
  set(entry ${name})
  if(SLUICE_SANITIZE)
    set(entry ${name}_sanitized)
  endif()
  add_test(NAME ${entry} COMMAND ${name})
  set_tests_properties(${entry} PROPERTIES LABELS ${ARG_MODULE})
  if(ARG_TIMEOUT)
    set_tests_properties(${entry} PROPERTIES TIMEOUT ${ARG_TIMEOUT} COST ${ARG_TIMEOUT}) # the longest begin first
  endif()
endfunction()

# The modules without I/O. tools/check runs these with the sanitizers, and with --all optimised too.
set(document_files "document_test|event_file_test|written_test")
if(SLUICE_PURE_ONLY OR SLUICE_ALL_TESTS)
  sluice_test(core_tests MODULE core LINKS sluice_core)
  sluice_test(domain_tests MODULE domain UNITS 2 LINKS sluice_domain)
  sluice_test(seating_tests MODULE domain SOURCES domain/seating/*.cpp LINKS sluice_domain sluice_entity)
  sluice_test(rules_tests MODULE domain SOURCES domain/rules/*.cpp LINKS sluice_domain)
  sluice_test(reconciliation_tests MODULE reconciliation LINKS sluice_reconciliation)
  sluice_test(codec_tests MODULE codec EXCEPT ${document_files} UNITS 2 LINKS sluice_entity sluice_history sluice_proto_tests)
  sluice_test(raft_tests MODULE cluster SOURCES cluster/raft_*.cpp LINKS sluice_raft)
  sluice_test(partition_tests MODULE cluster EXCEPT "raft_.*|links_test" LINKS sluice_entity sluice_proto_tests)
  sluice_test(control_policy_tests MODULE control SOURCES control/policy/*.cpp LINKS sluice_control_policy)
endif()
if(NOT SLUICE_PURE_ONLY)
  sluice_test(document_tests MODULE codec SOURCES codec/document_test.cpp codec/event_file_test.cpp codec/written_test.cpp
    LINKS sluice_event_files)
  sluice_test(link_tests MODULE cluster SOURCES cluster/links_test.cpp LINKS sluice_link)
  sluice_test(storage_tests MODULE storage LINKS sluice_storage sluice_codec RocksDB::rocksdb-shared)
  sluice_test(actors_tests MODULE actors LINKS sluice_actors RocksDB::rocksdb-shared)
  sluice_test(net_tests MODULE net LINKS sluice_net sluice_views)
  sluice_test(auth_tests MODULE auth LINKS sluice_auth sluice_views)
  sluice_test(node_tests MODULE node LINKS sluice_node sluice_proto_tests)
  foreach(module diagnosis views rpc payments abuse delivery audit admission alerts control gate)
    sluice_test(${module}_tests MODULE ${module} LINKS sluice_${module})
  endforeach()
  # The in-process node is compiled apart, so that editing a route's test does not recompile it.
  sluice_library(sluice_test_node SOURCES support/test_node.cpp SPEED test HEADERS none LINKS sluice_http)
  target_include_directories(sluice_test_node PRIVATE "${PROJECT_SOURCE_DIR}/tests")
  sluice_test(http_tests MODULE http LINKS sluice_test_node)
  sluice_test(bench_tests MODULE tools SOURCES tools/bench_test.cpp LINKS sluice_bench)
  sluice_test(sandbox_tests MODULE tools SOURCES tools/sandbox_*test.cpp LINKS sluice_sandbox)
  sluice_test(ctl_tests MODULE tools EXCEPT "bench_test|sandbox_.*test" LINKS sluice_ctl OpenSSL::Crypto)
  add_subdirectory(fuzz)
  add_subdirectory(e2e)
  add_subdirectory(browser)
endif()
add_subdirectory(sim)
