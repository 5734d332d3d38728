# SPDX-License-Identifier: MIT
# Output that streams from a pipe, and capturing on an interface.
find_package(Python3 COMPONENTS Interpreter)
if(KPARSE_TOOLS AND Python3_FOUND)
  foreach(test pipe interface)
    add_test(NAME live_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
    set_tests_properties(live_${test} PROPERTIES SKIP_RETURN_CODE 77
      ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
  endforeach()
endif()
