# SPDX-License-Identifier: MIT
if(TARGET kparse_analysis_private)
  kparse_test(pipeline_test SOURCES delayed_info_test.cpp filter_test.cpp USES kparse_analysis_private)
  kparse_script_test(pipeline_extracts extracts.py)
  kparse_script_test(pipeline_extracts_real extracts.py ${shared}/captures/real)
  kparse_script_test(pipeline_extracts_outages extracts.py ${shared}/captures/outages)
  kparse_script_test(pipeline_not_seen not_seen.py)
endif()
