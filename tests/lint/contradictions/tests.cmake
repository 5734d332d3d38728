# SPDX-License-Identifier: MIT
# How broken guarantees, and those that held, reach the user.
if(TARGET kparse_command AND Python3_FOUND)
  add_test(NAME lint_contradictions COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/output_test.py)
  set_tests_properties(lint_contradictions PROPERTIES TIMEOUT 900 ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
endif()
