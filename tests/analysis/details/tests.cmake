# SPDX-License-Identifier: MIT
# What groups, txns and trace say, against what brokers and applications say.
if(KPARSE_TOOLS)
  kparse_test(details_test SOURCES delay_join_test.cpp groups_test.cpp network_test.cpp trace_test.cpp txns_test.cpp
    USES kparse_analysis_private)
  foreach(script truth damaged)
    kparse_script_test(details_${script} ${script}.py ${shared}/captures/real)
  endforeach()
endif()
if(TARGET kparse_command AND Python3_FOUND)
  add_test(NAME details_members COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/members_test.py)
  set_tests_properties(details_members PROPERTIES ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
endif()
