# SPDX-License-Identifier: MIT
if(TARGET kparse_tool_pipeline)
  kparse_test(pipeline_test SOURCES filter_test.cpp USES kparse_tool_pipeline)
  kparse_script_test(pipeline_not_seen not_seen.py)
endif()
