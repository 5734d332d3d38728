# SPDX-License-Identifier: MIT
# What `kparse extract` does: frames out of captures as a small capture, without secrets if wanted.
add_library(kparse_tool_extract STATIC command/extract/copier.cpp command/extract/names.cpp command/extract/redact_frame.cpp
  command/extract/redact_records.cpp command/extract/selection.cpp command/extract/envelope.cpp
  command/extract/message_tally.cpp command/extract/packet_copier.cpp command/extract/packet_redactor.cpp
  command/extract/padding.cpp command/extract/stand_ins.cpp command/extract/stream_redactor.cpp command/extract/stream_store.cpp
  command/extract/temporary_file.cpp command/extract/trusted_part.cpp)
target_include_directories(kparse_tool_extract PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(kparse_tool_extract PUBLIC kparse_tool_decrypt kparse_tool_cli kparse)
