# SPDX-License-Identifier: MIT
kparse_layer(decode
  SOURCES error_text.cpp field_path.cpp headers.cpp misread.cpp interest.cpp layout.cpp note.cpp program.cpp program_set.cpp
          cut_records.cpp read_fields.cpp reliable_part.cpp tree.cpp unmatched_response.cpp
  USES schema
)
