# SPDX-License-Identifier: MIT
# The tests of the command fail with `true` or `false` in its place.
kparse_script_test(stand_ins check.py ${CMAKE_CTEST_COMMAND} ${CMAKE_BINARY_DIR})
if(Python3_FOUND)
  add_test(NAME stand_ins_outcomes COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/trial_test.py)
endif()
