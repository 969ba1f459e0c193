# The pages: bundled, compressed, and embedded in the daemon.
find_program(ESBUILD esbuild REQUIRED)
find_package(ZLIB REQUIRED)
find_library(BROTLI_ENCODER_LIBRARY brotlienc REQUIRED)

add_executable(embed-pages "${PROJECT_SOURCE_DIR}/tools/embed-pages/main.cpp")
sluice_compile(embed-pages background none)
target_link_libraries(embed-pages PRIVATE OpenSSL::Crypto ZLIB::ZLIB "${BROTLI_ENCODER_LIBRARY}")
set_target_properties(embed-pages PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}")

file(GLOB_RECURSE pages CONFIGURE_DEPENDS *.js *.css *.html *.svg *.json *.tar.gz)
add_custom_command(
  OUTPUT embedded_pages.cpp
  COMMAND "${CMAKE_COMMAND}" "-DESBUILD=${ESBUILD}" "-DWEB=${CMAKE_CURRENT_SOURCE_DIR}" "-DFOLDER=${CMAKE_CURRENT_BINARY_DIR}/served"
          -P "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake"
  COMMAND embed-pages served embedded_pages.cpp
  DEPENDS ${pages} embed-pages "${PROJECT_SOURCE_DIR}/docs/reference/runbook.md" "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake")
add_library(sluice_web STATIC embedded_pages.cpp)
sluice_compile(sluice_web background none)
target_link_libraries(sluice_web PUBLIC ZLIB::ZLIB)
