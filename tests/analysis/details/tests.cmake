# SPDX-License-Identifier: MIT
# What groups, txns and trace say, against what brokers and applications say.
if(KPARSE_TOOLS)
  kparse_test(story_test SOURCES observer_set_test.cpp
    delay_join_test.cpp groups_test.cpp network_test.cpp trace_test.cpp txns_test.cpp
    USES kparse_analysis_private)
  kparse_test(producers_test SOURCES producers_test.cpp USES kparse_model)
  foreach(script truth damaged)
    kparse_script_test(story_${script} ${script}.py ${shared}/captures/real)
  endforeach()
endif()
if(TARGET kparse_command AND Python3_FOUND)
  add_test(NAME story_members COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/members_test.py)
  set_tests_properties(story_members PROPERTIES ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
endif()
