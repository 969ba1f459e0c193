# Compiler settings shared by every module.
option(SLUICE_TESTS "Build the tests, the simulators and the load client, too" OFF)
option(SLUICE_PURE_ONLY "Build only the modules without I/O (core, domain, codec, raft, partition, simulation)" OFF)
option(SLUICE_UNITY "Compile a module's files in a few translation units, which is several times faster than one by one" ON)
set(SLUICE_SANITIZE "" CACHE STRING "Sanitizers to build with, e.g. address,undefined")
set(SLUICE_SANITIZE_EXCEPT "" CACHE STRING "Checks of those sanitizers to leave out, e.g. null,vptr")
set(SLUICE_PROFILE "" CACHE STRING "Profile-guided optimisation with g++: generate or use. tools/package does both")

if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16) OR
   (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22))
  message(FATAL_ERROR "Sluice needs GCC 16 or Clang 22, but ${CMAKE_CXX_COMPILER} is version ${CMAKE_CXX_COMPILER_VERSION}. "
                      "Delete ${CMAKE_BINARY_DIR}, and name a newer compiler in the environment variable CXX.")
endif()

# The compiler's C++ library is newer than Debian's, so the programs load it from lib/sluice, in the build folder and once installed.
separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS}")
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" ${flags} -print-file-name=libstdc++.so OUTPUT_VARIABLE SLUICE_CXX_LIBRARY
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH "${SLUICE_CXX_LIBRARY}" SLUICE_CXX_LIBRARY)
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/lib/sluice")
file(CREATE_LINK "${SLUICE_CXX_LIBRARY}" "${CMAKE_BINARY_DIR}/lib/sluice/libstdc++.so.6" SYMBOLIC)
set(CMAKE_INSTALL_RPATH "${CMAKE_BINARY_DIR}/lib/sluice") # the programs that are installed set their own
set(CMAKE_BUILD_WITH_INSTALL_RPATH ON) # or CMake pads the path with empty entries, which mean the current folder

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
# SLUICE_ASSERT stays on in every build. Release keeps symbols but no line tables; RelWithDebInfo has both.
set(CMAKE_CXX_FLAGS_RELEASE "-O2")
set(CMAKE_CXX_FLAGS_DEBUG "-Og -g")
if(SLUICE_SANITIZE)
  set(CMAKE_CXX_FLAGS_DEBUG "-Og -g1") # reports need lines, not variables; a third less to compile
endif()

# The compiler spends much of its time managing memory: give it jemalloc with huge pages, and collect garbage only above 1 GB.
find_library(JEMALLOC_LIBRARY jemalloc REQUIRED)
set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_CURRENT_LIST_DIR}/keep-warnings" env "LD_PRELOAD=${JEMALLOC_LIBRARY}" MALLOC_CONF=thp:always)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(--param=ggc-min-heapsize=1000000)
endif()

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM)
  # Paths relative to the source tree and no time stamps: build folders share results, precompiled headers included.
  # In depend mode, a miss does not run the preprocessor twice. ccache does not recognise GCC behind a script named c++.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_COMPILERTYPE=gcc)
  endif()
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE_PROGRAM})
endif()

# All libraries are static, and a shared precompiled header needs the same flags in every target.
add_compile_options(-fPIE -fno-plt)
add_compile_definitions(BOOST_ALL_NO_LIB FMT_SHARED SPDLOG_COMPILED_LIB SPDLOG_FMT_EXTERNAL SPDLOG_SHARED_LIB)
# Without this, a GCC that was built for an older C library times std::condition_variable by the wall clock. Setting that clock
# back would then stop every timer, Raft's included.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)

find_program(MOLD_PROGRAM mold)
if(MOLD_PROGRAM)
  # GCC links libatomic through a script that the mold of Debian 13 cannot read. Sluice does not need the library.
  add_link_options(-fuse-ld=mold $<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)
endif()

add_library(sluice_flags INTERFACE)
target_compile_options(sluice_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-align -Wunused
  -Wno-cpp # the Abseil of Debian 12 includes <ciso646>
  -fno-omit-frame-pointer -fstack-protector-strong)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # A local named like a type (reply, slot) is fine; one local hiding another is not.
  target_compile_options(sluice_flags INTERFACE -Wduplicated-cond -Wlogical-op -Wshadow=local
    # In a unity build every source is an included file, where g++ suspects anonymous types and Asio's coroutines.
    -Wno-subobject-linkage -Wno-mismatched-new-delete)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_compile_options(sluice_flags INTERFACE -Wshadow)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp") # or ccache misses
endif()
if(SLUICE_SANITIZE)
  add_compile_options(-fsanitize=${SLUICE_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  if(SLUICE_SANITIZE_EXCEPT)
    add_compile_options(-fno-sanitize=${SLUICE_SANITIZE_EXCEPT})
  endif()
  if(SLUICE_SANITIZE STREQUAL "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-tsan) # Asio uses memory fences, which ThreadSanitizer does not model
  endif()
  add_link_options(-fsanitize=${SLUICE_SANITIZE})
else()
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    add_compile_options(-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 -fstack-clash-protection)
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
      add_compile_options(-fcf-protection)
    endif()
  endif()
  add_compile_definitions(_GLIBCXX_ASSERTIONS)
  add_link_options($<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-pie> -Wl,-z,relro,-z,now)
endif()
