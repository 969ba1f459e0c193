# The pages in Debian's Chromium, skipped where there is none, and the node's API description against its responses.
function(browser_test name suite)
  sluice_suite(browser_${name} ${suite} KIND browser TIMEOUT 600 LABELS browser ${ARGN})
endfunction()

browser_test(purchase page_test OPTIONS Journey.test_from_the_list_to_the_receipt_with_a_reload_at_each_step CHECKS basic)
file(GLOB story_files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" *_stories.py)
foreach(file IN LISTS story_files)
  cmake_path(GET file STEM stories)
  browser_test(${stories} page_test OPTIONS ${stories} TIMEOUT 900)
endforeach()
browser_test(cdn_tests cdn_test NEEDS sluice-bench)
browser_test(payment_tests payments_test)
browser_test(sign_in_tests sign_in_test)
browser_test(suspension_tests suspension_test NEEDS sluiced-faulty)

file(GLOB console_files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" console*_test.py)
list(REMOVE_ITEM console_files console_cluster_test.py)
foreach(file IN LISTS console_files)
  cmake_path(GET file STEM suite)
  browser_test(${suite}s ${suite})
endforeach()
browser_test(console_cluster_tests console_cluster_test CHECKS long)

browser_test(engines_tests engines_test TIMEOUT 900 CHECKS engines)
browser_test(two_releases_tests two_releases_test TIMEOUT 900 CHECKS releases)

# Without a browser.
sluice_suite(openapi_live_tests openapi_live_test TIMEOUT 120 LABELS e2e api CHECKS basic full)
file(GLOB connection_tests CONFIGURE_DEPENDS ../web/*_test.mjs)
sluice_check(web_tests COMMAND node --test ${connection_tests} TIMEOUT 120 LABELS browser CHECKS basic full)
