# SPDX-License-Identifier: MIT
kparse_layer(dump
  SOURCES
    connect.cpp consumer.cpp envelope.cpp errors_json.cpp header_writer.cpp internal.cpp json_dump.cpp json_escape.cpp
    json_siblings.cpp json_sink.cpp json_writer.cpp payload.cpp payload_guide.cpp record_match.cpp records_json.cpp sasl.cpp secrets.cpp streams.cpp
    streams_assignment.cpp telemetry.cpp typed_headers.cpp value_decoder.cpp
  USES decode records headers
)
