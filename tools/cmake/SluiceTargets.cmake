# How libraries, programs and their translation units are declared. docs/development/contributing.md explains the choices.

# Only code that serves buyers' requests is fully optimised. Each further level would need its own precompiled headers.
set(SLUICE_OPTIMISE_hot "")
set(SLUICE_OPTIMISE_background -O1)
set(SLUICE_OPTIMISE_test -O0 -U_FORTIFY_SOURCE)
if(CMAKE_BUILD_TYPE STREQUAL "Debug")
  set(SLUICE_OPTIMISE_background "")
endif()
if(SLUICE_PROFILE STREQUAL "generate")
  set(SLUICE_OPTIMISE_hot -fprofile-generate)
  add_link_options(-fprofile-generate)
elseif(SLUICE_PROFILE STREQUAL "use")
  # Threads race on the counters, and code that the training did not reach must stay fast. Warnings depend on the profile.
  set(SLUICE_OPTIMISE_hot -fprofile-use -fprofile-correction -fprofile-partial-training -w)
elseif(SLUICE_PROFILE)
  message(FATAL_ERROR "SLUICE_PROFILE is generate or use, not ${SLUICE_PROFILE}")
endif()

set(SLUICE_HEADERS_std <algorithm> <array> <atomic> <chrono> <condition_variable> <deque> <filesystem> <functional> <map>
    <memory> <mutex> <optional> <set> <span> <sstream> <string> <thread> <unordered_map> <utility> <variant> <vector>)
set(SLUICE_HEADERS_asio ${SLUICE_HEADERS_std} <boost/asio.hpp> <boost/asio/ssl.hpp> <boost/beast/http.hpp> <caf/all.hpp>
    <google/protobuf/generated_message_reflection.h> <google/protobuf/message.h>)
set(SLUICE_HEADERS_catch ${SLUICE_HEADERS_std} <catch2/catch.hpp>)

# sluice_modules([PURE module...] [OTHERS module...]): the modules of a layer. A PURE module has a library without I/O.
macro(sluice_modules)
  cmake_parse_arguments(MODULES "" "" "PURE;OTHERS" ${ARGN})
  if(SLUICE_PURE_ONLY)
    set(MODULES_OTHERS "")
  endif()
  foreach(module IN LISTS MODULES_PURE MODULES_OTHERS)
    add_subdirectory(${module})
  endforeach()
endmacro()

# sluice_sources(result [SOURCES glob...] [EXCEPT regex]): by default, the source files in and below the current folder that no
# earlier target has taken, without main.cpp.
function(sluice_sources result)
  cmake_parse_arguments(ARG "" "EXCEPT" "SOURCES" ${ARGN})
  if(ARG_SOURCES)
    file(GLOB files CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" ${ARG_SOURCES})
  else()
    file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" *.cpp)
    get_property(taken GLOBAL PROPERTY SLUICE_TAKEN_SOURCES)
    list(REMOVE_ITEM files ${taken})
    list(FILTER files EXCLUDE REGEX "/main[.]cpp$")
  endif()
  if(ARG_EXCEPT)
    list(FILTER files EXCLUDE REGEX "/(${ARG_EXCEPT})[.]cpp$")
  endif()
  set_property(GLOBAL APPEND PROPERTY SLUICE_TAKEN_SOURCES ${files})
  set(${result} ${files} PARENT_SCOPE)
endfunction()

# sluice_add_units(target count file...): compiles the files, named from the repository's root, in `count` translation units.
# CMake's own unity files hold absolute paths, with which a second checkout would miss the compiler cache.
function(sluice_add_units target count)
  list(LENGTH ARGN size)
  if(NOT SLUICE_UNITY OR count GREATER_EQUAL size)
    list(TRANSFORM ARGN PREPEND "${PROJECT_SOURCE_DIR}/" OUTPUT_VARIABLE files)
    target_sources(${target} PRIVATE ${files})
    return()
  endif()
  foreach(unit RANGE 1 ${count})
    math(EXPR first "(${unit} - 1) * ${size} / ${count}")
    math(EXPR length "${unit} * ${size} / ${count} - ${first}")
    list(SUBLIST ARGN ${first} ${length} files)
    list(TRANSFORM files REPLACE "(.+)" "#include \"\\1\"\n")
    list(JOIN files "" text)
    file(CONFIGURE OUTPUT ${target}_${unit}.cpp CONTENT "${text}")
    target_sources(${target} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${target}_${unit}.cpp")
  endforeach()
endfunction()

# sluice_compile(target speed headers): targets of one speed share each precompiled header.
function(sluice_compile target speed headers)
  target_include_directories(${target} PUBLIC "${PROJECT_SOURCE_DIR}/src" "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${target} PRIVATE sluice_flags)
  target_compile_options(${target} PRIVATE ${SLUICE_OPTIMISE_${speed}})
  if(headers STREQUAL "none" OR CMAKE_DISABLE_PRECOMPILE_HEADERS)
    return()
  endif()
  string(MAKE_C_IDENTIFIER "pch_${headers}${SLUICE_OPTIMISE_${speed}}" holder)
  if(NOT TARGET ${holder})
    file(CONFIGURE OUTPUT ${holder}.cpp CONTENT "")
    add_library(${holder} STATIC EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/${holder}.cpp")
    sluice_compile(${holder} ${speed} none)
    target_precompile_headers(${holder} PRIVATE ${SLUICE_HEADERS_${headers}})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${holder})
endfunction()

# sluice_library(name [SOURCES glob...] [EXCEPT regex] [UNITS count] [SPEED hot|background] [HEADERS std|asio|none]
#                [LINKS library...] [PRIVATE_LINKS library...])
# The files of a library are compiled together, so the names in their anonymous namespaces must differ.
function(sluice_library name)
  set(defaults UNITS 1 SPEED hot HEADERS std)
  cmake_parse_arguments(ARG "" "EXCEPT;UNITS;SPEED;HEADERS" "SOURCES;LINKS;PRIVATE_LINKS" ${defaults} ${ARGN})
  sluice_sources(files SOURCES ${ARG_SOURCES} EXCEPT ${ARG_EXCEPT})
  add_library(${name} STATIC)
  sluice_add_units(${name} ${ARG_UNITS} ${files})
  sluice_compile(${name} ${ARG_SPEED} ${ARG_HEADERS})
  target_link_libraries(${name} PUBLIC ${ARG_LINKS} PRIVATE ${ARG_PRIVATE_LINKS})
endfunction()

# sluice_program(name SOURCES file... LINKS library...): an executable in build/bin. Its own sources are background code.
function(sluice_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINKS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  sluice_compile(${name} background none)
  target_link_libraries(${name} PRIVATE ${ARG_LINKS})
endfunction()
