# SPDX-License-Identifier: MIT
# What `kparse decode` does with pasted text: find its bytes, find the messages in them, and annotate them.
add_library(kparse_tool_paste STATIC
  paste/hex_dump.cpp paste/hex_view.cpp paste/literals.cpp paste/numbers.cpp paste/paste.cpp paste/readings.cpp)
target_link_libraries(kparse_tool_paste PUBLIC kparse_tool_cli)
