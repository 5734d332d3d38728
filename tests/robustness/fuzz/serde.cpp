// SPDX-License-Identifier: MIT
// The fuzz targets of kparse::serde.
#include "kparse/serde.h"

#include <array>
#include <string>

#include "analysis/render/json_text.h"
#include "base/support/ascii.h"
#include "base/support/json_dom.h"
#include "base/wire/schema_id.h"
#include "input.h"
#include "kparse/json.h"
#include "paper.h"
#include "targets.h"

namespace kparse::fuzz {
namespace {

void check_json(std::string_view json) {
  KPARSE_HOLDS(json.find('\n') == std::string_view::npos);
  analysis::JsonDocument document;
  document.Parse<rapidjson::kParseValidateEncodingFlag | rapidjson::kParseNumbersAsStringsFlag>(
      std::string(json).c_str());
  KPARSE_HOLDS(!document.HasParseError());
  // The text of `dump` has a reader of its own.
  Paper paper;
  const Copy object(bytes_of(R"({"value":)" + std::string(json) + "}"));
  analysis::write_json_as_text(paper, text(object), 2, analysis::Painter(json.size() % 2 == 0));
}

void check_result(const DecodedValue& result) {
  KPARSE_HOLDS(result.message.empty() == (result.problem == ValueProblem::none));
  KPARSE_HOLDS(result.message.size() < 2000);
  if (result.decoded()) check_json(result.json);
  if (!result.readable.empty()) check_json(result.readable);
}

void decode_with_schema_one(serde::SchemaDecoder& decoder, Bytes payload) {
  const std::string bytes = std::string("\0\0\0\0\1", 5) + std::string(text(payload));
  const Copy value(Bytes(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()));
  const DecodedValue result = decoder.decode("t", {.value = value}, RecordPart::value);
  KPARSE_HOLDS(result.decoded() || result.failed() || judge_schema_id(value, -1) == SchemaIdIs::unlikely);
  check_result(result);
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

// The first byte chooses the topic, and the second the size of the value of a header, whose name the third chooses.
void value_framings(Bytes bytes) {
  constexpr std::array topics = {"t",
                                 "raw",
                                 "",
                                 "a-repartition",
                                 "a-changelog",
                                 "a-KSTREAM-OUTERSHARED-1-changelog",
                                 "a-subscription-store-changelog",
                                 "a-subscription-registration-topic",
                                 "a-subscription-response-topic"};
  constexpr std::array<std::string_view, 4> names = {"other", "__value_schema_id", "apicurio.value.globalId",
                                                     "apicurio.key.contentId"};
  Input in(bytes);
  const char* const topic = topics[in.u8() % topics.size()];
  const std::size_t size = in.u8() % 32;
  const std::string_view name = names[in.u8() % names.size()];
  const Bytes header = in.take(size);
  // One header in the record format: each of its parts follows a zigzag size.
  const std::string headers =
      char(name.size() * 2) + std::string(name) + char(header.size() * 2) + std::string(text(header));
  const Copy content(in.rest());
  const Record record{.key = content,
                      .value = content,
                      .header_count = 1,
                      .headers = {reinterpret_cast<const std::uint8_t*>(headers.data()), headers.size()}};

  serde::SchemaDecoder decoder;
  (void)decoder.add_response({}, R"([{"id":100,"schema":"\"string\""},
      {"id":2,"guid":"b7b4a7f0-0c96-4e4a-a687-fb5de9ef0c64","schema":"{\"type\":\"record\",\"name\":\"shop.Person\",\"fields\":[{\"name\":\"name\",\"type\":\"string\"},{\"name\":\"age\",\"type\":\"int\"}]}"},
      {"id":7,"guid":"b7b4a7f0-0c96-4e4a-a687-fb5de9ef0c68","schemaType":"PROTOBUF",
       "schema":"syntax = 'proto3'; message Zebra { string z = 1; message Stripe {} } message Ape { Ape a = 2; }"}])");
  (void)decoder.set_format("raw", RecordPart::value, "protobuf");
  for (const RecordPart part : {RecordPart::key, RecordPart::value}) check_result(decoder.decode(topic, record, part));
}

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
