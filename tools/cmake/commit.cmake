# cmake -DSOURCE=… -DOUTPUT=… -P commit.cmake: the commit that is checked out in SOURCE, as a C++ function.
cmake_minimum_required(VERSION 4.4)
set(commit "$ENV{SLUICE_COMMIT}") # for a copy of the source without its history
if(EXISTS "${SOURCE}/.git")
  execute_process(COMMAND git -C "${SOURCE}" rev-parse --short=7 HEAD OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT commit)
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" CONTENT "#include \"platform/version/version.hpp\"\n\nconst char* sluice::version::program_commit() {\n  return \"${commit}\";\n}\n")
