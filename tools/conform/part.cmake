# SPDX-License-Identifier: MIT
# kparse conform. Reading and judging results needs no process or socket, so that it can be fuzzed.
add_library(kparse_tool_verdicts STATIC conform/judge.cpp conform/results.cpp)
target_include_directories(kparse_tool_verdicts PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_verdicts PUBLIC kparse_tool_cli)
if(KPARSE_COMMAND)
  add_library(kparse_tool_conform STATIC conform/admin.cpp conform/producer.cpp conform/report.cpp conform/run.cpp
    conform/traffic.cpp)
  target_link_libraries(kparse_tool_conform PUBLIC kparse_tool_verdicts kparse_tool_proxy)
endif()
