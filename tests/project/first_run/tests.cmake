# SPDX-License-Identifier: MIT
kparse_script_test(demo_screen demo_screen.py)
add_test(NAME build_jobs COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_LIST_DIR}/jobs_test.cmake)
