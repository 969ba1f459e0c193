# The page in Debian's Chromium, skipped where there is none; and the node's own description held against its answers.
set(SLUICE_BROWSER_ENVIRONMENT
  "SLUICE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}" "SLUICE_TEST_OUTPUT=${PROJECT_BINARY_DIR}/test-output/browser")
add_test(NAME browser_tests COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" page_test)
set_tests_properties(browser_tests PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 2400 RUN_SERIAL TRUE
                     ENVIRONMENT "${SLUICE_BROWSER_ENVIRONMENT}")
add_test(NAME words_tests COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" words_test)
set_tests_properties(words_tests PROPERTIES LABELS browser TIMEOUT 30)
add_test(NAME openapi_live_tests COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" openapi_live_test)
set_tests_properties(openapi_live_tests PROPERTIES LABELS e2e TIMEOUT 120 ENVIRONMENT "${SLUICE_BROWSER_ENVIRONMENT}")
add_test(NAME browser_payment_tests COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" payments_test)
set_tests_properties(browser_payment_tests PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 600 PROCESSORS 2
                     ENVIRONMENT "${SLUICE_BROWSER_ENVIRONMENT}")
file(GLOB console_tests CONFIGURE_DEPENDS console*_test.py)
if(NOT SLUICE_ALL_TESTS)
  list(FILTER console_tests EXCLUDE REGEX console_cluster_test)
endif()
foreach(file IN LISTS console_tests)
  get_filename_component(name "${file}" NAME_WE)
  add_test(NAME browser_${name}s COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" ${name})
  set_tests_properties(browser_${name}s PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 600 PROCESSORS 2
                       ENVIRONMENT "${SLUICE_BROWSER_ENVIRONMENT}")
endforeach()
# The connection layer, without a browser.
find_program(NODE_JS node)
file(GLOB connection_tests CONFIGURE_DEPENDS ../web/*_test.mjs)
if(NODE_JS)
  add_test(NAME web_tests COMMAND "${NODE_JS}" --test ${connection_tests})
  set_tests_properties(web_tests PROPERTIES LABELS browser TIMEOUT 120)
endif()
if(SLUICE_ALL_TESTS)
  foreach(name engines two_releases)
    add_test(NAME browser_${name}_tests COMMAND "${PROJECT_SOURCE_DIR}/tests/e2e/run" ${name}_test)
    set_tests_properties(browser_${name}_tests PROPERTIES LABELS browser SKIP_RETURN_CODE 77 TIMEOUT 900 PROCESSORS 2
                         ENVIRONMENT "${SLUICE_BROWSER_ENVIRONMENT}")
  endforeach()
endif()
