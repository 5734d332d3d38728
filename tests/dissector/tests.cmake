# SPDX-License-Identifier: MIT
# The Wireshark plugin in the tshark that is installed; see run.py for what each test does.
kparse_test(segment_order_test SOURCES segment_order_test.cpp ../../dissector/stream/segment_order.cpp USES kparse_protocol kparse_private)
target_include_directories(segment_order_test PRIVATE ${PROJECT_SOURCE_DIR}/dissector/stream)
kparse_test(kept_bytes_test SOURCES kept_bytes_test.cpp ../../dissector/stream/kept_bytes.cpp USES kparse kparse_private)
target_include_directories(kept_bytes_test PRIVATE ${PROJECT_SOURCE_DIR}/dissector/common ${PROJECT_SOURCE_DIR}/dissector/stream)
kparse_test(value_kind_test SOURCES value_kind_test.cpp ../../dissector/records/value_kind.cpp USES kparse_protocol kparse_private)
target_include_directories(value_kind_test PRIVATE ${PROJECT_SOURCE_DIR}/dissector/records)
kparse_test(plugin_parsers_test
  SOURCES parsers_test.cpp ../../dissector/records/content_type.cpp ../../dissector/fields/label.cpp ../../dissector/stream/segment_search.cpp
  USES kparse_protocol kparse_private)
target_include_directories(plugin_parsers_test PRIVATE ${PROJECT_SOURCE_DIR}/dissector/common
    ${PROJECT_SOURCE_DIR}/dissector/fields
    ${PROJECT_SOURCE_DIR}/dissector/records
    ${PROJECT_SOURCE_DIR}/dissector/stream)

find_package(Python3 COMPONENTS Interpreter QUIET)
if(TARGET kparse_command AND Python3_FOUND AND NOT KPARSE_SANITIZE)
  foreach(test finding greeting lua lua_guesses lua_order lua_fields lua_records lua_fuzz lua_headers lua_links credentials fate info)
    add_test(NAME wireshark_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
  endforeach()
  add_test(NAME wireshark_settings COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/settings_test.py Quick)
  add_test(NAME wireshark_settings_wide COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/settings_test.py Wide)
  add_test(NAME wireshark_finding_briefly COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/finding_test.py
    -k taken_back -k reload -k keeps_its -k no_setting -k labels -k before_a_cut)
  add_test(NAME wireshark_lua_each_field COMMAND ${CMAKE_COMMAND} -E env KPARSE_ALL_FIELDS=1
    ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_LIST_DIR}/lua_fields_test.py -k one_field)
  set_tests_properties(wireshark_settings wireshark_settings_wide wireshark_finding wireshark_finding_briefly
    wireshark_lua wireshark_lua_order wireshark_lua_fields wireshark_lua_records wireshark_lua_fuzz wireshark_lua_each_field
    wireshark_lua_headers wireshark_lua_links wireshark_credentials wireshark_greeting wireshark_lua_guesses wireshark_fate wireshark_info
    PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 ENVIRONMENT
    "KPARSE=$<TARGET_FILE:kparse_command>;KPARSE_PLUGIN=$<$<TARGET_EXISTS:kparse_plugin>:${PROJECT_BINARY_DIR}/plugins/kparse.so>")
endif()
add_test(NAME lua_is_current COMMAND sh -c "\"$@\" kparse.lua && diff kparse.lua \"$0\" || ! echo 'Build the target kparse_lua.'"
  ${PROJECT_SOURCE_DIR}/dissector/kparse.lua $<TARGET_FILE:kschema> lua ${PROJECT_SOURCE_DIR})
if(TARGET kparse_plugin AND TARGET kparse_command AND Python3_FOUND AND NOT KPARSE_SANITIZE)
  set(tests loads fields_are_registered statistics_are_offered expert_list preferences nothing_is_said_of_other_traffic
      port_9092 other_port_by_preference other_port_by_heuristic decode_as give_way old_filters not_kafka secrets
      odd_captures cut_frame_comes_before_what_is_cut bytes_of_no_frame damaged_copies passes filter_makes_no_difference fields_however_started tcp_reassembly_options
      samples samples_two_passes samples_with_secrets comparison_can_fail big_batches record_counts tls drafts draft_names lint lint_is_off
      lint_items lint_contradiction filter_and_save tcp_preferences_are_left_alone client_port_of_another_protocol builtin_is_announced
      open_connections every_byte_has_an_item every_byte_of_odd_messages_has_an_item values_by_content_type values_by_topic values_by_schema
      stored_topic_formats save_after_a_hole malformed_values undecoded_secrets
      many_values_in_one_packet lua_example conventions labels info_column error_codes_and_context draft_details profile
      header_statistics flow_graph
      broken_records broken_messages mutated_records info_marks_malformed_messages whole_records_of_a_cut_batch draft_produce header_fields records_as_json
      typed_headers datadog_trace_id headers_read_the_same_in_every_view follow_stream
      record_preferences json_without_content_type builtin_protocol_name transcript record_links links_of_two_clusters offsets_and_delays
      topic_id_names stored_tables tls_on_a_kafka_port ordinary_fetch_is_whole detail_goes_before_records
      wide_message_keeps_its_partitions batches_share_a_byte_tab order_of_visits one_pass one_pass_of_real_captures
      quiet_connections the_port_names_the_client cut_message preferences_take_effect_at_once aborted_records
      a_question_mark_is_one_character
      records_are_listed_first list_agrees_with_the_body list_says_what_it_leaves_out listed_header_needs_no_setting
      visible_rows_serve_every_api lengths_are_shown_when_wrong_or_wanted old_topic_name_for_an_id
      header_statistics_by_direction header_statistics_keep_followers_apart drafts_in_the_list list_fields_cover_a_large_message
      each_record_appears_once rows_cover_their_bytes json_members_have_one_row short_names_of_records
      counts_do_not_look_like_values wrong_crc_is_never_intact text_stays_text
      record_places links_in_the_list places_and_links_of_unlisted_records errors_stay_with_their_partitions
      error_of_a_cut_partition_has_no_place protocol_hierarchy exports_only_its_entry_points)
  foreach(test ${tests})
    add_test(NAME wireshark_${test} COMMAND Python3::Interpreter ${CMAKE_CURRENT_LIST_DIR}/run.py ${test}
             --kparse $<TARGET_FILE:kparse_command> --plugin $<TARGET_FILE:kparse_plugin>)
    set_tests_properties(wireshark_${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
  endforeach()
  foreach(check stats export)
    add_test(NAME wireshark_${check} COMMAND Python3::Interpreter ${CMAKE_CURRENT_LIST_DIR}/${check}.py
             $<TARGET_FILE:kparse_command> $<TARGET_FILE:kparse_plugin> ${PROJECT_SOURCE_DIR}/samples/captures)
    set_tests_properties(wireshark_${check} PROPERTIES SKIP_RETURN_CODE 77)
  endforeach()
elseif(TARGET kparse_plugin AND NOT Python3_FOUND)
  message(STATUS "No python3: the tests of the Wireshark plugin are left out")
endif()
