file(GLOB all_schemas CONFIGURE_DEPENDS sluice/*.proto)

# proto_library(name SCHEMAS schema...): the classes that protoc generates from sluice/SCHEMA.proto.
function(proto_library name)
  cmake_parse_arguments(ARG "" "" "SCHEMAS" ${ARGN})
  foreach(schema IN LISTS ARG_SCHEMAS)
    list(APPEND inputs sluice/${schema}.proto)
    list(APPEND outputs "${CMAKE_CURRENT_BINARY_DIR}/sluice/${schema}.pb.cc" "${CMAKE_CURRENT_BINARY_DIR}/sluice/${schema}.pb.h")
    string(APPEND headers "#include \"sluice/${schema}.pb.h\"\n")
    # One translation unit for all of them: every generated file has two static arrays of these names.
    string(APPEND sources "#define schemas ${schema}_schemas\n#define file_default_instances ${schema}_defaults\n"
           "#include \"sluice/${schema}.pb.cc\"\n#undef schemas\n#undef file_default_instances\n")
  endforeach()
  add_custom_command(OUTPUT ${outputs} DEPENDS ${all_schemas} WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
                     COMMAND protobuf::protoc "--cpp_out=${CMAKE_CURRENT_BINARY_DIR}" ${inputs})
  set_source_files_properties(${outputs} PROPERTIES HEADER_FILE_ONLY ON)
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "${headers}${sources}")
  add_library(${name} STATIC "${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp" ${outputs})
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf)
  if(SLUICE_SANITIZE)
    target_compile_options(${name} PRIVATE -fno-sanitize=all) # like libprotobuf itself
  endif()
  target_include_directories(${name} SYSTEM PUBLIC "${CMAKE_CURRENT_BINARY_DIR}")
endfunction()

proto_library(sluice_proto SCHEMAS backup feed log_entry peer)
target_compile_options(sluice_proto PRIVATE ${SLUICE_OPTIMISE_hot})

# All other records are written and read by base/core/wire/wire_format.hpp. `sluicectl inspect` shows them by their descriptors.
set(descriptors "${CMAKE_CURRENT_BINARY_DIR}/sluice/descriptors.pb.h")
set(script "${PROJECT_SOURCE_DIR}/tools/cmake/descriptors.cmake")
add_custom_command(OUTPUT "${descriptors}" DEPENDS ${all_schemas} "${script}" WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
  COMMAND "${CMAKE_COMMAND}" "-DPROTOC=$<TARGET_FILE:protobuf::protoc>" "-DOUTPUT=${descriptors}" -P "${script}")
target_sources(sluice_proto PRIVATE "${descriptors}")

# Tests compare those records with the generated classes.
if(SLUICE_TESTS)
  proto_library(sluice_proto_tests SCHEMAS area catalogue client consumers event event_definition fact local_store message node_calls privacy
    publication raft ranking reply seat_block session)
  target_link_libraries(sluice_proto_tests PUBLIC sluice_proto)
  target_compile_options(sluice_proto_tests PRIVATE ${SLUICE_OPTIMISE_test})
endif()
