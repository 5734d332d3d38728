# SPDX-License-Identifier: MIT
# Kafka's guarantees across exchanges: crafted conversations, real captures, and untrue values planted in real captures.
foreach(name log coordinator excuses server_bugs)
  kparse_script_test(guarantees_${name} ${name}_test.py)
endforeach()
foreach(name planted real)
  kparse_script_test(guarantees_${name} ${name}_test.py ${shared}/captures)
  if(TEST guarantees_${name})
    set_tests_properties(guarantees_${name} PROPERTIES LABELS slow TIMEOUT 3600)
  endif()
endforeach()
# Real brokers that an operator tidies from outside the capture. The script says so when it lacks a tool or a download.
kparse_script_test(guarantees_housekeeping housekeeping/housekeeping_test.py ${CMAKE_BINARY_DIR}/housekeeping)
if(TEST guarantees_housekeeping)
  set_tests_properties(guarantees_housekeeping PROPERTIES LABELS slow PROCESSORS 2 TIMEOUT 1800)
endif()
# How broken guarantees, and those that held, reach the user.
if(TARGET kparse_command AND Python3_FOUND)
  add_test(NAME lint_contradictions COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/output_test.py)
  set_tests_properties(lint_contradictions PROPERTIES TIMEOUT 900 ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
endif()
