// SPDX-License-Identifier: MIT
// The fuzz targets of kparse::serde.
#include "kparse/serde.h"

#include <string>

#include "input.h"
#include "kparse/json.h"
#include "render/json_dom.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void decode_with_schema_one(serde::SchemaDecoder& decoder, Bytes payload) {
  const std::string bytes = std::string("\0\0\0\0\1", 5) + std::string(text(payload));
  const Copy value(Bytes(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()));
  const DecodedValue result = decoder.decode("t", {.value = value}, RecordPart::value);
  KPARSE_HOLDS(result.decoded() || result.failed());
  KPARSE_HOLDS(result.message.empty() == (result.problem == ValueProblem::none));
  KPARSE_HOLDS(result.message.size() < 2000);
  if (!result.decoded()) return;
  KPARSE_HOLDS(result.json.find('\n') == std::string_view::npos);
  analysis::JsonDocument document;
  document.Parse<rapidjson::kParseValidateEncodingFlag | rapidjson::kParseNumbersAsStringsFlag>(
      std::string(result.json).c_str());
  KPARSE_HOLDS(!document.HasParseError());
}

/// The input is a schema, a zero byte and a value.
void schema_and_value(Bytes bytes, const std::string& type) {
  Input in(bytes);
  JsonWriter schema;
  (void)schema.string(text(in.take(text(bytes).find('\0'))));
  (void)in.u8();
  serde::SchemaDecoder decoder;
  (void)decoder.add_response({SchemaId::Form::number, 1},
                             R"({"schemaType":")" + type + R"(","schema":)" + std::string(schema.view()) + "}");
  decode_with_schema_one(decoder, in.rest());
}

}  // namespace

void avro_values(Bytes bytes) { schema_and_value(bytes, "AVRO"); }
void protobuf_values(Bytes bytes) { schema_and_value(bytes, "PROTOBUF"); }
void json_values(Bytes bytes) { schema_and_value(bytes, "JSON"); }

// Pieces end at each byte 0xfe, and the first byte of a piece says what happens with the rest.
void registry_traffic(Bytes bytes) {
  serde::SchemaDecoder decoder;
  decoder.set_warning_handler([](std::string_view message) { KPARSE_HOLDS(!message.empty()); });
  const std::unique_ptr<StreamListener> listener = serde::watch_registry_traffic(decoder);
  for (Input in(bytes); !in.done(); (void)in.u8()) {
    const unsigned action = in.u8(), connection = action >> 1 & 1;
    const Copy piece(in.take(text(in.rest()).find('\xfe')));
    if (action == 'g' || action == 'h') listener->on_gap(connection);
    if (action == 'c' || action == 'd') listener->on_close(connection);
    if (action == 'v') decode_with_schema_one(decoder, piece);
    if (action < 'a') (void)listener->on_data(connection, action & 1, connection == 0 ? "a:1" : "b:1", piece);
  }
  decode_with_schema_one(decoder, {});
}

}  // namespace kparse::fuzz
