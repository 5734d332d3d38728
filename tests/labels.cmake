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

# These take ten seconds or more, or need Java or a browser. A tests.cmake may set this label too.
# Some long tests stay in "extended", so that CI runs them: all tests of credentials, the instruction budgets, those of
# layers and of the reference pages, and python_package, which builds the module that clang-tidy checks.
set(slow
  agreement_csv_tables agreement_details_real agreement_lua_golden agreement_lua_links agreement_lua_mangled
  agreement_one_answer agreement_one_verdict agreement_parts agreement_plugin_odd agreement_record_calls
  agreement_select_everything agreement_two_clusters cli_header_report cli_help cli_kept_files cli_large_archives
  cli_paste cli_record_selections cli_result_files cli_separate cli_sheets conform conformance_plugin_cases
  craft_round_trip details_members details_truth diff_changes diff_real_captures extract_real extract_whole_real
  guarantees_coordinator guarantees_log hostile_limits hostile_many_ids incidents_browser incidents_bursty_groups
  incidents_definitions incidents_faults incidents_html incidents_overview incidents_real_captures incidents_simulated
  incidents_timeline incidents_windows interop_kafka_clients lint_real_advice lint_real_brokers lint_real_outcomes
  lint_record_bytes live_interface networks_copies networks_proxies output_terminal_width package package_options
  parts_command pipeline_extracts_outages pipeline_extracts_real proxy_mistakes proxy_setups proxy_tls
  python_distributed python_tables stand_ins tls_damaged tls_without_handshake transactions_all_real_captures
  transactions_many_histories windows_checkout wireshark_big_batches wireshark_broken_records
  wireshark_client_port_of_another_protocol wireshark_comparison_can_fail wireshark_damaged_copies
  wireshark_detail_goes_before_records wireshark_drafts wireshark_each_record_appears_once
  wireshark_errors_stay_with_their_partitions wireshark_every_byte_has_an_item
  wireshark_every_byte_of_odd_messages_has_an_item wireshark_expert_list wireshark_fate wireshark_filter_and_save
  wireshark_finding wireshark_finding_briefly wireshark_greeting wireshark_info wireshark_lint wireshark_lint_items
  wireshark_list_agrees_with_the_body wireshark_list_fields_cover_a_large_message wireshark_list_says_what_it_leaves_out
  wireshark_lua wireshark_lua_each_field wireshark_lua_fields wireshark_lua_fuzz wireshark_lua_guesses
  wireshark_lua_headers wireshark_lua_links wireshark_lua_order wireshark_lua_records wireshark_mutated_records
  wireshark_odd_captures wireshark_one_pass wireshark_one_pass_of_real_captures wireshark_open_connections
  wireshark_order_of_visits wireshark_passes wireshark_samples_two_passes wireshark_settings wireshark_settings_wide
  wireshark_tcp_reassembly_options wireshark_tls wireshark_visible_rows_serve_every_api)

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
