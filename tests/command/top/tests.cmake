# SPDX-License-Identifier: MIT
# kparse top: its figures on crafted captures, and its screen on a pseudo-terminal.
if(TARGET kparse_command AND Python3_FOUND)
  foreach(test figures screen)
    add_test(NAME top_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
    set_tests_properties(top_${test} PROPERTIES ENVIRONMENT KPARSE=$<TARGET_FILE:kparse_command> TIMEOUT 300)
  endforeach()
endif()
