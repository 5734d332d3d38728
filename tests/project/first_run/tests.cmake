# SPDX-License-Identifier: MIT
kparse_script_test(demo_screen demo_screen.py)
kparse_script_test(sample_facts sample_facts.py)
if(Python3_FOUND)
  add_test(NAME macos_scripts COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/macos_scripts.py)
  add_test(NAME confined_tshark COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/confined_tshark.py)
endif()
add_test(NAME build_jobs COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_LIST_DIR}/jobs_test.cmake)
