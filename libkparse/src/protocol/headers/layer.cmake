# SPDX-License-Identifier: MIT
kparse_layer(headers
  SOURCES amqp_value.cpp carriers.cpp describe.cpp draft_ints.cpp draft_read.cpp draft_reader.cpp draft_write.cpp embedded.cpp
    for_each_record.cpp header_register.cpp header_value.cpp headers.cpp linkedin.cpp recognise.cpp recognise_value.cpp schema_prefix.cpp
    string_map.cpp string_map_shapes.cpp trace_context.cpp
  USES records
)
# It includes the decoder, whose Layout would clash with that of schema_prefix.cpp.
set_source_files_properties(${CMAKE_CURRENT_LIST_DIR}/for_each_record.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
