# SPDX-License-Identifier: MIT
# What belongs to the process: output files, messages, the progress bar, signals and the heap.
add_library(kparse_tool_cli STATIC
  common/process/capture_origin.cpp common/process/key_files.cpp common/process/named_descriptor.cpp
  common/process/color.cpp common/process/diagnostics.cpp common/process/file_output.cpp common/process/interrupt.cpp common/process/large_heap.cpp common/process/memory_file.cpp
  common/process/pager.cpp common/process/progress.cpp common/process/terminal.cpp common/process/time_text.cpp common/process/topic_list.cpp common/process/whole_file.cpp)
target_include_directories(kparse_tool_cli PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_cli PUBLIC kparse_analysis_private)
