# SPDX-License-Identifier: MIT
# Divides the tests among the parts of tests/run.sh. GoogleTest's tests are in "quick", unless long_tests.cmake lists them.
# Every other test gets the label "extended", unless it is slow or is listed here as quick.

# These may need only the quick_packages of tools/packages.sh, the target quick_tests and the repository's data.
set(quick conformance_.* cli_overview cli_search cli_typed_headers lint_command report_wording docs_references
          sample_readme_example sample_report_pcap wireshark_loads wireshark_header_fields wireshark_record_links
          wireshark_secrets lua_is_current build_jobs demo_screen agreement_lua_real agreement_record_calls_golden
          agreement_capture_methods confined_tshark macos_scripts sample_facts transactions_histories .*_needs_linux)
set(not_quick conformance_plugin_cases conformance_released_python_tables)
foreach(target kparse_command kparse_plugin sample_readme_example sample_report_pcap)
  if(TARGET ${target})
    add_dependencies(quick_tests ${target})
  endif()
endforeach()

# Too long for each change, or in need of Java or a browser. A tests.cmake may set this label too.
set(slow agreement_lua_mangled agreement_plugin_odd wireshark_order_of_visits wireshark_settings_wide
         craft_round_trip diff_real_captures extract_real extract_whole_real hostile_limits hostile_many_ids
         incidents_browser incidents_bursty_groups incidents_real_captures
         interop_kafka_clients lint_real_advice lint_real_brokers lint_real_outcomes networks_copies
         pipeline_extracts_outages pipeline_extracts_real stand_ins transactions_all_real_captures transactions_many_histories
         wireshark_big_batches wireshark_comparison_can_fail wireshark_damaged_copies
         wireshark_expert_list wireshark_finding wireshark_lint wireshark_lua_each_field wireshark_odd_captures wireshark_one_pass_of_real_captures)

list(JOIN quick "|" quick)
get_directory_property(tests TESTS)
foreach(test ${tests})
  get_test_property(${test} LABELS labels)
  if(test IN_LIST slow)
    set_property(TEST ${test} APPEND PROPERTY LABELS slow)
    set_property(TEST ${test} PROPERTY TIMEOUT 3600)  # Some need ten minutes of processor time.
  elseif(NOT "slow" IN_LIST labels AND (test IN_LIST not_quick OR NOT test MATCHES "^(${quick})$"))
    set_property(TEST ${test} APPEND PROPERTY LABELS extended)
  endif()
endforeach()
