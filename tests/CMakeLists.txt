# SPDX-License-Identifier: MIT
# kparse_test(NAME SOURCES... USES...): one GoogleTest program that links the targets it uses.
#
# To add a test, list it in its folder's tests.cmake. -DKPARSE_TEST_PARTS="decode;lint" builds only some folders.
# - Python tests share the modules in tests/kit. In a new folder, run `ln -sr tests/kit FOLDER/kit`.
# - End a script with conclude() from tests/kit/tally.py, which fails if nothing was checked.
# - Skip for a missing prerequisite before the first call of kparse. The test stand_ins replaces the command with `true`
#   and `false`, and requires each script to fail.
# - A test of a Linux feature skips elsewhere through tests/kit/linux_only.py or tests/linux_only.h.
# - If a GoogleTest case needs a new process or changes its process, add it to OWN_PROCESS in tests/run_tests.py.

# Tests name just what they mean, and files that are compiled together needn't know of one another's constants.
add_compile_options(-Wno-conversion -Wno-missing-field-initializers -Wno-shadow)
if(KPARSE_FUZZ)  # both for RapidJSON 1.1
  add_compile_options(-Wno-ambiguous-reversed-operator -fsanitize-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/robustness/fuzz/sanitizer-ignore.txt)
endif()

# kparse_unoptimised(TARGET): optimising most tests takes longer than running them. Sanitizer reports need the line numbers.
function(kparse_unoptimised name)
  target_compile_options(${name} PRIVATE -O0 "SHELL:-U _FORTIFY_SOURCE" $<$<CONFIG:Release,RelWithDebInfo>:-g0>)
  if(KPARSE_FUZZ)
    target_compile_options(${name} PRIVATE -fno-sanitize=fuzzer-no-link)
  endif()
endfunction()

# GoogleTest and the public headers are parsed once for all test programs. Only with gcc, which accepts a precompiled
# header under other macros and include paths. Without unity builds each file has to bring its own includes.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND KPARSE_UNITY)
  if(CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER ${ccache_with_pch})
    add_compile_options(-fpch-preprocess)
  endif()
  add_compile_options(-Wno-error=invalid-pch)  # a program with other flags parses the headers itself
  add_library(test_instances STATIC EXCLUDE_FROM_ALL precompiled/instances.cpp)
  target_link_libraries(test_instances PRIVATE kparse_private)

  # kparse_test_headers(NAME HEADER...): the owner of a precompiled header. It is a program, for a program's -fPIE.
  function(kparse_test_headers name)
    file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
    add_executable(${name} EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_link_libraries(${name} PRIVATE kparse_private test_instances GTest::gtest_main)
    target_precompile_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/tools/cmake/standard_headers.h precompiled/common.h ${ARGN})
    kparse_unoptimised(${name})
  endfunction()
  kparse_test_headers(test_headers)
  kparse_test_headers(analysis_test_headers <kparse/analysis.h>)
endif()

# What the default run of tests/run.sh builds.
add_custom_target(quick_tests)
include(long_tests.cmake)

function(kparse_test name)
  cmake_parse_arguments(arg "" "" "SOURCES;USES" ${ARGN})
  list(TRANSFORM arg_SOURCES PREPEND ${CMAKE_CURRENT_LIST_DIR}/)  # in an include(): the folder of the caller
  add_executable(${name} ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${arg_USES} GTest::gtest_main)
  target_compile_definitions(${name} PRIVATE KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" KPARSE_BINARY_DIR="${CMAKE_BINARY_DIR}")
  kparse_unoptimised(${name})
  if(TARGET test_headers)
    set(headers test_headers)
    if(arg_USES MATCHES "analysis|kparse_tool_|fuzz_targets")
      set(headers analysis_test_headers)
    endif()
    target_precompile_headers(${name} REUSE_FROM ${headers})
    target_link_libraries(${name} PRIVATE test_instances)
  endif()
  add_dependencies(quick_tests ${name})
  # The part "extended" repeats only the programs that can read the optional data.
  set(label LABELS self_contained)
  foreach(source ${arg_SOURCES})
    file(STRINGS ${source} uses REGEX "data_folder|KPARSE_SHARED")
    if(uses)
      set(label "")
    endif()
  endforeach()
  kparse_discover_tests(${name} ${label})
endfunction()

# kparse_script_test(NAME SCRIPT ARGUMENT...): a Python script of the caller's folder with the command as its first argument.
# Status 77: it skips itself. ${shared} is the optional full collection of captures, or else the repository's selection.
find_package(Python3 3.15 COMPONENTS Interpreter QUIET)
set(shared $ENV{KPARSE_SHARED})
if(NOT shared)
  set(shared ${PROJECT_SOURCE_DIR}/../shared)
endif()
cmake_path(ABSOLUTE_PATH shared BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
if(NOT EXISTS ${shared}/captures)
  set(shared ${CMAKE_CURRENT_SOURCE_DIR}/data)
endif()
function(kparse_script_test name script)
  if(NOT TARGET kparse_command OR NOT Python3_FOUND)
    return()
  endif()
  add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${script} $<TARGET_FILE:kparse_command> ${ARGN})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()

# kparse_rest_needs_linux(NAME FEATURE): on other systems, one skipped test replaces the rest of the calling file.
macro(kparse_rest_needs_linux name feature)
  if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME ${name}_needs_linux COMMAND ${CMAKE_COMMAND} -E echo "skipped: needs Linux for ${feature}")
    set_tests_properties(${name}_needs_linux PROPERTIES SKIP_REGULAR_EXPRESSION skipped)
    return()
  endif()
endmacro()

set(KPARSE_TEST_PARTS "*" CACHE STRING "Which folders of tests/ to build")
set(patterns "")
foreach(name ${KPARSE_TEST_PARTS})  # a group such as "protocol", or a folder in one
  list(APPEND patterns ${name}/tests.cmake ${name}/*/tests.cmake */${name}/tests.cmake)
endforeach()
file(GLOB parts CONFIGURE_DEPENDS ${patterns})
list(REMOVE_DUPLICATES parts)
foreach(part ${parts})
  include(${part})
endforeach()

foreach(target interop kparse_fuzz_targets)
  if(TARGET ${target} AND NOT KPARSE_SANITIZE)
    kparse_unoptimised(${target})
  endif()
endforeach()
if(KPARSE_FUZZ AND TARGET kparse_fuzz_targets)
  include(robustness/fuzz/byte_readers.cmake)
endif()

include(labels.cmake)
