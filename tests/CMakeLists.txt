# One folder and one CTest label for each module. Modules share programs, since each translation unit repeats much work.
include(SluiceChecks.cmake)
file(STRINGS "${PROJECT_SOURCE_DIR}/tools/releases" SLUICE_RELEASES REGEX "^[0-9]")
list(TRANSFORM SLUICE_RELEASES REPLACE " .*" "")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tools/releases")

add_compile_definitions(CATCH_CONFIG_FAST_COMPILE) # an unexpected exception ends its test case, not only its assertion
if(Catch2_VERSION VERSION_GREATER_EQUAL 3)
  include_directories(SYSTEM support/catch3)
endif()
add_library(sluice_test_main STATIC support/main.cpp)
sluice_compile(sluice_test_main test none)
target_link_libraries(sluice_test_main PUBLIC Catch2::Catch2)
target_compile_options(sluice_test_main PUBLIC $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>) # Catch2 uses __COUNTER__

# sluice_fixture(name source option of sluice_library...): a source file as the library sluice_NAME, compiled once for all test programs.
function(sluice_fixture name source)
  sluice_library(sluice_${name} SOURCES ${source} ${ARGN})
  target_include_directories(sluice_${name} PRIVATE "${PROJECT_SOURCE_DIR}/tests")
endfunction()

# The only file that knows where the checkout is; all others compile alike in every checkout.
sluice_fixture(source_tree support/source_tree.cpp SPEED test HEADERS none)
target_compile_definitions(sluice_source_tree PRIVATE SLUICE_SOURCE_TREE="${PROJECT_SOURCE_DIR}")
sluice_fixture(test_messages support/any_message.cpp SPEED background LINKS sluice_codec)
sluice_fixture(test_group support/group.cpp SPEED background LINKS sluice_domain sluice_test_main)

# Unoptimised tests also call functions that the libgcc of Debian 12 lacks, so they load the compiler's.
cmake_path(REPLACE_FILENAME SLUICE_CXX_LIBRARY libgcc_s.so.1 OUTPUT_VARIABLE libgcc)
file(CREATE_LINK "${libgcc}" "${CMAKE_BINARY_DIR}/lib/sluice/libgcc_s.so.1" SYMBOLIC)

