// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_text.h"

#include <algorithm>
#include <array>

#include "base/wire/text.h"
#include "decoded_values.h"
#include "kparse/carriers.h"
#include "payload_tree.h"
#include "preferences.h"
#include "protocol/dump/masked_decoder.h"
#include "protocol/dump/payload.h"
#include "protocol/schema/enums.h"
#include "typed_header_items.h"
#include "value_kind.h"

namespace kparse::dissector {
namespace {

constexpr std::size_t label_part_bytes = 40;
constexpr std::size_t label_header_bytes = 56;  // A whole traceparent, so that Find Packet sees it.

Bytes name_bytes(const RecordHeader& header) noexcept {
  return {reinterpret_cast<const std::uint8_t*>(header.name.data()), header.name.size()};
}

/// What stands for no bytes, or for a text that would look like no bytes. Empty for anything else.
std::string_view special_label(Bytes bytes) noexcept {
  if (!bytes.data()) return "null";
  if (bytes.empty()) return "(empty)";
  if (text(bytes) == "null") return "\"null\"";
  return text(bytes) == "(empty)" ? "\"(empty)\"" : "";
}

void put_short(TextLine& line, Bytes bytes, std::size_t limit, bool secret = false) {
  if (secret && !bytes.empty()) return line.put("(redacted)");
  if (const std::string_view special = special_label(bytes); !special.empty()) return line.put(special);
  if (is_text(bytes)) return line.put_escaped(text(bytes), limit);
  line.put(static_cast<std::int64_t>(bytes.size()));
  line.put(bytes.size() == 1 ? " byte" : " bytes");
}

void put_headers(TextLine& line, const Record& record) {
  const char* separator = " · ";
  TypedHeaders typed(record, &header_types());
  HeaderReader headers(record);
  for (RecordHeader header; !line.cut() && headers.next(header); separator = ", ") {
    line.put(separator);
    put_short(line, name_bytes(header), label_part_bytes);
    line.put("=");
    const TypedHeader read = typed.read(header);
    put_short(line, readable_value(header, read), label_header_bytes);
  }
}

/// Otherwise a record whose value wraps its headers would seem to have none.
void put_headers_in_value(TextLine& line, const Record& record) {
  const ValueFinding found = recognise_value(record.value, record.timestamp, record.key);
  constexpr std::array with_headers{Carrier::spring_embedded, Carrier::linkedin, Carrier::string_map};
  if (found.confidence == Confidence::weak || std::ranges::count(with_headers, found.carrier) == 0) return;
  line.put(" · headers in the value (");
  line.put(name_of(found.carrier));
  line.put(")");
}

/// Of {"message":"OffsetCommitValue",...}.
std::string_view message_name(std::string_view json) noexcept {
  constexpr std::string_view begin = R"({"message":")";
  if (!json.starts_with(begin)) return {};
  json.remove_prefix(begin.size());
  return json.substr(0, json.find('"'));
}

void write_json_bytes(JsonWriter& json, Bytes bytes, bool secret = false) {
  if (!bytes.data()) return json.null();
  if (secret || is_text(bytes)) {
    json.string(secret ? "(redacted)" : text(bytes));
    return;
  }
  json.begin_object();
  json.key("base64");
  json.base64(bytes);
  json.end_object();
}

void write_json_place(JsonWriter& json, const RecordSet& set, std::optional<std::int64_t> offset) {
  json.key("topic");
  if (set.name.empty())
    json.null();
  else
    json.string(set.name);
  if (set.id) {
    json.key("topicId");
    json.uuid(set.id);
  }
  json.key("partition");
  if (set.unmatched())
    json.null();
  else
    json.integer(set.partition);
  json.key("offset");
  if (offset)
    json.integer(*offset);
  else
    json.null();
}

}  // namespace

Decoded decode_record(const Batch& b, const Record& r, std::string_view topic, bool schemas) {
  Decoded d;
  if (schemas) {
    static MaskedDecoder& masked = *new MaskedDecoder;
    ValueDecoder* const decoder = masked.around(value_decoder(), preferences.show_secrets != 0);
    d.schema_key = decode_part(decoder, topic, b, r, RecordPart::key);
    d.schema_value = decode_part(decoder, topic, b, r, RecordPart::value);
  }
  if (!b.control && !is_internal_topic(topic)) return d;
  const PayloadWriter w = payload_writer();
  if (b.control) {
    Error error;
    if (w.dump.payload(w.json, "control-value", 0, r.control_type, r.value, error)) d.value = w.json.view();
    throw_if_no_memory(error);
    return d;
  }
  const InternalDecoded value = decode_internal_value(w.dump, w.json, topic, r.key, r.value);
  const std::size_t value_size = w.json.size();
  const InternalDecoded key = decode_internal_key(w.dump, w.json, topic, r.key);
  if (!w.json.ok()) throw_no_memory();
  const std::string_view all = w.json.view();
  if (value.done) d.value = all.substr(0, value_size);
  if (key.done) d.key = all.substr(value_size);
  if (d.key.starts_with(',')) d.key.remove_prefix(1);
  const bool show = preferences.show_secrets != 0;
  d.key_secret = key.secret && r.key.data() && !show;
  d.value_secret = value.secret && r.value.data() && !show;
  return d;
}

