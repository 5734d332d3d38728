# SPDX-License-Identifier: MIT
# kparse top: rates over a sliding window, on a screen or as a log.
add_library(kparse_tool_top STATIC
  top/columns.cpp top/counter.cpp top/layout.cpp top/log_display.cpp top/monitor.cpp top/player.cpp
  top/raw_terminal.cpp top/run.cpp top/screen.cpp top/window.cpp)
target_include_directories(kparse_tool_top PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_top PUBLIC kparse_tool_cli)
