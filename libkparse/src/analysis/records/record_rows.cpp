// SPDX-License-Identifier: MIT
#include "analysis/records/record_rows.h"

#include <array>

#include "analysis/records/record_json.h"
#include "kparse/convert.h"

namespace kparse::analysis {

RecordRows::RecordRows(FieldVisitor& visitor, const std::vector<std::string>& captures, BytesAs bytes,
                       bool show_secrets, RecordExtras extras, Form form)
    : f_(visitor, captures), form_(form), bytes_(bytes), extras_(extras), internal_(show_secrets) {
  if (form != Form::typed) RecordRows::record({}, {}, {});
}

// Columns (Arrow tables): The columns are the JSON members of [`kparse records`](json-members.md#records),
// [`kparse frames`](json-members.md#frames-and-dump) and [`kparse lint`](json-members.md#finding-object) in snake_case.
// Strings are UTF-8, with U+FFFD in place of invalid bytes. `time` is in microseconds, and `time_ns` gives it exactly,
// as nanoseconds since 1970.
// Columns (kparse.records): `headers` has the record's headers in wire order. The integer key of a KIP-82 draft has its
// number as its `name`. `key_decoded`, `value_decoded`, `key_schema`, `value_schema` and `carrier` are JSON text.
void RecordRows::describe_typed_columns(FieldVisitor& visitor) {
  const std::vector<std::string> captures;
  constexpr std::array<std::uint8_t, 2> empty_header = {0, 0};
  Record record;
  record.header_count = 1;
  record.headers = empty_header;
  RecordRows(visitor, captures, BytesAs::text, false, {}, Form::typed).record({}, record, {});
}

void RecordRows::begin_field(const RecordsPlace& place) {
  place_.at = place.at;
  place_.conversation = place.conversation.number;
  place_.client = place.conversation.client;
  place_.server = place.conversation.server;
  place_.translated_client = place.conversation.translated_client;
  place_.translated_server = place.conversation.translated_server;
  place_.client_id = place.client_id;
  place_.client_id_null = place.client_id_null;
  place_.via = place.via_name();
  place_.stored = place.stored;
  place_.has_partition = place.has_partition();
  place_.unmatched = place.unmatched;
  place_.topic = place.topic;
  place_.topic_id = place.topic_id != nullptr ? uuid_text(place.topic_id) : std::string();
  place_.partition = place.partition;
  internal_.set_topic(place.topic);
}

std::string_view RecordRows::written() const {
  if (!scratch_.ok()) throw_no_memory();
  return scratch_.view();
}

void RecordRows::describe_place() {
  f_.capture("capture", place_.at);
  const bool captured = !place_.stored;
  f_.count("packet", place_.at.packet, captured);
  f_.time("time", place_.at.time_ns, captured || place_.at.time_ns >= 0);
  f_.count("conversation", place_.conversation, captured);
  f_.text("client", place_.client, captured);
  f_.text("server", place_.server, captured);
  f_.text("clientId", place_.client_id, !place_.client_id_null);
  f_.text("via", place_.via);
  f_.text_or_null("topic", place_.topic);
  f_.text_or_null("topicId", place_.topic_id);
  f_.integer("partition", place_.partition, place_.has_partition);
}

void RecordRows::describe_bytes(std::string_view name, Bytes bytes) {
  if (bytes.data() == nullptr) return f_.text_or_null(name, {});
  scratch_.clear();
  write_bytes(scratch_, bytes, bytes_);
  const std::string_view json = written();
  if (!json.starts_with('"')) return f_.text(name, json);
  f_.text(name, bytes_ == BytesAs::text ? text(bytes) : json.substr(1, json.size() - 2));
}

void RecordRows::describe_content(const Batch& batch, const Record& record) {
  const bool secret = internal_.decode(batch, record);
  if (bytes_ != BytesAs::nothing) {
    describe_bytes("key", record.key);
    secret ? f_.text("value", "(redacted)") : describe_bytes("value", record.value);
  }
  scratch_.clear();
  write_headers(scratch_, batch, record, bytes_, extras_.draft);
  f_.add("headers", FieldType::json, written());
  if (extras_.recognise) describe_carrier(batch, record);
}

void RecordRows::describe_typed_content(const Batch& batch, const Record& record) {
  const auto binary = [this](std::string_view name, Bytes bytes) {
    f_.add(name, FieldType::binary, text(bytes), bytes.data() != nullptr && bytes_ != BytesAs::nothing);
  };
  binary("key", record.key);
  if (internal_.decode(batch, record) && bytes_ != BytesAs::nothing) {
    f_.add("value", FieldType::binary, std::string_view("(redacted)"));
  } else {
    binary("value", record.value);
  }
  f_.nest("headers", Nesting::list, [&] {
    HeaderReader reader(record);
    for (RecordHeader header; reader.next(header);) {
      f_.object({}, [&] {
        f_.text("name", header.name);
        binary("value", header.value);
      });
    }
  });
  describe_carrier(batch, record);
  f_.text_or_null("draft", batch.draft && extras_.draft != nullptr ? extras_.draft->profile_name() : "");
  f_.text_or_null("translatedClient", place_.translated_client);
  f_.text_or_null("translatedServer", place_.translated_server);
}

void RecordRows::describe_carrier(const Batch& batch, const Record& record) {
  scratch_.clear();
  if (extras_.recognise && !batch.control && !internal_.internal()) write_carriers(scratch_, record, bytes_, extras_);
  f_.add("carrier", FieldType::json, written(), !written().empty() && written() != "null");
}

void RecordRows::describe_decoded(const Batch& batch, const Record& record, RecordPart part) {
  using Names = std::array<std::string_view, 4>;
  static constexpr Names of_key = {"keyDecoded", "keySchema", "keyError", "keyWarning"};
  static constexpr Names of_value = {"valueDecoded", "valueSchema", "valueError", "valueWarning"};
  const Names& names = part == RecordPart::key ? of_key : of_value;
  const std::string_view own = form_ != Form::flat ? internal_.decoded(part) : std::string_view();
  if (extras_.values == nullptr || !own.empty()) {
    f_.add(names[0], FieldType::json, own, !own.empty());
    f_.add(names[1], FieldType::json, {});
    f_.add(names[2], FieldType::text, {});
    f_.add(names[3], FieldType::text, {});
    return;
  }
  const DecodedValue value = decode_part(extras_.values, place_.topic, batch, record, part);
  f_.add(names[0], FieldType::json, value.json, value.decoded());
  scratch_.clear();
  write_schema(scratch_, value);
  f_.add(names[1], FieldType::json, written(), written() != "{}");
  f_.text(names[2], value.message, value.failed());
  f_.text(names[3], value.message, value.decoded() && !value.message.empty());
}

void RecordRows::record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) {
  const auto size_of = [](Bytes bytes) { return bytes.data() != nullptr ? std::ssize(bytes) : -1; };
  f_.object({}, [&] {
    describe_place();
    f_.integer("baseOffset", batch.base_offset);
    f_.integer("offset", offset.value_or(0), offset.has_value());
    f_.integer("timestamp", record.timestamp);
    f_.text("timestampType", name_of(batch.timestamp_type));
    f_.integer("magic", batch.magic);
    f_.text("codec", name_of(batch.codec));
    f_.integer("producerId", batch.producer_id);
    f_.integer("producerEpoch", batch.producer_epoch);
    f_.integer("sequence", record.sequence);
    f_.flag("transactional", batch.transactional);
    f_.text("control", batch.control ? control_type_name(record.control_type) : std::string_view(), batch.control);
    f_.integer("keySize", size_of(record.key));
    f_.integer("valueSize", size_of(record.value));
    form_ == Form::typed ? describe_typed_content(batch, record) : describe_content(batch, record);
    if (extras_.values != nullptr || form_ != Form::flat)
      for (const RecordPart part : {RecordPart::key, RecordPart::value}) describe_decoded(batch, record, part);
    // Last, so that the released columns keep their positions.
    f_.add("aborted", FieldType::boolean, true, aborted_);
    if (extras_.unverified || form_ == Form::typed) f_.add("unverified", FieldType::boolean, true, unverified_);
    f_.add("acquired", FieldType::boolean, acquired_.value_or(false), acquired_.has_value());
    if (extras_.unmatched || form_ == Form::typed) f_.add("unmatched", FieldType::boolean, true, place_.unmatched);
  });
}

}  // namespace kparse::analysis
