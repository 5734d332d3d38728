# SPDX-License-Identifier: MIT
kparse_test(tls_test
  SOURCES certificate_test.cpp conversation_test.cpp fuzz.cpp gap_test.cpp hostile_test.cpp key_log_test.cpp late_secrets_test.cpp record_test.cpp
          fuzz_boundaries.cpp mid_stream_test.cpp record_pattern_test.cpp sealed_test.cpp support.cpp vectors_test.cpp
  USES kparse_tls kparse_private OpenSSL::Crypto)
kparse_test(tls_captures_test SOURCES captures_test.cpp loss_test.cpp streams.cpp USES kparse_tls kparse_private kparse_capture)
if(TARGET kparse_analysis_private)
  kparse_test(key_log_file_test SOURCES key_log_file_test.cpp ../command/cli/captures.cpp USES kparse_analysis_private)
endif()

kparse_script_test(tls_live_secrets live_secrets.py ${PROJECT_SOURCE_DIR}/samples/tls)
kparse_script_test(tls_damaged damaged.py ${shared}/captures/tls)
kparse_script_test(tls_without_handshake without_handshake.py ${PROJECT_SOURCE_DIR}/tests/data/captures ${shared}/captures)

# See tests/robustness/fuzz/run.sh.
if(KPARSE_FUZZ)
  foreach(target records key_log boundaries certificate)
    add_executable(fuzz_tls_${target} ${PROJECT_SOURCE_DIR}/tests/robustness/fuzz/fuzz_main.cpp ${CMAKE_CURRENT_LIST_DIR}/fuzz.cpp ${CMAKE_CURRENT_LIST_DIR}/support.cpp
      ${CMAKE_CURRENT_LIST_DIR}/fuzz_boundaries.cpp)
    set_target_properties(fuzz_tls_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    target_compile_definitions(fuzz_tls_${target} PRIVATE KPARSE_FUZZ_TARGET=${target} KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    target_link_options(fuzz_tls_${target} PRIVATE -fsanitize=fuzzer)
    target_link_libraries(fuzz_tls_${target} PRIVATE kparse_tls kparse_private OpenSSL::Crypto GTest::gtest)
  endforeach()
endif()
