# SPDX-License-Identifier: MIT
# Finds mistakes and broken guarantees.
foreach(name diagnose guarantees lint)
  kparse_unit(${name} checks/${name} kparse)
endforeach()
set(generated_lint ${CMAKE_CURRENT_BINARY_DIR}/generated-lint)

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

# Most rules work only on rare messages, on errors or at the end. They and the text of findings are a unit of their own,
# which tools/cmake/build_time.cmake optimises less. These work for each Produce, Fetch, batch or header:
set(frequent_rules auto_create batch_tsrange batch_tszero commit_short compr_off cred_in_clear dup_produce dup_topic
  err_refused fetch_too_small "hdr_.*" hot_partition key_null key_split lso_stuck meta_storm notleader_loop null_records
  produce_linger response_impossible silent "slow.*" "sr_.*" tiny_batch "topic_id_.*")
list(JOIN frequent_rules "|" frequent_rules)
get_target_property(sources kparse_lint SOURCES)
set(rare ${sources})
list(FILTER rare INCLUDE REGEX "/lint/(rules|text)/[^/]*$|/lint/engine/(audience|check|checker|injected|linter)\\.cpp$")
list(FILTER rare EXCLUDE REGEX "/kp_(${frequent_rules})\\.cpp$")
list(REMOVE_ITEM sources ${rare})
set_target_properties(kparse_lint PROPERTIES SOURCES "${sources};${table}")
add_library(kparse_lint_rare OBJECT ${rare})
target_link_libraries(kparse_lint_rare PRIVATE kparse_private)
target_sources(kparse PRIVATE $<TARGET_OBJECTS:kparse_lint_rare>)
target_include_directories(kparse_lint PRIVATE ${generated_lint})
