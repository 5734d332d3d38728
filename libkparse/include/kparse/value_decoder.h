// SPDX-License-Identifier: MIT
// Turns the keys and values of records into JSON by their schemas. This is only the interface, so that the core needs
// no schema library: kparse::serde::SchemaDecoder (serde.h) implements it. Set it as RecordOptions::values.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/records.h"

namespace kparse {

class JsonWriter;

enum class RecordPart : std::uint8_t { key, value };
/// "key" or "value".
[[nodiscard]] constexpr std::string_view name_of(RecordPart part) noexcept {
  return part == RecordPart::key ? "key" : "value";
}

/// How a schema registry identifies a schema.
struct SchemaId {
  enum class Form : std::uint8_t { none, number, guid };
  Form form = Form::none;
  std::int32_t number = 0;
  std::array<std::uint8_t, 16> guid{};

  /// "17", the GUID with dashes, or "". Throws std::bad_alloc.
  [[nodiscard]] std::string text() const;
  bool operator==(const SchemaId&) const = default;
};

enum class ValueProblem : std::uint8_t {
  none,
  unknown_schema,  ///< No source has the id, or sources disagree about it.
  unavailable,     ///< The registry could not be asked.
  bad_schema,      ///< The schema is invalid, or refers to one that is missing.
  mismatch,        ///< The bytes are not what the schema describes.
  incomplete,      ///< The JSON leaves something out, such as a Protobuf field that the schema lacks.
  limit,           ///< The value is too large or too deep to decode.
  encrypted,       ///< Its schema has a rule that encrypts the whole payload.
  /// The bytes are not what the schema describes, but nothing shows for certain that they were meant to be.
  unknown_framing,
};

/// With a problem and no `json`, the part could not be decoded. With both, it was decoded but deserves a warning.
/// With neither, it has no schema. The views live until the decoder's next call for the same part.
struct DecodedValue {
  std::string_view json = {};  ///< One JSON value, on one line.
  std::string_view type = {};  ///< "AVRO", "PROTOBUF", "JSON" or a primitive such as "INT64". Empty if unknown.
  std::string_view name = {};  ///< Of the Avro type or Protobuf message, or a JSON Schema's title. May be empty.
  SchemaId id = {};            ///< None if the format was chosen for the topic.
  ValueProblem problem = ValueProblem::none;
  std::string_view message = {};  ///< The problem in words. It may contain control characters.
  /// `json` as the application meant it: with decimals, short floats, the names of union branches and enums that have
  /// their default. Empty if that is no different.
  std::string_view readable = {};
  std::string_view framing = {};  ///< What is around the value, such as "glue". Empty for Confluent's, and for none.

  [[nodiscard]] bool decoded() const noexcept { return !json.empty(); }
  [[nodiscard]] bool failed() const noexcept { return json.empty() && problem != ValueProblem::none; }
  /// `json`, but without its quotes if it is a string that has no escapes.
  [[nodiscard]] std::string_view text() const noexcept {
    const bool plain = json.starts_with('"') && json.find('\\') == std::string_view::npos;
    return plain ? json.substr(1, json.size() - 2) : json;
  }
  /// For people: text(), but of `readable` if there is one.
  [[nodiscard]] std::string_view readable_text() const noexcept {
    return readable.empty() ? text() : DecodedValue{.json = readable}.text();
  }
  /// text() as bytes.
  [[nodiscard]] Bytes bytes() const noexcept {
    return {reinterpret_cast<const std::uint8_t*>(text().data()), text().size()};
  }
};

/// For one thread at a time.
class ValueDecoder {
 public:
  virtual ~ValueDecoder() = default;
  /// `topic` is empty if its name is unknown. A null part has no schema. May throw std::bad_alloc, and nothing else.
  [[nodiscard]] virtual DecodedValue decode(std::string_view topic, const Record& record, RecordPart part) = 0;
};

/// Calls the decoder, unless it is null or Kafka itself wrote the record: a control record, or one of an internal
/// topic.
[[nodiscard]] DecodedValue decode_part(ValueDecoder* decoder, std::string_view topic, const Batch& batch,
                                       const Record& record, RecordPart part);

/// {"type","id"|"guid","message"|"name","framing"}, as far as these are known. Throws std::bad_alloc.
void write_schema(JsonWriter& out, const DecodedValue& value);
/// Those of the members keyDecoded, keyReadable, keySchema, keyError and keyWarning that apply, or their twins for the
/// value. Throws std::bad_alloc.
void write_decoded_members(JsonWriter& out, RecordPart part, const DecodedValue& value);

}  // namespace kparse
