# The load client: a library, so that tests reach its parts, and a thin program.
set(scenarios "scenario_.*|options|report|setup|stages?|node_under_test|local_cluster|child_process|server_figures|yardstick")
sluice_library(sluice_bench EXCEPT "main|${scenarios}" HEADERS asio LINKS sluice_node sluice_ctl sluice_bench_scenarios OpenSSL::SSL)
target_include_directories(sluice_bench PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}/..")

# What prepares a measurement and reports it.
sluice_library(sluice_bench_scenarios SOURCES scenario_*.cpp options.cpp report.cpp setup.cpp stage*.cpp node_under_test.cpp
  local_cluster.cpp child_process.cpp server_figures.cpp yardstick.cpp SPEED background HEADERS asio LINKS sluice_bench)

sluice_program(sluice-bench SOURCES main.cpp LINKS sluice_bench)
