// SPDX-License-Identifier: MIT
#include "kparse/value_decoder.h"

#include "kparse/convert.h"
#include "kparse/json.h"
#include "protocol/dump/payload.h"

namespace kparse {

std::string SchemaId::text() const {
  if (form != Form::guid) return form == Form::number ? std::to_string(number) : std::string();
  std::string dashed(dashed_uuid_size, '\0');
  (void)write_dashed_uuid(guid.data(), dashed.data());
  return dashed;
}

DecodedValue decode_part(ValueDecoder* decoder, std::string_view topic, const Batch& batch, const Record& record,
                         RecordPart part) {
  if (decoder == nullptr || batch.control || is_internal_topic(topic)) return {};
  return decoder->decode(topic, record, part);
}

void write_schema(JsonWriter& out, const DecodedValue& value) {
  out.begin_object();
  if (!value.type.empty()) {
    out.key("type");
    (void)out.string(value.type);
  }
  if (value.id.form == SchemaId::Form::number) {
    out.key("id");
    out.integer(value.id.number);
  } else if (value.id.form == SchemaId::Form::guid) {
    out.key("guid");
    (void)out.string(value.id.text());
  }
  if (!value.name.empty()) {
    out.key(value.type == "PROTOBUF" ? "message" : "name");
    (void)out.string(value.name);
  }
  if (!value.framing.empty()) {
    out.key("framing");
    (void)out.string(value.framing);
  }
  out.end_object();
}

// JSON (records): These members describe a decoded key or value.
// - `keyDecoded` and `valueDecoded` are the content of control records, of Kafka's internal topics, and of records
//   [decoded with a schema](../record-values.md).
// - `keyReadable` and `valueReadable` are the readable form, if it differs from the decoded form.
// - `keySchema` and `valueSchema` have the schema's `id` or `guid`, and its `type`: `"AVRO"`, `"PROTOBUF"`, `"JSON"`,
//   or a primitive such as `"INT64"`.
// - `keyError` and `valueError` say why decoding with a schema failed, and `keyWarning` and `valueWarning` say why it
//   is doubtful.
void write_decoded_members(JsonWriter& out, RecordPart part, const DecodedValue& value) {
  if (value.decoded()) {
    out.key(name_of(part), "Decoded");
    out.raw(value.json);
  }
  if (!value.readable.empty()) {
    out.key(name_of(part), "Readable");
    out.raw(value.readable);
  }
  if (!value.type.empty() || value.id.form != SchemaId::Form::none || !value.framing.empty()) {
    out.key(name_of(part), "Schema");
    write_schema(out, value);
  }
  if (value.problem != ValueProblem::none) {
    out.key(name_of(part), value.decoded() ? "Warning" : "Error");
    (void)out.string(value.message);
  }
}

}  // namespace kparse
