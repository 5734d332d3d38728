# SPDX-License-Identifier: MIT
# kparse_test(NAME SOURCES... USES...): one GoogleTest program that sees the private headers of just the targets it uses.

# Tests name just what they mean, and files that are compiled together needn't know of one another's constants.
add_compile_options(-Wno-conversion -Wno-missing-field-initializers -Wno-shadow)
if(KPARSE_FUZZ)  # both for RapidJSON 1.1
  add_compile_options(-Wno-ambiguous-reversed-operator -fsanitize-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/fuzz/sanitizer-ignore.txt)
endif()

function(kparse_test name)
  cmake_parse_arguments(arg "" "" "SOURCES;USES" ${ARGN})
  list(TRANSFORM arg_SOURCES PREPEND ${CMAKE_CURRENT_LIST_DIR}/)  # in an include(): the folder of the caller
  add_executable(${name} ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${arg_USES} GTest::gtest_main)
  target_compile_definitions(${name} PRIVATE KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" KPARSE_BINARY_DIR="${CMAKE_BINARY_DIR}")
  target_compile_options(${name} PRIVATE -Og)  # optimising a test takes longer than running it
  if(KPARSE_FUZZ)
    target_compile_options(${name} PRIVATE -O0 -fno-sanitize=fuzzer-no-link)
  endif()
  gtest_discover_tests(${name} DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 600)
endfunction()

# kparse_script_test(NAME SCRIPT ARGUMENT...): a Python script of the caller's folder with the command as its first argument.
# Status 77: it skips itself, as without the captures in ${shared}.
find_package(Python3 COMPONENTS Interpreter QUIET)
set(shared $ENV{KPARSE_SHARED})
if(NOT shared)
  set(shared ${PROJECT_SOURCE_DIR}/../shared)
endif()
function(kparse_script_test name script)
  if(NOT TARGET kparse_command OR NOT Python3_FOUND)
    return()
  endif()
  add_test(NAME ${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_LIST_DIR}/${script} $<TARGET_FILE:kparse_command> ${ARGN})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()

set(KPARSE_TEST_PARTS "*" CACHE STRING "Which folders of tests/ to build")
list(TRANSFORM KPARSE_TEST_PARTS REPLACE "(.+)" "${CMAKE_CURRENT_SOURCE_DIR}/\\1/tests.cmake" OUTPUT_VARIABLE patterns)
file(GLOB parts CONFIGURE_DEPENDS ${patterns})
foreach(part ${parts})
  include(${part})
endforeach()
