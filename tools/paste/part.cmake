# SPDX-License-Identifier: MIT
# What `kparse decode` does with pasted text: find its bytes, find the messages in them, and annotate them.
add_library(kparse_tool_paste STATIC
  common/paste/cut_body.cpp common/paste/recognise.cpp common/paste/dump_line.cpp common/paste/prefixed_lines.cpp
  common/paste/hex_dump.cpp common/paste/hex_view.cpp common/paste/literals.cpp common/paste/numbers.cpp common/paste/paste.cpp common/paste/readings.cpp)
target_link_libraries(kparse_tool_paste PUBLIC kparse_tool_cli)
