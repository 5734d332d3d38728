# SPDX-License-Identifier: MIT
# What the preset tsan builds and runs: the command, and the unit tests that start threads.
if(NOT KPARSE_SANITIZE_THREADS)
  return()
endif()

# ThreadSanitizer ignores the fences in Asio. That can add a false report, but cannot hide a race.
target_compile_options(kparse_tool_proxy PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)

add_custom_target(threaded_tests)
add_dependencies(threaded_tests kparse_command)
kparse_script_test(threads_commands commands.py)
set_tests_properties(threads_commands PROPERTIES LABELS threads)

# kparse_threaded(PROGRAM PATTERN...): GoogleTest filters, each of which has to match a test.
function(kparse_threaded program)
  add_dependencies(threaded_tests ${program})
  foreach(pattern ${ARGN})
    string(REPLACE ".*" "" name threads_${pattern})
    add_test(NAME ${name} COMMAND ${program} --gtest_filter=${pattern})
    set_tests_properties(${name} PROPERTIES LABELS threads TIMEOUT 900 FAIL_REGULAR_EXPRESSION "Running 0 tests")
  endforeach()
endfunction()

kparse_threaded(capture_source_test Turns.* Source.ReadingAheadChangesNothing Window.* Timeline.PipesAreReadOnce)
kparse_threaded(api_test Snapshot.FromProgressWithThreads)
kparse_threaded(c_test CInterface.*)
kparse_threaded(compress_test LargeOutputs.ThreadsTakeTurnsInOne)
kparse_threaded(key_log_file_test KeyLogFiles.*)
