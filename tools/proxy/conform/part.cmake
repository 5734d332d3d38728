# SPDX-License-Identifier: MIT
# kparse conform. Reading and judging results needs no process or socket, so that it can be fuzzed.
add_library(kparse_tool_verdicts STATIC command/conform/judge.cpp command/conform/results.cpp)
target_include_directories(kparse_tool_verdicts PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_verdicts PUBLIC kparse_tool_cli)
if(KPARSE_COMMAND)
  add_library(kparse_tool_conform STATIC command/conform/admin.cpp command/conform/producer.cpp command/conform/report.cpp command/conform/run.cpp
    command/conform/traffic.cpp)
  target_link_libraries(kparse_tool_conform PUBLIC kparse_tool_verdicts kparse_tool_proxy)
endif()
