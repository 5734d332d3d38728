# SPDX-License-Identifier: MIT
# Live capture: interfaces, recordings, and the queue between a capturing thread and the analysis.
find_package(Threads REQUIRED)
add_library(kparse_tool_live STATIC common/live/byte_queue.cpp common/live/feed.cpp common/live/interface.cpp common/live/privileges.cpp
  common/live/recorder.cpp)
target_include_directories(kparse_tool_live PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_live PUBLIC kparse_tool_cli Threads::Threads)
