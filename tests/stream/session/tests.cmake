# SPDX-License-Identifier: MIT
kparse_test(session_test
  SOURCES cluster_test.cpp details_groups_test.cpp details_tables_test.cpp details_test.cpp interpreter_test.cpp request_memory_test.cpp
          fetch_session_test.cpp parts_test.cpp routine_body_test.cpp snapshot_joiner_test.cpp
  USES kparse kparse_private)
if(KPARSE_TOOLS)
  kparse_test(records_command_test SOURCES produce_hold_test.cpp record_lines_test.cpp record_observer_test.cpp USES kparse_analysis_private)
endif()
