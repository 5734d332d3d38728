# SPDX-License-Identifier: MIT
# Fuzz targets. With any compiler: fuzz_test replays their corpora, fuzz_driver runs single files. With clang and
# KPARSE_FUZZ: fuzz_TARGET for libFuzzer. run.sh does all of it.
if(KPARSE_TOOLS)
  set(targets frames dialogue lint messages payloads records frame_records codecs capture_file packets segments encode craft settings summary saved_parts plugin
    pasted option_values containers fault_rules relay broker_settings producer_results avro_values protobuf_values json_values value_framings registry_traffic topic_list failure_facts log_segment mistakes redaction unmatched)
  set(folder ${CMAKE_CURRENT_LIST_DIR})
  add_library(kparse_fuzz_targets STATIC EXCLUDE_FROM_ALL
    ${folder}/captures.cpp ${folder}/codecs.cpp ${folder}/corpus.cpp ${folder}/dialogue.cpp ${folder}/frames.cpp ${folder}/lint.cpp
    ${folder}/messages.cpp ${folder}/mistakes.cpp ${folder}/observed.cpp ${folder}/parts.cpp ${folder}/payloads.cpp ${folder}/proxy.cpp ${folder}/records.cpp ${folder}/serde.cpp ${folder}/talk.cpp
    ${folder}/credentials.cpp ${folder}/summaries.cpp ${folder}/targets.cpp ${folder}/texts.cpp ${folder}/typed.cpp ${PROJECT_SOURCE_DIR}/tools/command/shared/json_source.cpp
    ${folder}/frame_records.cpp ${folder}/log_segment.cpp ${folder}/redaction.cpp ${folder}/unmatched.cpp ${folder}/plugin.cpp ${PROJECT_SOURCE_DIR}/dissector/records/content_type.cpp ${PROJECT_SOURCE_DIR}/dissector/stream/segment_search.cpp
    ${PROJECT_SOURCE_DIR}/dissector/records/broken_record.cpp ${PROJECT_SOURCE_DIR}/dissector/common/tshark_options.cpp
    ${PROJECT_SOURCE_DIR}/dissector/records/header_field_names.cpp)
  target_include_directories(kparse_fuzz_targets PRIVATE ${PROJECT_SOURCE_DIR}/dissector/common
    ${PROJECT_SOURCE_DIR}/dissector/records
    ${PROJECT_SOURCE_DIR}/dissector/stream)
  target_link_libraries(kparse_fuzz_targets PUBLIC kparse_analysis_private kparse_tool_lint kparse_tool_craft kparse_tool_paste
    kparse_tool_extract kparse_tool_relay kparse_tool_verdicts kparse_serde)
  target_include_directories(kparse_fuzz_targets SYSTEM PUBLIC ${RAPIDJSON_INCLUDE_DIRS})

  kparse_test(fuzz_test SOURCES replay_test.cpp summary_mutation_test.cpp USES kparse_fuzz_targets)

  add_executable(fuzz_driver EXCLUDE_FROM_ALL ${folder}/driver.cpp)
  set_target_properties(fuzz_driver PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(fuzz_driver PRIVATE kparse_fuzz_targets)

  add_executable(summary_seeds EXCLUDE_FROM_ALL ${folder}/summary_seeds.cpp)
  set_target_properties(summary_seeds PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  target_link_libraries(summary_seeds PRIVATE kparse_fuzz_targets)

  if(KPARSE_FUZZ)
    foreach(part kparse_analysis_render kparse_tool_lint kparse_analysis_diff kparse_analysis_saved kparse_serde)
      target_compile_options(${part} PRIVATE -fsanitize-ignorelist=${folder}/sanitizer-ignore.txt)
    endforeach()
    foreach(target ${targets})
      add_executable(fuzz_${target} ${folder}/fuzz_main.cpp)
      set_target_properties(fuzz_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
      target_compile_definitions(fuzz_${target} PRIVATE KPARSE_FUZZ_TARGET=${target})
      target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
      target_link_libraries(fuzz_${target} PRIVATE kparse_fuzz_targets)
      list(APPEND programs fuzz_${target})
    endforeach()
    add_custom_target(fuzz DEPENDS ${programs} fuzz_tls_records fuzz_tls_key_log fuzz_tls_boundaries fuzz_tls_certificate fuzz_driver)
  endif()
endif()