std::string_view text_or_hex(Bytes bytes, packet_info* pinfo) {
  if (is_text(bytes)) return text(bytes);
  auto* const digits = static_cast<char*>(wmem_alloc(pinfo->pool, 2 * bytes.size()));
  return {digits, write_hex(bytes, digits)};
}

std::string_view header_pair(const RecordHeader& header, packet_info* pinfo) {
  const std::string_view value = header.value.data() ? text_or_hex(header.value, pinfo) : "null";
  auto* const pair = static_cast<char*>(wmem_alloc(pinfo->pool, header.name.size() + 2 + value.size()));
  char* const colon = std::copy(header.name.begin(), header.name.end(), pair);
  return {pair, std::copy(value.begin(), value.end(), std::copy_n(": ", 2, colon))};
}

std::string_view content_label(Bytes bytes, std::size_t most_bytes, packet_info* pinfo) {
  if (const std::string_view special = special_label(bytes); !special.empty()) return special;
  if (is_text(bytes)) return text(bytes);
  constexpr std::string_view before = "0x", after = " (binary)";
  const Bytes shown = bytes.first(std::min(bytes.size(), most_bytes));
  auto* const label = static_cast<char*>(wmem_alloc(pinfo->pool, before.size() + 2 * shown.size() + after.size()));
  char* const digits = std::copy(before.begin(), before.end(), label);
  return {label, std::copy(after.begin(), after.end(), write_hex(shown, digits))};
}

void put_content(TextLine& line, Bytes bytes, packet_info* pinfo) {
  line.put_escaped(content_label(bytes, ITEM_LABEL_LENGTH, pinfo), ITEM_LABEL_LENGTH);
}

void put_record_summary(TextLine& line, const Batch& batch, const Record& record, const Decoded& d) {
  const auto put_part = [&line](const char* name, Bytes bytes, const DecodedValue& by_schema, std::string_view by_kafka,
                                bool secret) {
    line.put(name);
    if (!message_name(by_kafka).empty()) return line.put(message_name(by_kafka));
    put_short(line, by_schema.decoded() ? by_schema.bytes() : bytes, label_part_bytes, secret);
  };
  if (batch.control) {
    line.put(" · control ");
    return line.put(control_type_name(record.control_type));
  }
  if (record.key.data()) put_part(" · key ", record.key, d.schema_key, d.key, d.key_secret);
  if (!d.value_secret && d.value.empty()) put_headers_in_value(line, record);
  put_headers(line, record);
  put_part(" · value ", record.value, d.schema_value, d.value, d.value_secret);
}

std::string_view record_json(const RecordSet& set, const Batch& batch, const Record& record, const Decoded& decoded,
                             std::optional<std::int64_t> offset, const RecordFate& fate) {
  static JsonWriter& json = *new JsonWriter;
  json.clear();
  json.begin_object();
  write_json_place(json, set, offset);
  json.key("timestamp");
  json.integer(record.timestamp);
  if (batch.control) {
    json.key("control");
    json.string(control_type_name(record.control_type));
  }
  json.key("fate");
  json.string(name_of(fate.fate));
  if (fate.error != 0) {
    json.key("error");
    json.string(error_text(fate.error));
  }
  if (fate.follower) {
    json.key("follower");
    json.boolean(*fate.follower);
  }
  if (set.cut && is_cut(batch)) {
    json.key("unverified");
    json.boolean(true);
  }
  if (set.unmatched()) {
    json.key("unmatched");
    json.boolean(true);
  }
  json.key("key");
  write_json_bytes(json, record.key, decoded.key_secret);
  json.key("value");
  write_json_bytes(json, record.value, decoded.value_secret);
  json.key("headers");
  json.begin_array();
  HeaderReader headers(record);
  for (RecordHeader header; headers.next(header);) {
    json.begin_array();
    json.string(header.name);
    write_json_bytes(json, header.value);
    json.end_array();
  }
  json.end_array();
  for (const auto& [member, value] : {std::pair("keyDecoded", decoded.key), std::pair("valueDecoded", decoded.value)}) {
    if (value.empty()) continue;
    json.key(member);
    json.raw(value);
  }
  write_decoded_members(json, RecordPart::key, decoded.schema_key);
  write_decoded_members(json, RecordPart::value, decoded.schema_value);
  json.end_object();
  if (!json.ok()) throw_no_memory();
  return json.view();
}

}  // namespace kparse::dissector
