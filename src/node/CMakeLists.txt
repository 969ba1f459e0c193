sluice_library(sluice_node SPEED background HEADERS asio
  LINKS sluice_gate sluice_http
  PRIVATE_LINKS prometheus-cpp::core ${SLUICE_ALLOCATOR})

# An object library, since a test links the daemon a second time.
add_library(sluiced_main OBJECT main.cpp)
sluice_compile(sluiced_main background asio)
target_link_libraries(sluiced_main PUBLIC sluice_node)
if(SLUICE_PROFILE STREQUAL "generate")
  target_compile_definitions(sluiced_main PRIVATE SLUICE_WRITES_PROFILE)
endif()
# Of an inline function's copies, the linker keeps the first. Asio's event loop and std::string must come from hot code.
set(hot_objects net http platform auth actors partition domain)
list(TRANSFORM hot_objects REPLACE ".+" "$<TARGET_OBJECTS:sluice_\\0>")
sluice_program(sluiced SOURCES ${hot_objects} LINKS sluiced_main)
