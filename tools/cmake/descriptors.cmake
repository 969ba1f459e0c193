# cmake -DPROTOC=program -DOUTPUT=header -P descriptors.cmake, in proto/: writes the descriptors of all schemas as a C++ constant.
cmake_minimum_required(VERSION 4.4)
file(GLOB schemas RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" sluice/*.proto)
cmake_path(GET OUTPUT PARENT_PATH folder)
file(MAKE_DIRECTORY "${folder}")
execute_process(COMMAND "${PROTOC}" --include_imports "--descriptor_set_out=${OUTPUT}.bin" ${schemas} COMMAND_ERROR_IS_FATAL ANY)
file(SIZE "${OUTPUT}.bin" size)
file(READ "${OUTPUT}.bin" bytes HEX)
string(REGEX REPLACE ".." "0x\\0," bytes "${bytes}")
file(WRITE "${OUTPUT}" "#pragma once\n#include <array>\nnamespace sluice::proto {\n"
  "inline constexpr std::array<unsigned char, ${size}> descriptors{${bytes}};\n}\n")
