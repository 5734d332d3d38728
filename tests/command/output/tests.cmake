# SPDX-License-Identifier: MIT
if(KPARSE_TOOLS)
  kparse_test(output_test SOURCES output_test.cpp text_test.cpp human_test.cpp csv_test.cpp whole_file_test.cpp page_test.cpp
    fit_test.cpp json_text_test.cpp sort_rows_test.cpp
    USES kparse_tool_cli)
endif()
kparse_script_test(output_terminal_width terminal_width.py ${shared}/captures/incidents)
