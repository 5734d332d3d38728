# SPDX-License-Identifier: MIT
# What belongs to the process: output files, messages, the progress bar, signals and the heap.
add_library(kparse_tool_cli STATIC
  cli/color.cpp cli/diagnostics.cpp cli/file_output.cpp cli/interrupt.cpp cli/large_heap.cpp cli/memory_file.cpp
  cli/pager.cpp cli/progress.cpp cli/terminal.cpp cli/time_text.cpp cli/topic_list.cpp cli/whole_file.cpp)
target_include_directories(kparse_tool_cli PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_cli PUBLIC kparse_analysis_private)
