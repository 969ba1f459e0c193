# The sandbox payment provider: a process of its own, with its own ledger.
sluice_library(sluice_sandbox SPEED background HEADERS asio LINKS sluice_crypto sluice_net sluice_version)
target_include_directories(sluice_sandbox PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}/..")

sluice_program(sandbox-provider SOURCES main.cpp LINKS sluice_sandbox)
