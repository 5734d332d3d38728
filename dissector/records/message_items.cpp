// SPDX-License-Identifier: GPL-2.0-or-later
#include "message_items.h"

#include <optional>

#include "compression_items.h"
#include "draft_items.h"
#include "experts.h"
#include "fields.h"
#include "hidden_credentials.h"
#include "kparse/crc.h"
#include "protocol/records/message.h"
#include "record_names.h"

namespace kparse::dissector {
namespace {

constexpr int size_at = message_format::message_size.at, crc_at = message_format::crc.at,
              magic_at = message_format::magic.at, attributes_at = message_format::attributes.at,
              timestamp_at = message_format::timestamp.at;

bool is_draft(Bytes message) noexcept { return message[magic_at] == 2; }
int key_length_at(Bytes message) noexcept { return static_cast<int>(message_format::header_size(message[magic_at])); }

/// A message of magic 0 or 1 is laid out like a draft without headers. Returns nothing if it is malformed.
std::optional<DraftMessage> layout_of(Bytes message) {
  DraftMessage m;
  if (is_draft(message)) {
    const DraftReader* const reader = draft_reader();
    if (!reader || read_draft_message(message, reader->profile(), m)) return std::nullopt;
    return m;
  }
  LegacyMessage old;
  if (message.size() < log_overhead + smallest_length(0) || read_message(message.subspan(log_overhead), 0, old))
    return std::nullopt;
  m.key = old.key;
  m.value = old.value;
  m.key_length_field = message.subspan(static_cast<std::size_t>(key_length_at(message)), 4);
  m.value_length_field = {m.key_length_field.data() + 4 + old.key.size(), 4};
  return m;
}

/// The key, headers and value of a message at `at`. `record` is null for a compressed message.
void add_message_content(const ItemWriter& out, const RecordWants& wants, const RecordItems* record, Codec codec,
                         Bytes message, int at) {
  const std::optional<DraftMessage> m = layout_of(message);
  const int end = at + static_cast<int>(message.size());
  if (!m) return out.undecoded(at + key_length_at(message), end - at - key_length_at(message));
  // Adds a length and returns where its content starts.
  const auto add_length = [&](int field, Bytes encoded, Bytes content) {
    if (encoded.empty()) return at + key_length_at(message);
    const int begin = at + static_cast<int>(encoded.data() - message.data()), size = static_cast<int>(encoded.size());
    const std::int64_t null = is_draft(message) ? -1 : load_be<std::int32_t>(encoded.data());
    (void)out.number(field, begin, size, content.data() ? static_cast<std::int64_t>(content.size()) : null);
    return begin + size;
  };

  const int key_at =
      add_length(record ? fields.record.key_length : fields.batch.key_length, m->key_length_field, m->key);
  if (record) {
    record->add_key(key_at);
  } else {
    (void)out.bytes(fields.batch.key, key_at, m->key);
    if (!is_draft(message))
      out.twin_bytes(old_record_names().message_key, key_at - 4, 4 + static_cast<int>(m->key.size()), m->key);
  }
  if (is_draft(message) && wants.headers && add_draft_headers(out, *m, message, at)) {
    uncover(out.tree);
    if (record) uncover(record->batch_tree);
  }
  const int value_at =
      add_length(record ? fields.record.value_length : fields.batch.value_length, m->value_length_field, m->value);
  if (record)
    record->add_value(value_at);
  else if (wants.compression)
    add_compression(out, codec, m->value, value_at);
  const int value_end = value_at + static_cast<int>(m->value.size());
  out.undecoded(value_end, end - value_end);
  if (record) record->add_conventions();
}

/// `timestamp` may be the outer message's, which replaces the one on the wire if the broker sets the time.
void add_timestamp(const ItemWriter& out, int field, std::int64_t timestamp, Bytes message, int at) {
  if (message[magic_at] == 0) return;
  if (message.size() < timestamp_at + 8)
    return out.undecoded(at + timestamp_at, static_cast<int>(message.size()) - timestamp_at);
  out.time(field, at + timestamp_at, 8, timestamp);
  out.twin_time(old_record_names().message_timestamp, at + timestamp_at, 8,
                load_be<std::int64_t>(message.data() + timestamp_at));
}

}  // namespace

void add_message_attributes(const ItemWriter& out, const AttributeFields& f, Bytes message, int at) {
  const OldRecordNames& old = old_record_names();
  const unsigned raw = message[attributes_at];
  at += attributes_at;
  const DraftReader* const draft = is_draft(message) ? draft_reader() : nullptr;
  const bool has_time = message[magic_at] != 0;
  const bool has_headers_bit = draft && draft->profile() != DraftProfile::kip82_map_always;
  const bool has_key_bit = draft && draft->profile() == DraftProfile::kip82_compact;
  const unsigned unused = has_key_bit ? 0xc0 : has_headers_bit ? 0xe0 : has_time ? 0xf0 : 0xf8;

  const ItemWriter inside = out.below(out.number(f.attributes, at, 1, raw), subtrees.attributes);
  inside.bits(f.unused, at, 1, raw, unused, raw & unused);
  if (has_key_bit) inside.bits(fields.record.no_key, at, 1, raw, DraftMessage::no_key, raw & DraftMessage::no_key);
  if (has_headers_bit)
    inside.bits(fields.record.headers_present, at, 1, raw, DraftMessage::headers_present,
                raw & DraftMessage::headers_present);
  if (has_time)
    inside.bits(f.timestamp_type, at, 1, raw, batch_format::timestamp_type_bit, raw >> 3 & 1);
  else
    inside.unseen(f.timestamp_type, at, 1, -1);
  inside.bits(f.codec, at, 1, raw, batch_format::compression_bits, raw & batch_format::compression_bits);
  inside.twin(old.message_codec, at, 1, raw);
  inside.twin(old.message_timestamp_type, at, 1, raw);
}

void add_wrapper_message(const RecordWants& wants, const Batch& batch, Bytes message, const RecordPlace& place,
                         proto_tree* tree) {
  const ItemWriter out = place.writer(tree, wants);
  add_timestamp(out, fields.batch.base_timestamp, batch.base_timestamp, message, place.at);
  add_message_content(out, wants, nullptr, batch.codec, message, place.at);
}

void add_plain_message(const RecordWants& wants, const Batch& batch, const Record& record, Bytes message,
                       const RecordPlace& place, proto_tree* tree) {
  RecordItems items(wants, batch, record, place, tree);
  items.open_row({record, timestamp_at, static_cast<std::uint32_t>(message.size() - timestamp_at)});
  items.out.unseen(fields.record.offset, place.at, 8, record.offset);
  add_timestamp(items.out, fields.record.timestamp, record.timestamp, message, place.at);
  add_message_content(items.out, wants, &items, batch.codec, message, place.at);
}

void add_inner_message(const RecordWants& wants, const Batch& batch, const RecordRow& row, const RecordPlace& place,
                       proto_tree* tree) {
  const Fields::Record& f = fields.record;
  const OldRecordNames& old = old_record_names();
  RecordItems items(wants, batch, row.record, place, tree);
  items.open_row(row);
  const ItemWriter& out = items.out;
  const int at = place.at + static_cast<int>(row.at);
  if (row.size <= attributes_at) return out.undecoded(at, static_cast<int>(row.size));
  const Bytes message = batch.opened.subspan(row.at, row.size);

  const auto wire_offset = load_be<std::int64_t>(message.data());
  if (message[magic_at] == 0 && wire_offset == row.record.offset) {
    (void)out.number(f.offset, at, 8, wire_offset);
  } else {
    (void)out.number(f.offset_delta, at, 8, wire_offset);
    (void)out.made_up(f.offset, at, 8, row.record.offset);
  }
  out.twin(old.offset, at, 8, wire_offset);
  const auto size = message_format::message_size.read(message);
  (void)out.number(f.size, at + size_at, 4, size);
  out.twin(old.message_size, at + size_at, 4, size);
  const auto crc = message_format::crc.read(message);
  proto_item* const crc_item = out.number(f.crc, at + crc_at, 4, crc);
  if (batch.inner_crc_bad > 0 && crc32(message.subspan(magic_at)) != crc)
    expert_add_info_format(place.pinfo, crc_item ? crc_item : out.tree, &experts.bad_crc,
                           "The message's CRC is 0x%08x, not 0x%08x", crc32(message.subspan(magic_at)), crc);
  out.twin(old.message_crc, at + crc_at, 4, crc);
  (void)out.number(f.magic, at + magic_at, 1, message[magic_at]);
  out.twin(old.message_magic, at + magic_at, 1, message[magic_at]);
  add_message_attributes(out, {f.attributes, f.codec, f.timestamp_type, f.unused_attributes}, message, at);
  add_timestamp(out, f.timestamp, row.record.timestamp, message, at);
  add_message_content(out, wants, &items, Codec::none, message, at);
}

}  // namespace kparse::dissector
