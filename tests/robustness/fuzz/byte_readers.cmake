# SPDX-License-Identifier: MIT
# The corpora of the targets that read raw bytes, in a program that links no analysis: a sixth of the sanitizer build,
# which is little enough for every run of CI.
set(folder ${CMAKE_CURRENT_LIST_DIR})
get_target_property(json_source kparse_fuzz_targets SOURCES)
list(FILTER json_source INCLUDE REGEX "/json_source\\.cpp$")
add_executable(byte_readers_test
  ${folder}/byte_readers.cpp ${folder}/captures.cpp ${folder}/codecs.cpp ${folder}/corpus.cpp ${folder}/frames.cpp
  ${folder}/messages.cpp ${folder}/payloads.cpp ${folder}/records.cpp ${folder}/replay_test.cpp ${folder}/talk.cpp ${json_source})
set_target_properties(byte_readers_test PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(byte_readers_test PRIVATE
  kparse_frame kparse_capture GTest::gtest_main)
target_include_directories(byte_readers_test PRIVATE $<TARGET_PROPERTY:kparse_fuzz_targets,INCLUDE_DIRECTORIES>)
target_compile_definitions(byte_readers_test PRIVATE KPARSE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
kparse_unoptimised(byte_readers_test)
add_test(NAME byte_readers COMMAND byte_readers_test --gtest_brief=1)
set_tests_properties(byte_readers PROPERTIES TIMEOUT 600)
