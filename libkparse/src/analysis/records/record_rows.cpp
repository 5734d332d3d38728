// SPDX-License-Identifier: MIT
#include "analysis/records/record_rows.h"

#include <array>

#include "analysis/records/record_json.h"

namespace kparse::analysis {

RecordRows::RecordRows(FieldVisitor& visitor, const std::vector<std::string>& captures, BytesAs bytes,
                       bool show_secrets, RecordExtras extras, Form form)
    : f_(visitor, captures), form_(form), bytes_(bytes), extras_(extras), internal_(show_secrets) {
  if (form != Form::typed) RecordRows::record({}, {}, {});
}

// Columns (Arrow tables): The columns are the JSON members of [`kparse records`](json-members.md#records),
// [`kparse frames`](json-members.md#frames-and-dump) and [`kparse lint`](json-members.md#finding-object) in snake_case.
// Strings are UTF-8, with U+FFFD in place of invalid bytes.
// Columns (kparse.records): `headers` has the record's headers in wire order. The integer key of a KIP-82 draft has its
// number as its `name`. The size of a null key or value is null.
// `key_decoded`, `value_decoded`, `key_schema`, `value_schema` and `carrier` are JSON text.
void RecordRows::describe_typed_columns(FieldVisitor& visitor) {
  const std::vector<std::string> captures;
  constexpr std::array<std::uint8_t, 2> empty_header = {0, 0};
  Record record;
  record.header_count = 1;
  record.headers = empty_header;
  RecordRows(visitor, captures, BytesAs::text, false, {}, Form::typed).record({}, record, {});
}

void RecordRows::begin_field(const RecordsPlace& place) {
  place_.set(place);
  internal_.set_topic(place.topic);
}

std::string_view RecordRows::written() const {
  if (!scratch_.ok()) throw_no_memory();
  return scratch_.view();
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
  f_.text_or_null("translatedClient", place_.get().conversation.translated_client);
  f_.text_or_null("translatedServer", place_.get().conversation.translated_server);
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
  const DecodedValue value = decode_part(extras_.values, place_.get().topic, batch, record, part);
  f_.add(names[0], FieldType::json, value.json, value.decoded());
  scratch_.clear();
  write_schema(scratch_, value);
  f_.add(names[1], FieldType::json, written(), written() != "{}");
  f_.text(names[2], value.message, value.failed());
  f_.text(names[3], value.message, value.decoded() && !value.message.empty());
}

void RecordRows::record(const Batch& batch, const Record& record, const RecordCopy& copy) {
  f_.object({}, [&] {
    place_.describe(f_);
    f_.integer("baseOffset", batch.base_offset);
    f_.integer("offset", copy.offset.value_or(0), copy.offset.has_value());
    f_.integer("timestamp", record.timestamp);
    f_.text("timestampType", name_of(batch.timestamp_type));
    f_.integer("magic", batch.magic);
    f_.text("codec", name_of(batch.codec));
    f_.integer("producerId", batch.producer_id);
    f_.integer("producerEpoch", batch.producer_epoch);
    f_.integer("sequence", record.sequence);
    f_.flag("transactional", batch.transactional);
    f_.text("control", batch.control ? control_type_name(record.control_type) : std::string_view(), batch.control);
    f_.integer("keySize", std::ssize(record.key), record.key.data() != nullptr);
    f_.integer("valueSize", std::ssize(record.value), record.value.data() != nullptr);
    form_ == Form::typed ? describe_typed_content(batch, record) : describe_content(batch, record);
    if (extras_.values != nullptr || form_ != Form::flat)
      for (const RecordPart part : {RecordPart::key, RecordPart::value}) describe_decoded(batch, record, part);
    // Last, so that the released columns keep their positions.
    place_.describe_fate(f_, copy.fate);
    if (extras_.unverified || form_ == Form::typed) f_.add("unverified", FieldType::boolean, true, copy.unverified);
    if (extras_.unmatched || form_ == Form::typed)
      f_.add("unmatched", FieldType::boolean, true, place_.get().unmatched);
  });
}

}  // namespace kparse::analysis
