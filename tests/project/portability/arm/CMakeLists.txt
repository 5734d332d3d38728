# SPDX-License-Identifier: MIT
# The tests of records and codecs in a project of their own, since KPARSE_TESTS would require OpenSSL for arm64 too.
cmake_minimum_required(VERSION 4.4)
project(kparse_arm_tests CXX)
add_subdirectory(../../../.. kparse)
find_package(GTest REQUIRED)
include(${kparse_SOURCE_DIR}/tools/cmake/rapidjson.cmake)

function(kparse_test name)
  cmake_parse_arguments(arg "" "" "SOURCES;USES" ${ARGN})
  list(TRANSFORM arg_SOURCES PREPEND ${CMAKE_CURRENT_LIST_DIR}/)
  add_executable(${name} ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  target_link_libraries(${name} PRIVATE ${arg_USES} GTest::gtest_main)
  target_compile_definitions(${name} PRIVATE KPARSE_SOURCE_DIR="${kparse_SOURCE_DIR}" KPARSE_BINARY_DIR="${CMAKE_BINARY_DIR}")
endfunction()
include(${kparse_SOURCE_DIR}/tests/protocol/compress/tests.cmake)
include(${kparse_SOURCE_DIR}/tests/protocol/records/tests.cmake)
