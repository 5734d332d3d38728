// SPDX-License-Identifier: MIT
// What Kafka Connect's JsonConverter writes with schemas.enable: {"schema": ..., "payload": ...}. Its readable form is
// the payload, with the decimals and times that the schema names. Source: JsonConverter, and Debezium's data types.
#include <charconv>

#include "kparse/convert.h"
#include "serde/avro_logical.h"
#include "serde/json_document.h"

namespace kparse::serde {
namespace {

bool write_connect_decimal(const Json* base64, std::int64_t scale, JsonWriter& out) {
  const std::optional<std::string> bytes =
      base64 != nullptr && base64->IsString() ? from_base64(string_of(base64)) : std::nullopt;
  return bytes &&
         write_scaled_decimal(out, {reinterpret_cast<const std::uint8_t*>(bytes->data()), bytes->size()}, scale);
}

bool write_named_type(const Json& schema, const Json& value, JsonWriter& out) {
  const std::string_view name = string_member(schema, "name");
  if (name == "org.apache.kafka.connect.data.Decimal") {
    const Json* const parameters = member_of(schema, "parameters");
    const std::string_view digits = parameters != nullptr ? string_member(*parameters, "scale") : "";
    std::int64_t scale = 0;
    return std::from_chars(digits.data(), digits.data() + digits.size(), scale).ec == std::errc() &&
           write_connect_decimal(&value, scale, out);
  }
  if (name == debezium_decimal)
    return write_connect_decimal(member_of(value, "value"), integer_member(value, "scale", INT64_MAX), out);
  const AvroType::Logical time = connect_time(name);
  if (time == AvroType::Logical::none || !value.IsInt64()) return false;
  write_avro_time(out, time, value.GetInt64());
  return true;
}

/// Walks the parsed payload beside its compact text, from which numbers are copied with all their digits.
class PayloadWriter {
 public:
  PayloadWriter(std::string_view compact, JsonWriter& out) : rest_(compact), out_(out) {}

  void write_envelope(const Json& document) {
    for (const auto& member : document.GetObject()) {
      if (string_of(&member.name) == "payload") return write(member_of(document, "schema"), member.value);
      skip(member.value);
    }
  }

 private:
  std::string_view next_number() noexcept {
    std::size_t at = 0;
    for (bool in_string = false; at < rest_.size(); ++at) {
      const char c = rest_[at];
      if (!in_string && (c == '-' || (c >= '0' && c <= '9'))) break;
      if (c == '\\') ++at;
      if (c == '"') in_string = !in_string;
    }
    rest_.remove_prefix(std::min(at, rest_.size()));
    const std::string_view number = rest_.substr(0, rest_.find_first_of(",]}"));
    rest_.remove_prefix(number.size());
    return number;
  }

  void skip(const Json& value) noexcept {
    if (value.IsNumber()) next_number();
    if (value.IsArray())
      for (const Json& item : value.GetArray()) skip(item);
    if (value.IsObject())
      for (const auto& member : value.GetObject()) skip(member.value);
  }

  /// JsonConverter writes a struct's members in the order of its fields.
  static const Json* field_of(const Json* schema, std::size_t index, std::string_view name) noexcept {
    if (schema == nullptr) return nullptr;
    const Json* const fields = member_of(*schema, "fields");
    if (fields == nullptr || !fields->IsArray()) return member_of(*schema, "values");
    if (index < fields->Size() && string_member(fields->Begin()[index], "field") == name)
      return fields->Begin() + index;
    constexpr std::size_t most_searched = 256;
    for (std::size_t i = 0; i < std::min<std::size_t>(fields->Size(), most_searched); ++i)
      if (string_member(fields->Begin()[i], "field") == name) return fields->Begin() + i;
    return nullptr;
  }

  void write(const Json* schema, const Json& value) {
    constexpr rapidjson::SizeType most_keywords = 32;
    if (schema != nullptr && (!schema->IsObject() || schema->MemberCount() > most_keywords)) schema = nullptr;
    if (out_.size() > limits::value_bytes) fail(ValueProblem::limit, "its JSON is too large");
    if (schema != nullptr && write_named_type(*schema, value, out_)) return skip(value);
    if (value.IsObject()) {
      out_.begin_object();
      std::size_t index = 0;
      for (const auto& member : value.GetObject()) {
        out_.escaped_key(string_of(&member.name));
        write(field_of(schema, index++, string_of(&member.name)), member.value);
      }
      return out_.end_object();
    }
    if (value.IsArray()) {
      out_.begin_array();
      const auto part = [schema](const char* name) { return schema != nullptr ? member_of(*schema, name) : nullptr; };
      for (const Json& item : value.GetArray()) {
        if (part("keys") == nullptr || !item.IsArray() || item.Size() != 2) {
          write(part("items"), item);
          continue;
        }
        // A map whose keys are not strings is a list of pairs.
        out_.begin_array();
        write(part("keys"), item[0]);
        write(part("values"), item[1]);
        out_.end_array();
      }
      return out_.end_array();
    }
    if (value.IsString()) return (void)out_.string(string_of(&value));
    out_.raw(value.IsNumber() ? next_number() : value.IsNull() ? "null" : value.IsTrue() ? "true" : "false");
  }

  std::string_view rest_;
  JsonWriter& out_;
};

class ConnectJson final : public CompiledSchema {
 public:
  [[nodiscard]] std::string_view type() const noexcept override { return "JSON"; }

  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    JsonWriter compact;
    (void)copy_json(text(payload.bytes), payload.readable ? compact : out);
    outcome.has_readable = true;
    if (!payload.readable) return;
    if (!compact.ok()) throw_no_memory();
    JsonDocument document;
    if (parse_json(compact.view(), document).empty() && document.IsObject())
      PayloadWriter(compact.view(), out).write_envelope(document);
  }
};

}  // namespace

std::unique_ptr<CompiledSchema> make_connect_json() { return std::make_unique<ConnectJson>(); }

}  // namespace kparse::serde
