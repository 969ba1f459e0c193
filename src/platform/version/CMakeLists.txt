# Looks at the commit in every build; the generated file changes only when the commit does.
add_custom_target(sluice_commit BYPRODUCTS commit.cpp
  COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${PROJECT_SOURCE_DIR}" -DOUTPUT=commit.cpp -P "${PROJECT_SOURCE_DIR}/tools/cmake/commit.cmake")
sluice_library(sluice_version SPEED background HEADERS none PRIVATE_LINKS sluice_domain)
target_sources(sluice_version PRIVATE commit.cpp)
target_compile_definitions(sluice_version PRIVATE SLUICE_VERSION="${SLUICE_VERSION}")
