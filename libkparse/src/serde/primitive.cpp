// SPDX-License-Identifier: MIT
// What Kafka's own serializers write: big-endian numbers, UUIDs and strings.
#include <algorithm>
#include <array>
#include <bit>
#include <cctype>

#include "kparse/convert.h"
#include "serde/avro_logical.h"
#include "serde/schema.h"
#include "serde/schema_ids.h"

namespace kparse::serde {
namespace {

template <class T>
T read_exactly(Bytes bytes) {
  if (bytes.size() != sizeof(T))
    fail(ValueProblem::mismatch, "its size is " + std::to_string(bytes.size()) + ", not " + std::to_string(sizeof(T)));
  return load_be<T>(bytes.data());
}

template <class T>
void write_integer(Bytes bytes, JsonWriter& out) {
  out.integer(read_exactly<T>(bytes));
}

template <class Real, class Bits>
void write_real(Bytes bytes, JsonWriter& out) {
  out.float64(std::bit_cast<Real>(read_exactly<Bits>(bytes)));
}

/// Kafka's UUIDSerializer writes the text; others write the 16 bytes.
void write_uuid(Bytes bytes, JsonWriter& out) {
  SchemaId id = parse_guid(text(bytes));
  if (bytes.size() == id.guid.size()) id = guid_at(bytes.data());
  if (id.form != SchemaId::Form::guid) fail(ValueProblem::mismatch, "it is neither 16 bytes nor a UUID in text");
  (void)out.string(id.text());
}

void write_utf8(Bytes bytes, JsonWriter& out) {
  if (!out.string(text(bytes))) fail(ValueProblem::mismatch, "it is not UTF-8");
}

void write_document(Bytes bytes, JsonWriter& out) { (void)copy_json(text(bytes), out); }

struct PrimitiveFormat {
  std::string_view type, java_name;
  void (*write)(Bytes, JsonWriter&);
};

constexpr std::array<PrimitiveFormat, 8> primitive_formats = {{{"INT16", "SHORT", write_integer<std::int16_t>},
                                                               {"INT32", "INT", write_integer<std::int32_t>},
                                                               {"INT64", "LONG", write_integer<std::int64_t>},
                                                               {"FLOAT", "FLOAT", write_real<float, std::uint32_t>},
                                                               {"DOUBLE", "DOUBLE", write_real<double, std::uint64_t>},
                                                               {"UUID", "UUID", write_uuid},
                                                               {"STRING", "STRING", write_utf8},
                                                               {"JSON", "JSON", write_document}}};

class Primitive final : public CompiledSchema {
 public:
  explicit Primitive(const PrimitiveFormat& format) : format_(format) {}
  [[nodiscard]] std::string_view type() const noexcept override { return format_.type; }
  void decode(const Payload& payload, JsonWriter& out, Outcome& outcome) override {
    outcome.has_readable = format_.type == "FLOAT";
    if (payload.readable)
      return write_short_float(out, std::bit_cast<float>(read_exactly<std::uint32_t>(payload.bytes)));
    format_.write(payload.bytes, out);
  }

 private:
  const PrimitiveFormat& format_;
};

}  // namespace

std::unique_ptr<CompiledSchema> make_primitive(std::string_view name) {
  std::string upper(name);
  std::ranges::transform(upper, upper.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  for (const PrimitiveFormat& format : primitive_formats)
    if (upper == format.type || upper == format.java_name) return std::make_unique<Primitive>(format);
  if (upper == "PROTOBUF") return make_raw_protobuf();
  return nullptr;
}

}  // namespace kparse::serde
