// SPDX-License-Identifier: MIT
// Sources: Confluent's wire format and SchemaId; Apicurio's IdHandlers and SerdeHeaders; AWS Glue's
// SerializationDataEncoder; the Avro 1.12 specification; Connect's JsonConverter; Kroxylicious's RecordEncryptor.
#include "serde/framings.h"

#include <array>

#include "base/wire/schema_id.h"
#include "kparse/wrappers.h"
#include "serde/avro_container.h"
#include "serde/inflate.h"
#include "serde/schema_ids.h"

namespace kparse::serde {
namespace {

struct Wrapped {
  const Record& record;
  RecordPart part;
  Bytes bytes;
  FramingBuffer& buffer;

  /// The value of the last header that is called `before`, "key" or "value", and `after`. Null if there is none.
  [[nodiscard]] Bytes header(std::string_view before, std::string_view after) const noexcept {
    const std::string_view middle = name_of(part);
    Bytes found;
    HeaderReader headers(record);
    for (RecordHeader h; headers.next(h);) {
      if (h.name.size() == before.size() + middle.size() + after.size() && h.name.starts_with(before) &&
          h.name.substr(before.size()).starts_with(middle) && h.name.ends_with(after))
        found = h.value;
    }
    return found;
  }
};

std::optional<Framed> confluent_id(Bytes bytes) noexcept {
  SchemaPrefix prefix;
  if (read_schema_prefix(bytes, SchemaPrefix::Form::confluent, prefix))
    return Framed{{SchemaId::Form::number, static_cast<std::int32_t>(prefix.id)}, {prefix.payload, true}};
  if (read_schema_prefix(bytes, SchemaPrefix::Form::confluent_guid, prefix))
    return Framed{guid_at(prefix.uuid.data()), {prefix.payload, true}};
  return std::nullopt;
}

std::optional<Framed> read_confluent_prefix(const Wrapped& in) {
  std::optional<Framed> framed = confluent_id(in.bytes);
  if (framed) framed->likely = judge_schema_id(in.bytes, in.record.timestamp) >= SchemaIdIs::possible;
  return framed;
}

std::optional<Framed> read_confluent_header(const Wrapped& in) {
  const Bytes header = in.header("__", "_schema_id");
  if (header.data() == nullptr) return std::nullopt;
  std::optional<Framed> framed = confluent_id(header);
  if (!framed)
    fail(ValueProblem::unknown_schema,
         "has a header __" + std::string(name_of(in.part)) + "_schema_id that holds no schema id");
  framed->payload = {in.bytes, true, framed->payload.bytes};
  return framed;
}

/// Apicurio's ids have 64 bits, but count from 1.
SchemaId long_id(Bytes bytes) noexcept {
  const std::int64_t number = bytes.size() == 8 ? load_be<std::int64_t>(bytes.data()) : 0;
  return number > 0 && number <= INT32_MAX ? SchemaId{SchemaId::Form::number, static_cast<std::int32_t>(number)}
                                           : SchemaId();
}

std::optional<Framed> read_apicurio_prefix(const Wrapped& in) {
  if (in.bytes.size() < 9 || in.bytes[0] != 0) return std::nullopt;
  const SchemaId id = long_id(in.bytes.subspan(1, 8));
  if (id.form == SchemaId::Form::none) return std::nullopt;
  return Framed{.id = id,
                .payload = {.bytes = in.bytes.subspan(9), .has_id = true, .writer = Payload::Writer::apicurio},
                .likely = false,
                .must_fit = true,
                .lookup = Framed::Lookup::global_id};
}

/// A Java class, which has the name of its message unless it is the generic one.
std::string_view apicurio_message(const Wrapped& in) noexcept {
  std::string_view name = text(in.header("apicurio.", ".msgType"));
  if (name != "com.google.protobuf.DynamicMessage") return name;
  // The key's header and the value's have one name, and come in this order.
  HeaderReader headers(in.record);
  for (RecordHeader header; headers.next(header);) {
    if (header.name != "apicurio.protobuf.type") continue;
    name = text(header.value);
    if (in.part == RecordPart::key) break;
  }
  return name;
}

std::optional<Framed> read_apicurio_header(const Wrapped& in) {
  const Bytes global = in.header("apicurio.", ".globalId"), content = in.header("apicurio.", ".contentId");
  if (global.data() == nullptr && content.data() == nullptr) return std::nullopt;
  const SchemaId id = long_id(global.data() != nullptr ? global : content);
  if (id.form == SchemaId::Form::none)
    fail(ValueProblem::unknown_schema, "has an Apicurio header that holds no schema id");
  return Framed{.id = id,
                .payload = {in.bytes, true, Bytes(), Payload::Writer::apicurio, apicurio_message(in)},
                .avro_as_json = text(in.header("apicurio.", ".encoding")) == "JSON",
                .lookup = global.data() != nullptr ? Framed::Lookup::global_id : Framed::Lookup::registry_id};
}

std::optional<Framed> read_glue(const Wrapped& in) {
  constexpr std::uint8_t zlib = 5;
  SchemaPrefix prefix;
  if (!read_schema_prefix(in.bytes, SchemaPrefix::Form::glue, prefix) ||
      (prefix.compression != 0 && prefix.compression != zlib))
    return std::nullopt;
  const bool random_uuid = prefix.uuid[6] >> 4 == 4 && prefix.uuid[8] >> 6 == 2;
  if (prefix.compression == zlib) {
    std::string& plain = in.buffer.payload;
    plain.clear();
    if (!inflate_zlib(prefix.payload, limits::value_bytes, plain)) {
      if (!random_uuid) return std::nullopt;
      fail(ValueProblem::unknown_framing, "has the prefix of AWS Glue, but its zlib data is broken or too large");
    }
    prefix.payload = {reinterpret_cast<const std::uint8_t*>(plain.data()), plain.size()};
  }
  return Framed{.id = guid_at(prefix.uuid.data()),
                .payload = {.bytes = prefix.payload, .has_id = true, .writer = Payload::Writer::glue},
                .likely = random_uuid,
                .lookup = Framed::Lookup::file_id};
}

std::optional<Framed> read_single_object(const Wrapped& in) {
  if (in.bytes.size() < 10 || in.bytes[0] != 0xc3 || in.bytes[1] != 1) return std::nullopt;
  return Framed{.payload = {in.bytes.subspan(10)},
                .lookup = Framed::Lookup::fingerprint,
                .fingerprint = __builtin_bswap64(load_be<std::uint64_t>(in.bytes.data() + 2))};
}

std::optional<Framed> read_container(const Wrapped& in) {
  if (!text(in.bytes).starts_with("Obj\1")) return std::nullopt;
  std::string& data = in.buffer.payload;
  const AvroContainer container = read_avro_container(in.bytes, data, in.buffer.scratch);
  Framed framed{.payload = {{reinterpret_cast<const std::uint8_t*>(data.data()), data.size()}},
                .lookup = Framed::Lookup::embedded,
                .avro_schema = container.schema};
  if (container.records != 1) framed.payload.records = container.records;
  return framed;
}

std::optional<Framed> read_connect_json(const Wrapped& in) {
  const std::string_view json = text(in.bytes);
  if (!json.starts_with(R"({"schema":{"type":)") || json.find(R"(},"payload":)") == std::string_view::npos)
    return std::nullopt;
  return Framed{.payload = {in.bytes}, .must_fit = true, .lookup = Framed::Lookup::connect_json};
}

std::optional<Framed> read_kroxylicious(const Wrapped& in) {
  if (in.part == RecordPart::value) fail(ValueProblem::encrypted, "is encrypted by the proxy Kroxylicious");
  return std::nullopt;
}

struct Framing {
  std::string_view name;
  std::optional<Framed> (*read)(const Wrapped&);
  std::string_view header = {};  ///< How the names of its headers begin. Empty if it has a prefix instead.
};

/// The first one that is found counts.
constexpr std::array framings = {
    Framing{"", read_kroxylicious, "kroxylicious.io/encryption"},
    Framing{"", read_confluent_header, "__"},
    Framing{"apicurio", read_apicurio_header, "apicurio."},
    Framing{"apicurio", read_apicurio_prefix},
    Framing{"", read_confluent_prefix},
    Framing{"glue", read_glue},
    Framing{"avro-single-object", read_single_object},
    Framing{"avro-container", read_container},
    Framing{"connect-json", read_connect_json},
};

template <class Wanted>
std::optional<Framed> first_framing(const Wrapped& in, const Wanted& wanted) {
  for (std::size_t i = 0; i < framings.size(); ++i) {
    std::optional<Framed> framed = wanted(i) ? framings[i].read(in) : std::nullopt;
    if (!framed) continue;
    framed->framing = framings[i].name;
    return framed;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Framed> find_header_framing(const Record& record, RecordPart part, Bytes bytes, FramingBuffer& buffer) {
  std::array<bool, framings.size()> present{};
  HeaderReader headers(record);
  for (RecordHeader header; headers.next(header);) {
    for (std::size_t i = 0; i < framings.size(); ++i)
      present[i] = present[i] || (!framings[i].header.empty() && header.name.starts_with(framings[i].header));
  }
  return first_framing({record, part, bytes, buffer}, [&](std::size_t i) { return present[i]; });
}

std::optional<Framed> find_prefix_framing(const Record& record, RecordPart part, Bytes bytes, FramingBuffer& buffer) {
  return first_framing({record, part, bytes, buffer}, [](std::size_t i) { return framings[i].header.empty(); });
}

}  // namespace kparse::serde
