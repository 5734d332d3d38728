# SPDX-License-Identifier: MIT
# Saved summaries: report --save, --shard and merge.
if(TARGET kparse_command AND Python3_FOUND)
  add_test(NAME parts_command COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/command_test.py)
  add_test(NAME parts_paths COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/paths_test.py)
  set_tests_properties(parts_command parts_paths PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900
    ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>;KPARSE_SHARED=${shared}")
endif()
if(TARGET kparse_analysis_private)
  kparse_test(parts_series_test SOURCES series_test.cpp USES kparse_analysis_private)
endif()
