# SPDX-License-Identifier: MIT
# The sample programs, and the first example of docs/library/README.md, are built and give what they promise.
set(sample_code ${PROJECT_SOURCE_DIR}/samples/code)

function(kparse_sample name source)
  add_executable(sample_${name} ${source})
  set_target_properties(sample_${name} PROPERTIES OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/samples)
  cmake_parse_arguments(arg "" "INPUT;EXPECTED" "USES" ${ARGN})
  target_link_libraries(sample_${name} PRIVATE ${arg_USES})
  kparse_unoptimised(sample_${name})
  add_test(NAME sample_${name} COMMAND ${CMAKE_COMMAND} -DPROGRAM=$<TARGET_FILE:sample_${name}> -DINPUT=${arg_INPUT}
           -DEXPECTED=${arg_EXPECTED} -P ${PROJECT_SOURCE_DIR}/tests/project/samples/compare.cmake
           WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
endfunction()

include(${CMAKE_CURRENT_LIST_DIR}/samples.cmake)
foreach(name ${sample_names})
  list(TRANSFORM ${name}_library PREPEND kparse:: OUTPUT_VARIABLE libraries)
  list(GET libraries 0 first)
  list(GET libraries -1 last)
  if(TARGET ${first} AND TARGET ${last})
    kparse_sample(${name} ${sample_code}/${name}.cpp USES ${libraries}
      INPUT "${${name}_input}" EXPECTED ${CMAKE_CURRENT_LIST_DIR}/${name}.txt)
  endif()
endforeach()

add_executable(sample_encoder_test ${PROJECT_SOURCE_DIR}/samples/client-tests/encoder_test.cpp)
set_target_properties(sample_encoder_test PROPERTIES OUTPUT_NAME encoder_test RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/samples)
target_link_libraries(sample_encoder_test PRIVATE kparse::kparse GTest::gtest_main)
add_test(NAME sample_encoder_test COMMAND sample_encoder_test)

file(READ ${PROJECT_SOURCE_DIR}/docs/library/README.md readme)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/library/README.md)
string(REGEX MATCH "```cpp\n([^`]*)```" example "${readme}")
if(NOT example)
  message(FATAL_ERROR "docs/library/README.md has no example")
endif()
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/samples/readme_example.cpp CONTENT "@CMAKE_MATCH_1@" @ONLY)
kparse_sample(readme_example ${CMAKE_BINARY_DIR}/samples/readme_example.cpp USES kparse::protocol
  INPUT ${request_headers_input} EXPECTED ${CMAKE_CURRENT_LIST_DIR}/request_headers.txt)
