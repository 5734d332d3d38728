# SPDX-License-Identifier: MIT
# The Python package. python_install compiles all of kparse again, with pip.
if(NOT TARGET kparse_c OR NOT Python3_FOUND OR KPARSE_SANITIZE)
  return()
endif()

kparse_rest_needs_linux(python "libkparse_c.so")
add_executable(option_tables ${CMAKE_CURRENT_LIST_DIR}/option_tables.cpp)
set_target_properties(option_tables PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(option_tables PRIVATE kparse_tool_c)
kparse_unoptimised(option_tables)
add_test(NAME python_keywords COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/keywords.py
         $<TARGET_FILE:option_tables>)

foreach(test package codecs tables distributed credentials manual)
  add_test(NAME python_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/environment.py
           ${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
  set_tests_properties(python_${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200 ENVIRONMENT KPARSE_SHARED=${shared})
endforeach()
add_test(NAME python_install COMMAND ${CMAKE_CURRENT_LIST_DIR}/install.sh)
set_tests_properties(python_install PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 3600 LABELS slow)
