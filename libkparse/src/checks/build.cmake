# SPDX-License-Identifier: MIT
# Rules are found, not listed: a file of rules/ is a rule of its name.
file(GLOB lint_rule_files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_LIST_DIR} ${CMAKE_CURRENT_LIST_DIR}/rules/kp_*.cpp)
set(lint_rules_text "// SPDX-License-Identifier: MIT\n")
foreach(file ${lint_rule_files})
  get_filename_component(name ${file} NAME_WE)
  string(APPEND lint_rules_text "KPARSE_RULE_NAME(${name})\n")
endforeach()
file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/generated-lint/lint_rules.inc CONTENT "${lint_rules_text}" @ONLY)

kparse_layer(lint
  SOURCES passes/body_pass.cpp engine/check.cpp engine/checker.cpp common/compaction.cpp passes/diagnoses.cpp passes/diagnosis_rules.cpp engine/engine.cpp engine/injected.cpp
          engine/finding_table.cpp passes/header_pass.cpp engine/linter.cpp passes/odd_varints.cpp
          common/partitioners.cpp passes/record_pass.cpp engine/registry.cpp engine/roster.cpp engine/rule.cpp engine/text.cpp common/tls_handshakes.cpp
          common/broker_messages.cpp common/message_secrets.cpp common/cluster_responses.cpp common/group_responses.cpp common/joined_streams.cpp common/requested_partitions.cpp
          engine/trust.cpp common/guarantee_rule.cpp common/guarantee_tables.cpp
          engine/audience.cpp common/settings.cpp common/stuck_fetches.cpp common/tallies.cpp ${lint_rule_files}
  USES model headers diagnose
)
target_include_directories(kparse_lint PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated-lint)
include(${CMAKE_CURRENT_LIST_DIR}/common/error_severity.cmake)
