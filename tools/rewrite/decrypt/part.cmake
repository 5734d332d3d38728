# SPDX-License-Identifier: MIT
# What `kparse decrypt` writes: the inside of TLS as packets and as files, a capture with its secrets.
add_library(kparse_tool_decrypt STATIC command/decrypt/embed.cpp command/decrypt/inner_capture.cpp command/decrypt/packets.cpp command/decrypt/stream_files.cpp)
target_include_directories(kparse_tool_decrypt PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_decrypt PUBLIC kparse_tool_cli kparse kparse_tls)
