// SPDX-License-Identifier: GPL-2.0-or-later
#include "batch_items.h"

#include "draft_items.h"
#include "experts.h"
#include "fields.h"
#include "kparse/crc.h"
#include "message_items.h"
#include "mistake_items.h"
#include "record_names.h"

namespace kparse::dissector {
namespace {

void add_crc(const ItemWriter& out, const Batch& b, Bytes entry, int at) {
  proto_item* const item = out.number(fields.batch.crc, at, 4, b.crc);
  if (!b.crc_checked) {
    if (item && out.all) proto_item_append_text(item, " [unverified]");
    out.unseen(fields.batch.crc_status, at, 4, PROTO_CHECKSUM_E_UNVERIFIED);
    return;
  }
  if (item && out.all) proto_item_append_text(item, b.crc_valid ? " [correct]" : " [incorrect]");
  out.unseen(fields.batch.crc_status, at, 4, b.crc_valid ? PROTO_CHECKSUM_E_GOOD : PROTO_CHECKSUM_E_BAD);
  out.unseen(fields.batch.crc_good, at, 4, b.crc_valid);
  if (b.crc_valid) return;
  if (hide_if_explained(Trouble::checksum, &experts.bad_crc, item ? item : out.tree)) return;
  const std::uint32_t computed = b.magic == 2 && !b.draft ? crc32c(entry.subspan(21)) : crc32(entry.subspan(16));
  expert_add_info_format(out.pinfo, item ? item : out.tree, &experts.bad_crc,
                         "The CRC is 0x%08x, not 0x%08x as it says", computed, b.crc);
}

void add_attributes(const ItemWriter& out, const Batch& b, int at) {
  const Fields::Batch& f = fields.batch;
  const OldRecordNames& old = old_record_names();
  const unsigned raw = static_cast<std::uint16_t>(b.attributes);
  const ItemWriter inside = out.below(out.number(f.attributes, at, 2, raw), subtrees.attributes);
  inside.bits(f.unused_attributes, at, 2, raw, 0xff80, raw & 0xff80);
  inside.bits(f.has_delete_horizon, at, 2, raw, 0x40, b.has_delete_horizon);
  inside.bits(f.control, at, 2, raw, 0x20, b.control);
  inside.bits(f.transactional, at, 2, raw, 0x10, b.transactional);
  inside.bits(f.timestamp_type, at, 2, raw, 0x08, b.timestamp_type == TimestampType::LogAppendTime);
  inside.bits(f.codec, at, 2, raw, 0x07, raw & 0x07);
  for (const int name : {old.batch_codec, old.batch_timestamp_type, old.batch_transactional, old.batch_control_batch})
    inside.twin(name, at, 2, raw);
}

/// Magic 2, after the magic.
void add_batch_fields(const ItemWriter& out, const Batch& b, Bytes entry, int at) {
  const Fields::Batch& f = fields.batch;
  const OldRecordNames& old = old_record_names();
  add_crc(out, b, entry, at + 17);
  out.twin(old.batch_crc, at + 17, 4, b.crc);
  add_attributes(out, b, at + 21);
  (void)out.number(f.last_offset_delta, at + 23, 4, b.last_offset_delta);
  out.twin(old.batch_last_offset_delta, at + 23, 4, b.last_offset_delta);
  out.time(f.base_timestamp, at + 27, 8, b.base_timestamp);
  out.twin_time(old.batch_first_timestamp, at + 27, 8, b.base_timestamp);
  if (b.has_delete_horizon) (void)out.made_up(f.delete_horizon, at + 27, 8, b.base_timestamp);
  out.time(f.max_timestamp, at + 35, 8, b.max_timestamp);
  out.twin_time(old.batch_last_timestamp, at + 35, 8, b.max_timestamp);
  (void)out.number(f.producer_id, at + 43, 8, b.producer_id);
  out.twin(old.producer_id, at + 43, 8, b.producer_id);
  (void)out.number(f.producer_epoch, at + 51, 2, b.producer_epoch);
  out.twin(old.producer_epoch, at + 51, 2, b.producer_epoch);
  (void)out.number(f.base_sequence, at + 53, 4, b.base_sequence);
  out.twin(old.batch_base_sequence, at + 53, 4, b.base_sequence);
  (void)out.number(f.count, at + 57, 4, b.count);
  out.twin(old.batch_size, at + 57, 4, b.count);
}

}  // namespace

const char* batch_label(const Batch& b, unsigned index, bool aborted, packet_info* pinfo) {
  const auto first = static_cast<gint64>(b.base_offset);
  if (!b.readable)
    return wmem_strdup_printf(pinfo->pool, "Batch [%u] offset %" G_GINT64_FORMAT ": not readable", index, first);
  const std::string_view codec = name_of(b.codec);
  wmem_strbuf_t* const text = wmem_strbuf_new(pinfo->pool, "");
  if (b.magic == 2 && !b.draft && b.count != 1)
    wmem_strbuf_append_printf(text, "Batch [%u] offsets %" G_GINT64_FORMAT "-%" G_GINT64_FORMAT ": %d records", index, first,
                              static_cast<gint64>(static_cast<std::uint64_t>(b.base_offset) +
                                                  static_cast<std::uint64_t>(std::int64_t{b.last_offset_delta})),
                              b.count);
  else
    wmem_strbuf_append_printf(text, "Batch [%u] offset %" G_GINT64_FORMAT ": %s", index, first,
                              b.magic == 2 && !b.draft ? "1 record"
                              : b.codec == Codec::none ? "message"
                                                       : "compressed message");
  if (b.codec != Codec::none) wmem_strbuf_append_printf(text, ", %.*s", static_cast<int>(codec.size()), codec.data());
  if (b.draft) wmem_strbuf_append(text, ", KIP-82 draft");
  if (b.transactional) wmem_strbuf_append(text, ", transactional");
  if (aborted) wmem_strbuf_append(text, ", aborted");
  if (b.control) wmem_strbuf_append(text, ", control");
  if (b.crc_checked && !b.crc_valid) wmem_strbuf_append(text, ", bad CRC");
  return wmem_strbuf_get_str(text);
}

void add_batch_header(const ItemWriter& out, const Batch& b, Bytes entry, int at) {
  const Fields::Batch& f = fields.batch;
  const OldRecordNames& old = old_record_names();
  const bool old_format = b.magic < 2 || b.draft;
  (void)out.number(f.base_offset, at, 8, b.base_offset);
  out.twin(old.offset, at, 8, b.base_offset);
  (void)out.number(f.batch_length, at + 8, 4, b.batch_length);
  out.twin(old.message_size, at + 8, 4, b.batch_length);
  if (entry.size() < 17) return out.undecoded(at + 12, static_cast<int>(entry.size()) - 12);
  if (!b.readable) out.undecoded(at + 12, 4);
  if (!old_format && b.readable) {
    (void)out.number(f.partition_leader_epoch, at + 12, 4, b.partition_leader_epoch);
    out.twin(old.leader_epoch, at + 12, 4, b.partition_leader_epoch);
  }
  if (old_format && b.readable) {
    add_crc(out, b, entry, at + 12);
    out.twin(old.message_crc, at + 12, 4, b.crc);
  }
  (void)out.number(f.magic, at + 16, 1, b.magic);
  out.twin(old.message_magic, at + 16, 1, b.magic);
  if (!b.readable) return out.undecoded(at + 17, static_cast<int>(entry.size()) - 17);
  if (const DraftReader* const reader = b.draft ? draft_reader() : nullptr) {
    if (out.wants(f.draft)) generated(out.text(f.draft, at + 16, 1, reader->profile_name()));
    if (out.wants(f.draft_integers)) generated(out.text(f.draft_integers, at + 16, 1, name_of(b.draft_form)));
  }
  if (old_format)
    add_message_attributes(out, {f.attributes, f.codec, f.timestamp_type, f.unused_attributes}, entry, at);
  else
    add_batch_fields(out, b, entry, at);
}

void add_sizes(const ItemWriter& out, const Batch& b, int at) {
  if (b.codec == Codec::none || !b.readable) return;
  const int header = b.magic == 2 && !b.draft ? 61 : 12;
  (void)out.made_up(fields.batch.compressed, at + header, 0, static_cast<std::int64_t>(b.payload.size()));
  (void)out.made_up(fields.batch.uncompressed, at + header, 0, static_cast<std::int64_t>(b.uncompressed));
  const int ratio = old_record_names().message_compression_reduction;
  if (b.uncompressed > 0 && out.wants_twin(ratio))
    hidden(generated(proto_tree_add_float(out.tree, ratio, out.tvb, at + header, 0,
                                          static_cast<float>(b.payload.size()) / static_cast<float>(b.uncompressed))));
}

}  // namespace kparse::dissector
