# The pages, embedded in the daemon.
file(GLOB pages CONFIGURE_DEPENDS buyer/*)
add_custom_command(
  OUTPUT embedded_pages.cpp
  COMMAND "${CMAKE_COMMAND}" "-DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/buyer" -DOUTPUT=embedded_pages.cpp
          -P "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake"
  DEPENDS ${pages} "${PROJECT_SOURCE_DIR}/tools/cmake/embed.cmake")
add_library(sluice_web STATIC embedded_pages.cpp)
sluice_compile(sluice_web cold none)
