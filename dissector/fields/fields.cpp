// SPDX-License-Identifier: GPL-2.0-or-later
#include "fields.h"

#include "compat.h"
#include "short_names.h"
#include "value_strings.h"

namespace kparse::dissector {

Fields fields;
Subtrees subtrees;

namespace {

const value_string codecs[] = {{0, "none"}, {1, "gzip"}, {2, "snappy"}, {3, "lz4"}, {4, "zstd"}, {0, nullptr}};
// Kafka's own numbers. Magic 0 has no timestamps.
const value_string timestamp_types[] = {
    {static_cast<guint32>(-1), "NoTimestampType"}, {0, "CreateTime"}, {1, "LogAppendTime"}, {0, nullptr}};

/// What Wireshark fills in itself stays away from the tables below.
hf_register_info row(int& number, const char* abbreviation, const char* name, ftenum type, int display,
                     const void* strings, const char* help) {
  return {&number, {name, abbreviation, type, display, strings, 0, help, HFILL}};
}
hf_register_info number(int& n, const char* abbreviation, const char* name, ftenum type, const char* help) {
  return row(n, abbreviation, name, type, BASE_DEC, nullptr, help);
}
hf_register_info hex(int& n, const char* abbreviation, const char* name, ftenum type, const char* help) {
  return row(n, abbreviation, name, type, BASE_HEX, nullptr, help);
}
hf_register_info named(int& n, const char* abbreviation, const char* name, ftenum type, ValueNames v,
                       const char* help) {
  return row(n, abbreviation, name, type, BASE_DEC | v.display, v.strings, help);
}
hf_register_info text(int& n, const char* abbreviation, const char* name, const char* help) {
  return row(n, abbreviation, name, FT_STRING, BASE_NONE, nullptr, help);
}
hf_register_info bytes(int& n, const char* abbreviation, const char* name, const char* help) {
  return row(n, abbreviation, name, FT_BYTES, BASE_NONE, nullptr, help);
}
/// Shown as text where it is some.
hf_register_info content(int& n, const char* abbreviation, const char* name, const char* help) {
  return row(n, abbreviation, name, FT_BYTES, BASE_NONE | BASE_SHOW_UTF_8_PRINTABLE, nullptr, help);
}
hf_register_info flag(int& n, const char* abbreviation, const char* name, const char* help) {
  return row(n, abbreviation, name, FT_BOOLEAN, BASE_NONE, nullptr, help);
}
hf_register_info branch(int& n, const char* abbreviation, const char* name, const char* help) {
  return row(n, abbreviation, name, FT_NONE, BASE_NONE, nullptr, help);
}
hf_register_info frame(int& n, const char* abbreviation, const char* name, ft_framenum_type_t kind, const char* help) {
  return row(n, abbreviation, name, FT_FRAMENUM, BASE_NONE, FRAMENUM_TYPE(kind), help);
}

void register_frame_fields(int proto) {
  Fields& f = fields;
  static hf_register_info rows[] = {
      number(f.length, "kparse.length", "Length", FT_INT32, "Bytes of the message after this field"),
      named(f.api_key, "kparse.api_key", "API Key", FT_INT16, api_names(),
            "The API's number. A response has that of its request"),
      text(f.api, "kparse.api", "API", "Name of the API key: Produce, Fetch, ..."),
      number(f.version, "kparse.version", "API Version", FT_INT16,
             "Version of the API; of a response: the one its request asked for"),
      number(f.correlation_id, "kparse.correlation_id", "Correlation ID", FT_INT32,
             "Number that a response has in common with its request"),
      text(f.client_id, "kparse.client_id", "Client ID", 
           "Name that the client gives itself (client.id). A response has that of its request"),
      text(f.group, "kparse.group", "Group", "Name of a group, in any message; of a response: also by its request"),
      number(f.count, "kparse.count", "Count", FT_INT32, "Elements in an array. A compact array has this plus 1 on the wire"),
      number(f.field_length, "kparse.field_length", "Length", FT_UINT32, "Bytes in a records or bytes field"),
      flag(f.present, "kparse.present", "Present", "The struct that follows is not null"),
      number(f.tag_count, "kparse.tag_count", "Tagged Fields", FT_UINT32, "Number of tagged fields that follow"),
      number(f.tag_number, "kparse.tag_number", "Tag", FT_UINT32, "Number of the tagged field that follows"),
      number(f.tag_size, "kparse.tag_size", "Tag Size", FT_UINT32, "Bytes of the tagged field that follows"),
      number(f.header_tag, "kparse.header.tag", "Header Tagged Field", FT_UINT32,
             "Number of a tagged field in a request's or response's header"),
      number(f.offset, "kparse.stream_offset", "Stream Offset", FT_UINT64,
             "Where the message begins in its direction of the connection, in bytes"),
      flag(f.request, "kparse.request", "Request", "The message is a request"),
      flag(f.response, "kparse.response", "Response", "The message is a response"),
      frame(f.request_in, "kparse.request_in", "Request In", FT_FRAMENUM_REQUEST,
            "Packet in which the request of this response ends"),
      frame(f.response_in, "kparse.response_in", "Response In", FT_FRAMENUM_RESPONSE,
            "Packet in which the response to this request ends"),
      row(f.response_time, "kparse.response_time", "Response Time", FT_RELATIVE_TIME, BASE_NONE, nullptr,
          "From the end of the request to the end of its response"),
      text(f.no_response, "kparse.no_response", "No Response", "Why the request has no response"),
      number(f.lost, "kparse.lost", "Bytes Lost", FT_UINT64, "Bytes of the stream that the capture lacks"),
      number(f.skipped, "kparse.skipped", "Bytes Skipped", FT_UINT64, "Bytes passed over to find the next message"),
      frame(f.piece, "kparse.segment", "Part of Message In", FT_FRAMENUM_NONE,
            "Packet that carries part of this message"),
      bytes(f.segment_data, "kparse.segment_data", "Message Data", "Bytes of a message that ends in a later packet"),
      frame(f.reassembled_in, "kparse.reassembled_in", "Reassembled In", FT_FRAMENUM_NONE,
            "Packet in which the message ends, and where it is shown"),
      bytes(f.sasl_token, "kparse.sasl_token", "SASL Token",
            "Token of a SASL exchange that is not inside a Kafka request"),
      text(f.rule, "kparse.rule", "Rule", "What an expert item is about, as kparse names it"),
      named(f.error_code, "kparse.error_code", "Error Code", FT_INT16, error_names(),
            "Any error code of a response but 0"),
      text(f.error_name, "kparse.error", "Error", "Name of an error code: NOT_LEADER_OR_FOLLOWER, ..."),
      text(f.partition_error, "kparse.partition_error", "Partition Error",
           "An error with its partition or topic, as in \"payments-7: NOT_LEADER_OR_FOLLOWER\""),
      text(f.topic, "kparse.topic", "Topic", "Name of a topic, also where the wire has only its id"),
      text(f.topic_id, "kparse.topic_id", "Topic ID", "Id of a topic, in any message"),
      number(f.partition, "kparse.partition", "Partition", FT_INT32, "Number of a partition, in any message"),
      number(f.tag, "kparse.tag", "Unknown Tagged Field", FT_UINT32,
             "Number of a tagged field that Kafka's schema lacks"),
      bytes(f.tag_data, "kparse.tag_data", "Value", "Bytes of a tagged field that Kafka's schema lacks"),
      bytes(f.undecoded, "kparse.undecoded", "Not Decoded",
            "Bytes that could not be read, or that no field is left for"),
      row(f.time, "kparse.time", "Time", FT_ABSOLUTE_TIME, ABSOLUTE_TIME_UTC, nullptr,
          "The time that an integer field means"),
      branch(f.element, "kparse.element", "Element", "A struct in an array"),
      branch(f.array, "kparse.array", "Array", "An array of numbers, strings or ids"),
      branch(f.segments, "kparse.segments", "Segments", "The packets that carry this message"),
      branch(f.unmatched_records, "kparse.unmatched_records", "Records Without Their Request",
             "The batches of a response whose request is missing. Their topic and partition are unknown"),
      text(f.payload, "kparse.payload", "Payload", "Kind of what a bytes field holds: consumer-subscription, ..."),
      text(f.payload_value, "kparse.payload.value", "Value", "\"name: value\" in a decoded payload"),
  };
  proto_register_field_array(proto, rows, array_length(rows));
}

void register_batch_fields(int proto) {
  Fields::Batch& b = fields.batch;
  static hf_register_info rows[] = {
      branch(b.row, "kparse.batch", "Batch", "A record batch, or an outer message of magic 0 or 1"),
      number(b.base_offset, "kparse.batch.baseOffset", "Base Offset", FT_INT64,
             "Offset of the first record; of a compressed message (magic 0, 1): of its last one"),
      number(b.batch_length, "kparse.batch.batchLength", "Batch Length", FT_INT32,
             "Bytes of the batch after this field"),
      number(b.partition_leader_epoch, "kparse.batch.partitionLeaderEpoch", "Partition Leader Epoch", FT_INT32,
             "Epoch of the leader that appended the batch"),
      number(b.magic, "kparse.batch.magic", "Magic", FT_INT8, "Record format: 0, 1 or 2"),
      hex(b.crc, "kparse.batch.crc", "CRC", FT_UINT32, "CRC-32C of what follows it (magic 0 and 1: CRC-32)"),
      row(b.crc_status, "kparse.batch.crc.status", "CRC Status", FT_UINT8, BASE_NONE, VALS(proto_checksum_vals),
          "Is the CRC right?"),
      hex(b.attributes, "kparse.batch.attributes", "Attributes", FT_UINT16, "Codec and flags"),
      row(b.codec, "kparse.batch.codec", "Codec", FT_UINT8, BASE_DEC, VALS(codecs), "How the records are compressed"),
      row(b.timestamp_type, "kparse.batch.timestampType", "Timestamp Type", FT_INT8, BASE_DEC, VALS(timestamp_types),
          "Who set the records' timestamps: the producer or the broker"),
      flag(b.transactional, "kparse.batch.transactional", "Transactional", "The batch is part of a transaction"),
      flag(b.control, "kparse.batch.control", "Control", "The batch holds control records, no data"),
      flag(b.has_delete_horizon, "kparse.batch.hasDeleteHorizon", "Has Delete Horizon",
           "baseTimestamp is the delete horizon"),
      number(b.last_offset_delta, "kparse.batch.lastOffsetDelta", "Last Offset Delta", FT_INT32,
             "Offset of the last record, from baseOffset on"),
      number(b.base_timestamp, "kparse.batch.baseTimestamp", "Base Timestamp", FT_INT64,
             "What the records' timestamps count from, ms since 1970"),
      number(b.max_timestamp, "kparse.batch.maxTimestamp", "Max Timestamp", FT_INT64,
             "Largest timestamp, or the time of the append; ms since 1970"),
      number(b.delete_horizon, "kparse.batch.deleteHorizon", "Delete Horizon", FT_INT64,
             "When compaction may remove the batch's tombstones, ms since 1970"),
      number(b.producer_id, "kparse.batch.producerId", "Producer ID", FT_INT64, "-1: not idempotent"),
      number(b.producer_epoch, "kparse.batch.producerEpoch", "Producer Epoch", FT_INT16, "Epoch of the producer"),
      number(b.base_sequence, "kparse.batch.baseSequence", "Base Sequence", FT_INT32,
             "Sequence number of the first record"),
      number(b.count, "kparse.batch.count", "Record Count", FT_INT32, "Records in the batch"),
      number(b.compressed, "kparse.batch.compressedSize", "Compressed Size", FT_UINT32,
             "Bytes of the records on the wire"),
      number(b.uncompressed, "kparse.batch.uncompressedSize", "Uncompressed Size", FT_UINT64,
             "Bytes of the records once uncompressed"),
      text(b.draft, "kparse.batch.draft", "Draft Profile", "Profile of KIP-82's drafts by which the message is read"),
      text(b.draft_integers, "kparse.batch.draftIntegers", "Draft Integers",
           "How the draft message writes the integers of its headers: int32, messagepack, tfile"),
      hex(b.unused_attributes, "kparse.batch.unusedAttributes", "Unused", FT_UINT16, "Attribute bits without a meaning"),
      number(b.key_length, "kparse.batch.keyLength", "Key Length", FT_INT32, "Of a compressed message; -1: null"),
      bytes(b.key, "kparse.batch.key", "Key", "Key of a compressed message"),
      number(b.value_length, "kparse.batch.valueLength", "Value Length", FT_INT32, "Bytes of a compressed message's value"),
      number(b.partial, "kparse.batch.partial", "Partial Batch", FT_UINT32,
             "Bytes at the end that are no whole batch: normal in a Fetch response"),
      number(b.partial_need, "kparse.batch.partial.need", "Size of Whole Batch", FT_UINT64,
             "How long the batch would be that is cut off here"),
  };
  proto_register_field_array(proto, rows, array_length(rows));
}

void register_record_fields(int proto) {
  Fields::Record& r = fields.record;
  static hf_register_info rows[] = {
      branch(r.row, "kparse.record", "Record", "One record"),
      text(r.json, "kparse.record.json", "Record as JSON", "Topic, partition, offset, timestamp, key, value and headers"),
      text(r.header_null, "kparse.record.header.null", "Null Header", "Name of a header whose value is null"),
      text(r.header_value_text, "kparse.record.header.value.text", "Value Text", "Value of a header, if it is text"),
      number(r.assigned_offset, "kparse.record.assignedOffset", "Assigned Offset", FT_INT64,
             "Offset that the broker gave a produced record"),
      frame(r.produced_in, "kparse.record.producedIn", "Produced In", FT_FRAMENUM_NONE, "Packet that produced this record"),
      frame(r.fetched_in, "kparse.record.fetchedIn", "Fetched In", FT_FRAMENUM_NONE, "Packet that fetched this record"),
      row(r.delay, "kparse.record.delay", "Produce-to-Fetch Delay", FT_RELATIVE_TIME, BASE_NONE, nullptr,
          "From the end of the Produce request to the end of the Fetch response"),
      number(r.offset, "kparse.record.offset", "Offset", FT_INT64, "Offset in the partition"),
      number(r.timestamp, "kparse.record.timestamp", "Timestamp", FT_INT64,
             "ms since 1970, as the batch's timestampType says"),
      text(r.fate, "kparse.record.fate", "Fate",
           "What became of this copy: stored, delivered, refused, repeated, aborted, skipped, damaged or unknown"),
      flag(r.follower, "kparse.record.follower", "Fetched by a Follower", "False if a consumer fetched this copy"),
      number(r.sequence, "kparse.record.sequence", "Sequence", FT_INT32, "Sequence number of an idempotent producer"),
      hex(r.attributes, "kparse.record.attributes", "Attributes", FT_UINT8, "Unused in magic 2"),
      number(r.size, "kparse.record.size", "Length", FT_INT32, "Bytes of the record after this field"),
      content(r.key, "kparse.record.key", "Key", "Key of a record"),
      content(r.value, "kparse.record.value", "Value", "Value of a record"),
      text(r.key_text, "kparse.record.key.text", "Key Text", "Key of a record, if it is text"),
      text(r.value_text, "kparse.record.value.text", "Value Text", "Value of a record, if it is text"),
      text(r.header, "kparse.record.header", "Header", "A record's header as \"name: value\""),
      text(r.header_name, "kparse.record.header.name", "Key", "Name of a record's header"),
      content(r.header_value, "kparse.record.header.value", "Value", "Value of a record's header"),
      number(r.header_key, "kparse.record.header.key", "Key", FT_INT32, "Integer key of a KIP-82 draft's header"),
      text(r.header_registered, "kparse.record.header.registered", "Registered Name",
           "Name of a KIP-82 draft's header key"),
      text(r.control, "kparse.record.control", "Control",
           "What a control record says: COMMIT, ABORT, LeaderChange, ..."),
      number(r.timestamp_delta, "kparse.record.timestampDelta", "Timestamp Delta", FT_INT64, "ms from the batch's base timestamp"),
      number(r.offset_delta, "kparse.record.offsetDelta", "Offset Delta", FT_INT64, "From the batch's first offset"),
      number(r.key_length, "kparse.record.keyLength", "Key Length", FT_INT32, "Bytes of the key; -1: null"),
      number(r.value_length, "kparse.record.valueLength", "Value Length", FT_INT32, "Bytes of the value; -1: null"),
      number(r.header_count, "kparse.record.headerCount", "Header Count", FT_INT32, "Number of the record's headers"),
      number(r.header_key_length, "kparse.record.header.keyLength", "Key Length", FT_INT32, "Bytes of a header's key"),
      number(r.header_value_length, "kparse.record.header.valueLength", "Value Length", FT_INT32, "Bytes of a header's value; -1: null"),
      number(r.magic, "kparse.record.magic", "Magic", FT_INT8, "Format of a message inside a compressed one"),
      row(r.codec, "kparse.record.codec", "Codec", FT_UINT8, BASE_DEC, VALS(codecs), "Of a message inside a compressed one"),
      row(r.timestamp_type, "kparse.record.timestampType", "Timestamp Type", FT_INT8, BASE_DEC, VALS(timestamp_types), "Of a message inside a compressed one"),
      hex(r.unused_attributes, "kparse.record.unusedAttributes", "Unused", FT_UINT8, "Attribute bits without a meaning"),
      flag(r.headers_present, "kparse.record.headersPresent", "Headers Present", "Attribute bit 4 of a KIP-82 draft"),
      flag(r.no_key, "kparse.record.noKey", "No Key", "Attribute bit 5 of the compact KIP-82 draft"),
      number(r.headers_length, "kparse.record.headersLength", "Headers Length", FT_INT32, "Bytes of a KIP-82 draft's headers, with their count"),
      text(r.header_range, "kparse.record.header.range", "Range", "What KIP-82 reserves this range of header keys for"),
      content(r.header_map, "kparse.record.headerMap", "Header Map", "The serialised map of the first KIP-82 drafts"),
      hex(r.crc, "kparse.record.crc", "CRC", FT_UINT32, "CRC-32 of a message inside a compressed one"),
      text(r.short_key, "kparse.key", "Key", "A record's key that is not null: decoded, as text or in hexadecimal"),
      text(r.short_value, "kparse.value", "Value", "A record's value that is not null: decoded, as text or in hexadecimal"),
      text(r.short_header, "kparse.header", "Header", "A record's header as \"name: value\", decoded if it has a type"),
  };
  proto_register_field_array(proto, rows, array_length(rows));
}

void register_list_fields(int proto) {
  Fields::List& l = fields.list;
  static hf_register_info rows[] = {
      branch(l.root, "kparse.list", "Records", "The list of the message's records"),
      branch(l.record, "kparse.list.record", "Record", "The same as kparse.record"),
      text(l.place, "kparse.list.place", "Place",
           "Topic, partition and offset of a produced or fetched record, as in orders-1@703"),
      text(l.fate, "kparse.list.fate", "Fate", "The same as kparse.record.fate"),
      frame(l.produced_in, "kparse.list.produced_in", "Produced In", FT_FRAMENUM_NONE, "The same as kparse.record.producedIn"),
      frame(l.fetched_in, "kparse.list.fetched_in", "Fetched In", FT_FRAMENUM_NONE, "The same as kparse.record.fetchedIn"),
      row(l.delay, "kparse.list.delay", "Produce-to-Fetch Delay", FT_RELATIVE_TIME, BASE_NONE, nullptr,
          "The same as kparse.record.delay"),
      text(l.key, "kparse.list.key", "Key", "The same as kparse.key"),
      text(l.header, "kparse.list.header", "Header", "The same as kparse.header"),
      text(l.value, "kparse.list.value", "Value", "The same as kparse.value, but empty for null"),
      number(l.omitted, "kparse.list.omitted", "Not Listed", FT_UINT64, "What a displayed list leaves out"),
  };
  proto_register_field_array(proto, rows, array_length(rows));
}

}  // namespace

void register_fields(int proto) {
  register_frame_fields(proto);
  register_short_names(proto);
  register_batch_fields(proto);
  register_record_fields(proto);
  register_list_fields(proto);
  Subtrees& s = subtrees;
  static int* const trees[] = {&s.frame,     &s.header,  &s.body,       &s.array,  &s.element,
                               &s.structure, &s.batch,   &s.attributes, &s.record, &s.record_headers,
                               &s.pieces,    &s.payload, &s.tag, &s.compression, &s.value, &s.convention, &s.list};
  proto_register_subtree_array(trees, array_length(trees));
}

}  // namespace kparse::dissector
