# SPDX-License-Identifier: MIT
# Where kparse has two ways to one answer, these tests run both on the same input and compare the results.
if(NOT TARGET kparse_command OR NOT Python3_FOUND)
  return()
endif()

# agreement_test(NAME [SLOW] SCRIPT ARGUMENT...)
function(agreement_test name)
  cmake_parse_arguments(arg "SLOW" "" "" ${ARGN})
  kparse_script_test(agreement_${name} ${arg_UNPARSED_ARGUMENTS})
  if(arg_SLOW)
    set_tests_properties(agreement_${name} PROPERTIES LABELS slow TIMEOUT 3600)
  endif()
endfunction()
set(sample_captures ${PROJECT_SOURCE_DIR}/samples/captures)

# Threads, fast paths and processor features against the plainest run.
agreement_test(long_way long_way.py)
agreement_test(same_output same_output.py)
agreement_test(same_with_threads same_with_threads.py ${PROJECT_SOURCE_DIR}/samples)

# Rules against events.
agreement_test(shared_facts shared_facts.py)

# Parts against the whole.
agreement_test(merge merge.py ${sample_captures})
add_test(NAME agreement_parts COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/parts_test.py)
set_tests_properties(agreement_parts PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900
  ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>;KPARSE_SHARED=${shared}")
agreement_test(two_clusters two_clusters.py)
agreement_test(two_clusters_real SLOW two_clusters.py ${shared}/captures)
agreement_test(without_metadata without_metadata.py)
agreement_test(without_metadata_real SLOW without_metadata.py ${shared}/captures)
agreement_test(capture_methods capture_methods.py)
agreement_test(capture_methods_real SLOW capture_methods.py ${shared}/captures)
agreement_test(chosen_rows chosen_rows.py ${sample_captures}/otel-traceparent.pcap ${sample_captures}/librdkafka-share-group.pcap)
agreement_test(chosen_rows_real SLOW chosen_rows.py ${sample_captures} ${shared}/captures/real)
agreement_test(selected_results selected_results.py ${PROJECT_SOURCE_DIR}/tests/data/captures/outages)
set(real_captures real incidents outages busy cloud routine encrypted)
list(TRANSFORM real_captures PREPEND ${shared}/captures/)
agreement_test(selected_results_real SLOW selected_results.py ${real_captures})
set(own_captures outages incidents applications busy)
list(TRANSFORM own_captures PREPEND ${PROJECT_SOURCE_DIR}/tests/data/captures/)
agreement_test(select_everything select_everything.py ${own_captures})
agreement_test(select_everything_real SLOW select_everything.py ${real_captures})
agreement_test(totals totals.py ${sample_captures}/kraft-two-nodes.pcapng ${sample_captures}/otel-traceparent.pcap
  ${sample_captures}/librdkafka-share-group.pcap)
agreement_test(totals_cluster SLOW totals.py ${PROJECT_SOURCE_DIR}/samples/incidents/broker-stall.pcap.zst)

# One command or format against another.
agreement_test(same_rows same_rows.py ${sample_captures})
agreement_test(csv_tables csv_tables.py ${PROJECT_SOURCE_DIR}/samples)
agreement_test(csv_tables_real SLOW csv_tables.py ${shared}/captures/real)
agreement_test(details details.py ${sample_captures})
agreement_test(details_real details_real.py ${shared}/captures/incidents)
agreement_test(one_answer one_answer.py ${shared}/captures/real)
agreement_test(definitions definitions.py ${sample_captures})
agreement_test(one_verdict one_verdict.py)
add_test(NAME agreement_check_results COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/check_results.py)
set_tests_properties(agreement_check_results PROPERTIES TIMEOUT 900 ENVIRONMENT "KPARSE=$<TARGET_FILE:kparse_command>")

# The library against the command.
add_executable(record_calls ${CMAKE_CURRENT_LIST_DIR}/record_calls.cpp)
target_link_libraries(record_calls PRIVATE kparse::analysis)
kparse_unoptimised(record_calls)
add_dependencies(quick_tests record_calls)
agreement_test(record_calls_golden record_calls.py golden $<TARGET_FILE:record_calls>)
agreement_test(record_calls record_calls.py captures/real,captures/mangled $<TARGET_FILE:record_calls>)

# The dissectors against the command, and against each other.
agreement_test(lua_golden lua.py golden golden)
agreement_test(lua_real lua.py captures/real real --only k0)
agreement_test(lua_real_all SLOW lua.py captures/real real --two-pass)
agreement_test(lua_mangled SLOW lua.py captures/mangled mangled)
if(TARGET kparse_plugin AND NOT KPARSE_SANITIZE)
  set(plugin $<TARGET_FILE:kparse_plugin>)
  agreement_test(lua_plugin_real SLOW lua.py captures/real real --plugin ${plugin})
  agreement_test(lua_plugin_golden SLOW lua.py golden golden --plugin ${plugin})
  agreement_test(lua_links lua_links.py captures/real ${plugin} --only old-producers)
  agreement_test(lua_links_all SLOW lua_links.py captures/real ${plugin})
  foreach(check requests starts)
    agreement_test(found_records_${check} found_records.py captures/real ${check} --plugin ${plugin} --only librdkafka-txn)
    agreement_test(found_records_${check}_all SLOW found_records.py captures/real ${check} --plugin ${plugin})
  endforeach()
  agreement_test(plugin_statistics plugin.py captures/real/network stats ${plugin})
  agreement_test(plugin_real SLOW plugin.py captures/real compare ${plugin})
  agreement_test(plugin_odd SLOW plugin.py
    captures/cases,captures/probe,captures/ooo,captures/mock,captures/mock-head compare ${plugin} --two-pass)
  agreement_test(plugin_mangled SLOW plugin.py captures/mangled compare ${plugin})
  agreement_test(plugin_mangled_two_passes SLOW plugin.py captures/mangled compare ${plugin} --two-pass)
endif()
