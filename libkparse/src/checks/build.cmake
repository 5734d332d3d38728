# SPDX-License-Identifier: MIT
# Finds mistakes and broken guarantees.
foreach(name diagnose guarantees lint)
  kparse_unit(${name} checks/${name} kparse)
endforeach()
set(generated_lint ${CMAKE_CURRENT_BINARY_DIR}/generated-lint)
target_include_directories(kparse_lint PRIVATE ${generated_lint})

# Rules are found, not listed: a file of lint/rules is a rule of its name.
get_target_property(rules kparse_lint SOURCES)
list(FILTER rules INCLUDE REGEX "/rules/kp_[^/]*$")
list(TRANSFORM rules REPLACE "^.*/(.*)\\.cpp$" "KPARSE_RULE_NAME(\\1)\n")
list(JOIN rules "" rules)
file(CONFIGURE OUTPUT ${generated_lint}/lint_rules.inc CONTENT "${rules}" @ONLY)

set(errors ${CMAKE_CURRENT_LIST_DIR}/lint/errors)
set(table ${generated_lint}/error_severity_table.inc)
add_custom_command(
  OUTPUT ${table}
  COMMAND ${CMAKE_COMMAND} -DIN=${errors}/error_severity.txt -DOUT=${table} -P ${errors}/gen/error_severity.cmake
  DEPENDS ${errors}/error_severity.txt ${errors}/gen/error_severity.cmake
  COMMENT "Compiling the table of error codes"
  VERBATIM)
target_sources(kparse_lint PRIVATE ${table})
