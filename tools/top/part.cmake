# SPDX-License-Identifier: MIT
# kparse top: rates over a sliding window, on a screen or as a log.
add_library(kparse_tool_top STATIC
  command/top/columns.cpp command/top/counter.cpp command/top/layout.cpp command/top/log_display.cpp command/top/csv_log.cpp command/top/monitor.cpp command/top/player.cpp
  command/top/raw_terminal.cpp command/top/run.cpp command/top/screen.cpp command/top/window.cpp)
target_include_directories(kparse_tool_top PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_top PUBLIC kparse_tool_cli)
