# What prepares a measurement and reports it.
sluice_library(sluice_bench_scenarios SOURCES options.cpp scenarios/*.cpp fixtures/*.cpp results/*.cpp
  EXCEPT "onsale_.*|in_process|histogram|seat_book" SPEED background HEADERS asio LINKS sluice_bench)

# The people of `onsale`.
find_package(ZLIB REQUIRED)
sluice_library(sluice_bench_crowd SOURCES scenarios/onsale_*.cpp LINKS sluice_bench PRIVATE_LINKS ZLIB::ZLIB HEADERS asio)

# The load client: a library, so that tests reach its parts, and a thin program.
sluice_library(sluice_bench HEADERS asio LINKS sluice_node sluice_ctl sluice_bench_scenarios sluice_bench_crowd OpenSSL::SSL)

sluice_program(sluice-bench SOURCES main.cpp LINKS sluice_bench)
