# Fuzz targets. The parsers of the gate and the payment adapters are compiled again here, since their
# libraries are large.
sluice_library(sluice_fuzz_targets SPEED background
  SOURCES targets.cpp payment_targets.cpp ../../src/services/payments/adapters/*.cpp
    ../../src/api/gate/access/request_path.cpp
  LINKS sluice_auth sluice_codec sluice_event_file sluice_import sluice_net
  PRIVATE_LINKS OpenSSL::Crypto)
target_include_directories(sluice_fuzz_targets PUBLIC "${PROJECT_SOURCE_DIR}/tests" "${PROJECT_SOURCE_DIR}/tools")

sluice_test(fuzz_tests MODULE fuzz SOURCES *_test.cpp LINKS sluice_fuzz_targets)

if(SLUICE_SANITIZE MATCHES "fuzzer-no-link")
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-runtime-dir OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE)
  sluice_program(sluice-fuzz SOURCES main.cpp
    LINKS sluice_fuzz_targets sluice_source_tree "${runtime}/libclang_rt.fuzzer_no_main-${CMAKE_SYSTEM_PROCESSOR}.a")
endif()