# Of an inline function that both have, the linker keeps the first copy: it should be the library's, not the unoptimised one of a
# test. Only mold accepts libraries before the objects that need them.
if(MOLD_PROGRAM)
  string(REPLACE " <OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()

# sluice_test_program(name MODULE folder... [SOURCES glob...] [EXCEPT regex] [UNITS count] LINKS library...): by default of all files
# in and below these folders that no earlier program has. Each file has a namespace of its own, since they are compiled together.
function(sluice_test_program name)
  cmake_parse_arguments(ARG "" "EXCEPT;UNITS" "MODULE;SOURCES;LINKS" UNITS 1 ${ARGN})
  if(NOT ARG_SOURCES)
    list(TRANSFORM ARG_MODULE APPEND /*.cpp OUTPUT_VARIABLE patterns)
  endif()
  sluice_sources(files SOURCES ${ARG_SOURCES} BELOW ${patterns} EXCEPT ${ARG_EXCEPT})
  add_executable(${name})
  sluice_add_units(${name} ${ARG_UNITS} ${files})
  sluice_compile(${name} test catch)
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}/tests")
  target_link_libraries(${name} PRIVATE sluice_test_main sluice_source_tree ${ARG_LINKS})
endfunction()

# sluice_test(name MODULE folder... option of sluice_test_program...): a test program, run as one test in the checks `unit_checks`.
function(sluice_test name)
  cmake_parse_arguments(ARG "" "EXCEPT;UNITS" "MODULE;SOURCES;LINKS" ${ARGN})
  sluice_test_program(${name} ${ARGN})
  sluice_check(${name} COMMAND $<TARGET_FILE:${name}> NEEDS ${name} LABELS unit ${ARG_MODULE} CHECKS ${unit_checks})
endfunction()

# The modules without I/O. tools/check --full builds their tests only once, with the sanitizers.
block()
  set(unit_checks basic optimised)
  if(SLUICE_SANITIZE)
    set(unit_checks full)
  endif()
  sluice_test(domain_tests MODULE core domain reconciliation UNITS 2 LINKS sluice_service_logic sluice_test_group)
  sluice_test(codec_tests MODULE codec LINKS sluice_records sluice_proto_tests sluice_test_group sluice_test_messages)
  sluice_test(cluster_tests MODULE cluster control SOURCES cluster/*.cpp control/policy/*.cpp EXCEPT links_test
    LINKS sluice_service_logic sluice_proto_tests sluice_test_messages)
endblock()
if(NOT SLUICE_PURE_ONLY)
  set(unit_checks ci full) # the basic check does not build the load client
  sluice_test(bench_tests MODULE tools SOURCES tools/bench_*.cpp LINKS sluice_bench)
  sluice_fixture(described_api support/described_api.cpp SPEED background HEADERS none LINKS sluice_http PRIVATE_LINKS Boost::json)
  target_compile_definitions(sluice_described_api PRIVATE VALIJSON_USE_EXCEPTIONS=1)
  sluice_test_program(model_tests MODULE model LINKS sluice_services sluice_test_node sluice_described_api)
  sluice_check(model_tests COMMAND $<TARGET_FILE:model_tests> "[promises]" NEEDS model_tests LABELS unit model CHECKS basic full)
  sluice_check(model_coverage COMMAND $<TARGET_FILE:model_tests> "~[promises]" NEEDS model_tests LABELS unit model KIND background)

  set(unit_checks basic full)
  sluice_fixture(test_node support/test_node.cpp SPEED test HEADERS none LINKS sluice_http)
  sluice_program(virtual-node SOURCES visitors/virtual_node.cpp LINKS sluice_services sluice_test_node)
  target_include_directories(virtual-node PRIVATE "${PROJECT_SOURCE_DIR}/tests")
  sluice_check(visitors_tests COMMAND node "${PROJECT_SOURCE_DIR}/tests/visitors/run.mjs" $<TARGET_FILE:virtual-node>
    NEEDS virtual-node TIMEOUT 300 LABELS http browser CHECKS basic full)
  # These two run neither CAF nor RocksDB, so ThreadSanitizer can check them.
  sluice_test(net_tests MODULE cluster gate json net payments LINKS sluice_gate sluice_request_services)
  sluice_test(http_tests MODULE console http LINKS sluice_test_node)
  sluice_test(platform_tests MODULE actors auth configuration diagnosis event_file i18n rpc storage tickets views
    LINKS sluice_services sluice_proto_tests RocksDB::rocksdb-shared sluice_test_group sluice_test_messages)
  sluice_test(service_tests MODULE abuse admission alerts analytics audit backup control customers delivery indexing login node privacy reports
    LINKS sluice_node sluice_proto_tests RocksDB::rocksdb-shared sluice_test_group sluice_test_node)
  sluice_test(tool_tests MODULE tools LINKS sluice_ctl sluice_sandbox OpenSSL::Crypto)
  sluice_check(checks_tests COMMAND python3 -B "${PROJECT_SOURCE_DIR}/tools/checks/checks_test.py" TIMEOUT 120 LABELS tools CHECKS ci full)
  add_subdirectory(fuzz)
  add_subdirectory(e2e)
  add_subdirectory(browser)
endif()
add_subdirectory(sim)

if(NOT SLUICE_PURE_ONLY)
  sluice_sources(forgotten)
  list(FILTER forgotten INCLUDE REGEX "_test[.]cpp$")
  if(forgotten)
    message(FATAL_ERROR "no test program has ${forgotten}; add its folder to a sluice_test in tests/CMakeLists.txt")
  endif()
endif()
