# SPDX-License-Identifier: MIT
# The command as its callers see it: process in, text and exit status out.
if(KPARSE_TOOLS)
  kparse_test(cli_options_test SOURCES parse_test.cpp options_test.cpp option_files_test.cpp process.cpp USES kparse_tool_commands)
  add_dependencies(cli_options_test kparse_command)
  target_compile_definitions(cli_options_test PRIVATE KPARSE_COMMAND="$<TARGET_FILE:kparse_command>")

  foreach(test inputs outputs large encode headers carriers tls)
    kparse_test(cli_${test}_test SOURCES ${test}_test.cpp captures.cpp process.cpp USES kparse)
    add_dependencies(cli_${test}_test kparse_command)
    target_compile_definitions(cli_${test}_test PRIVATE KPARSE_COMMAND="$<TARGET_FILE:kparse_command>" KPARSE_VERSION="${PROJECT_VERSION}")
  endforeach()
  find_package(Python3 COMPONENTS Interpreter)
  if(Python3_FOUND)
    add_test(NAME python_kafka_xerial COMMAND Python3::Interpreter ${CMAKE_CURRENT_LIST_DIR}/python_kafka_xerial.py $<TARGET_FILE:kparse_command>)
    foreach(test budget open_connections paste containers search filters terminal assignments draft_produce topic_ids log_segments typed_headers overview
                 overwriting result_files unfinished large_archives header_report header_copies header_fates header_resends cut_records frame_details suggested_commands
                 cut_latency cut_paste hints cited_packets kept_files sheets url_credentials record_selections fates batches shared_client_ids separate help
                 annotate group_payloads fragments authors_input client_versions queued_latency file_modes status unknown_tags inferred_names)
      add_test(NAME cli_${test} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_LIST_DIR}/${test}_test.py)
      set_tests_properties(cli_${test} PROPERTIES ENVIRONMENT KPARSE=$<TARGET_FILE:kparse_command>)
    endforeach()
    set_tests_properties(python_kafka_xerial PROPERTIES SKIP_RETURN_CODE 77)
  endif()
  find_package(ZLIB REQUIRED)
  target_link_libraries(cli_large_test PRIVATE ZLIB::ZLIB)
endif()
