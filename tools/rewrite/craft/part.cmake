# SPDX-License-Identifier: MIT
# What `kparse craft` does: a script to the packets of a conversation.
add_library(kparse_tool_craft STATIC command/craft/base64.cpp command/craft/item.cpp command/craft/message.cpp command/craft/record_set.cpp
  command/craft/script_reader.cpp command/craft/time.cpp command/craft/timeline.cpp command/craft/yaml.cpp)
target_include_directories(kparse_tool_craft PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_craft PUBLIC kparse_capture kparse kparse_fmt PRIVATE kparse_tool_cli ${yaml_library})
