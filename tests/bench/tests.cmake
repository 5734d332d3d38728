# SPDX-License-Identifier: MIT
# Measured, not tested: cmake --build build/release --target tls_bench && build/release/tests/tls_bench
foreach(name tls_bench tls_search_bench)
  add_executable(${name} EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/${name}.cpp ${CMAKE_CURRENT_LIST_DIR}/../tls/support.cpp)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_include_directories(${name} PRIVATE ${CMAKE_CURRENT_LIST_DIR}/../tls)
  target_compile_definitions(${name} PRIVATE KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  target_link_libraries(${name} PRIVATE kparse_tls kparse_private OpenSSL::Crypto GTest::gtest)
endforeach()

add_executable(record_call_bench EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/record_call_bench.cpp)
set_target_properties(record_call_bench PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(record_call_bench PRIVATE kparse)

# peers/run.py builds and runs it.
add_executable(peers_reader EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/peers/reader.cpp)
set_target_properties(peers_reader PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(peers_reader PRIVATE kparse_protocol)

# Google Benchmark, stage by stage. In the test run: does it run, are its counts right; no clock decides.
find_package(benchmark QUIET)
if(benchmark_FOUND AND TARGET kparse_analysis_private)
  add_executable(stages_bench ${CMAKE_CURRENT_LIST_DIR}/stages_bench.cpp)
  set_target_properties(stages_bench PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_compile_definitions(stages_bench PRIVATE KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  target_link_libraries(stages_bench PRIVATE kparse kparse_capture kparse_analysis_private benchmark::benchmark)
  add_test(NAME bench_stages COMMAND stages_bench --benchmark_min_time=0.01)
  set_tests_properties(bench_stages PROPERTIES FAIL_REGULAR_EXPRESSION "ERROR OCCURRED" TIMEOUT 120)
else()
  message(STATUS "No Google Benchmark (libbenchmark-dev): stages_bench is not built")
endif()

# Instructions per packet, frame and record, against a committed figure: of the optimised build only.
if(Python3_FOUND AND TARGET kparse_command AND CMAKE_BUILD_TYPE MATCHES "^(Release|RelWithDebInfo)$" AND NOT KPARSE_SANITIZE)
  add_test(NAME bench_instructions COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_LIST_DIR}/instructions.py $<TARGET_FILE:kparse_command>)
  set_tests_properties(bench_instructions PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300)
endif()
if(Python3_FOUND)
  add_test(NAME bench_instructions_ceiling COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_LIST_DIR}/instructions_test.py)
endif()
