# SPDX-License-Identifier: MIT
# Lint: a fixture for each rule, traffic that must stay quiet, the model-labelled findings of real captures, the catalogue page.
kparse_test(lint_tables_test SOURCES check_test.cpp limits_test.cpp readers_test.cpp tables_test.cpp USES kparse kparse_private)
kparse_test(lint_planted_test SOURCES planted_test.cpp USES kparse kparse_private)
kparse_test(lint_errors_test SOURCES error_severity_test.cpp USES kparse kparse_private)
if(KPARSE_TOOLS)
  kparse_test(lint_fixtures_test SOURCES broker_messages_test.cpp fixtures_test.cpp quiet_test.cpp rates_test.cpp routine_test.cpp variants_test.cpp support.cpp
    USES kparse_tool_craft kparse_analysis_private kparse_serde)
  # Tests are listed when the program is linked: a new fixture is a new test.
  file(GLOB fixtures CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/fixtures/*.yaml ${CMAKE_CURRENT_LIST_DIR}/quiet/*.yaml
    ${CMAKE_CURRENT_LIST_DIR}/variants/*.yaml)
  set_property(TARGET lint_fixtures_test APPEND PROPERTY LINK_DEPENDS ${fixtures})

  kparse_test(lint_expiry_test SOURCES expiry_test.cpp support.cpp USES kparse_tool_craft kparse_analysis_private kparse_serde)
  kparse_test(lint_output_test SOURCES baseline_test.cpp output_test.cpp settings_test.cpp USES kparse_tool_lint)
  kparse_test(audit_test SOURCES audit_test.cpp USES kparse_analysis_private)

  foreach(script reviewed audit)
    kparse_script_test(lint_${script} ${script}.py ${shared}/captures/real)
  endforeach()
  set(folders real incidents outages busy mangled)
  list(TRANSFORM folders PREPEND ${shared}/captures/)
  kparse_script_test(lint_real_brokers real_brokers.py ${folders})
  kparse_script_test(lint_advice advice/fitted_advice.py)
  kparse_script_test(lint_real_advice advice/real_advice.py ${CMAKE_BINARY_DIR}/advice)
  kparse_script_test(lint_real_outcomes outcomes/real_outcomes.py ${CMAKE_BINARY_DIR}/outcomes)
  kparse_script_test(lint_damaged_batches damaged_batches_test.py)
  kparse_script_test(lint_audit_traps audit_traps.py)
  kparse_script_test(lint_conversation conversation_test.py)
  kparse_script_test(lint_new_client new_client_test.py)
  if(TARGET kparse_command AND Python3_FOUND)
    add_test(NAME lint_record_bytes COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/record_bytes_test.py)
    set_tests_properties(lint_record_bytes PROPERTIES TIMEOUT 900 ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")
  endif()
  kparse_script_test(lint_late_names late_names.py ${PROJECT_SOURCE_DIR}/samples)
  foreach(script command sarif)
    kparse_script_test(lint_${script} ${script}.py ${PROJECT_SOURCE_DIR}/samples/captures)
  endforeach()
endif()
