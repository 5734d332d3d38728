# SPDX-License-Identifier: MIT
# The Python package. python_install compiles all of kparse again, with pip.
if(NOT TARGET kparse_c OR NOT Python3_FOUND OR KPARSE_SANITIZE)
  return()
endif()

foreach(test package tables distributed credentials manual)
  add_test(NAME python_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/environment.py
           ${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
  set_tests_properties(python_${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200 ENVIRONMENT KPARSE_SHARED=${shared})
endforeach()
add_test(NAME python_install COMMAND ${CMAKE_CURRENT_LIST_DIR}/install.sh)
set_tests_properties(python_install PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 3600 LABELS slow)
