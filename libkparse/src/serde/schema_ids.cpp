// SPDX-License-Identifier: MIT
#include "serde/schema_ids.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "kparse/convert.h"
#include "kparse/wrappers.h"
#include "lint/schema_prefix.h"

namespace kparse::serde {
namespace {

std::optional<Framed> read_prefix(Bytes bytes) noexcept {
  SchemaPrefix prefix;
  if (read_schema_prefix(bytes, SchemaPrefix::Form::confluent, prefix))
    return Framed{{SchemaId::Form::number, static_cast<std::int32_t>(prefix.id)}, {prefix.payload, true}};
  if (read_schema_prefix(bytes, SchemaPrefix::Form::confluent_guid, prefix))
    return Framed{guid_at(prefix.uuid.data()), {prefix.payload, true}};
  return std::nullopt;
}

/// A time in milliseconds, or a MirrorMaker heartbeat, which is a version and the time of its record.
bool is_time(Bytes bytes, const Record& record) noexcept {
  if (bytes.size() == 8) return lint::is_time(bytes.data());
  if (bytes.size() != 10 || !lint::is_time(bytes.data() + 2)) return false;
  constexpr std::int64_t hour_ms = 3'600'000;
  const auto time = load_be<std::int64_t>(bytes.data() + 2);
  return record.timestamp > time - hour_ms && record.timestamp < time + hour_ms;
}

}  // namespace

SchemaId guid_at(const std::uint8_t* bytes) noexcept {
  SchemaId id{SchemaId::Form::guid};
  std::copy_n(bytes, id.guid.size(), id.guid.begin());
  return id;
}

SchemaId parse_guid(std::string_view text) {
  if (text.size() != dashed_uuid_size || text[8] != '-' || text[13] != '-' || text[18] != '-' || text[23] != '-')
    return {};
  std::string digits(text);
  std::erase(digits, '-');
  SchemaId id{SchemaId::Form::guid};
  return digits.size() == 2 * id.guid.size() && read_hex(digits, id.guid.data()) ? id : SchemaId();
}

SchemaId parse_number(std::string_view text) {
  SchemaId id{SchemaId::Form::number};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, id.number);
  return error == std::errc() && stop == end && id.number >= 0 ? id : SchemaId();
}

std::string percent_encoded(std::string_view text) {
  const bool only_dots = text.find_first_not_of('.') == std::string_view::npos;
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 128 && (std::isalnum(byte) != 0 || c == '-' || c == '_' || (c == '.' && !only_dots))) {
      encoded += c;
    } else {
      encoded += {'%', "0123456789ABCDEF"[byte >> 4], "0123456789ABCDEF"[byte & 15]};
    }
  }
  return encoded;
}

std::string percent_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    std::uint8_t byte = 0;
    const bool escape = text[i] == '%' && i + 2 < text.size() && read_hex(text.substr(i + 1, 2), &byte);
    decoded += escape ? static_cast<char>(byte) : text[i];
    i += escape ? 2 : 0;
  }
  return decoded;
}

std::optional<Framed> find_schema_id(const Record& record, RecordPart part) {
  const Bytes bytes = part == RecordPart::key ? record.key : record.value;
  const std::string_view name = part == RecordPart::key ? "__key_schema_id" : "__value_schema_id";
  Bytes in_header;
  HeaderReader headers(record);
  for (RecordHeader header; headers.next(header);)
    if (header.name == name) in_header = header.value;
  std::optional<Framed> framed = read_prefix(in_header.data() != nullptr ? in_header : bytes);
  if (in_header.data() != nullptr) {
    if (!framed) fail(ValueProblem::unknown_schema, "has a header " + std::string(name) + " that holds no schema id");
    framed->payload = {bytes, true, framed->payload.bytes};
  } else if (framed) {
    framed->likely = framed->id.number > 0 && framed->id.number < lint::schema_id_limit && !is_time(bytes, record);
  }
  return framed;
}

}  // namespace kparse::serde
