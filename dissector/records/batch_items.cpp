// SPDX-License-Identifier: GPL-2.0-or-later
#include "batch_items.h"

#include "draft_items.h"
#include "experts.h"
#include "fields.h"
#include "kparse/crc.h"
#include "message_items.h"
#include "mistake_items.h"
#include "record_names.h"
#include "base/wire/batch_header.h"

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
  if (b.crc_valid) return;
  if (hide_if_explained(Trouble::checksum, &experts.bad_crc, item ? item : out.tree)) return;
  const std::uint32_t computed = b.magic == 2 && !b.draft ? crc32c(entry.subspan(batch_format::crc.end))
                                                          : crc32(entry.subspan(message_format::crc.end));
  expert_add_info_format(out.pinfo, item ? item : out.tree, &experts.bad_crc,
                         "The CRC is 0x%08x, not 0x%08x as it says", computed, b.crc);
}

void add_attributes(const ItemWriter& out, const Batch& b, int at) {
  const Fields::Batch& f = fields.batch;
  const OldRecordNames& old = old_record_names();
  const unsigned raw = static_cast<std::uint16_t>(b.attributes);
  const ItemWriter inside = out.below(out.number(f.attributes, at, 2, raw), subtrees.attributes);
  inside.bits(f.unused_attributes, at, 2, raw, batch_format::unused_bits, raw & batch_format::unused_bits);
  inside.bits(f.has_delete_horizon, at, 2, raw, batch_format::delete_horizon_bit, b.has_delete_horizon);
  inside.bits(f.control, at, 2, raw, batch_format::control_bit, b.control);
  inside.bits(f.transactional, at, 2, raw, batch_format::transactional_bit, b.transactional);
  inside.bits(f.timestamp_type, at, 2, raw, batch_format::timestamp_type_bit, b.timestamp_type == TimestampType::LogAppendTime);
  inside.bits(f.codec, at, 2, raw, batch_format::compression_bits, raw & batch_format::compression_bits);
  for (const int name : {old.batch_codec, old.batch_timestamp_type, old.batch_transactional, old.batch_control_batch})
    inside.twin(name, at, 2, raw);
}

/// Adds the fields of a batch or message that starts at `base`, each also under the built-in dissector's name.
struct HeaderItems {
  const ItemWriter& out;
  int base;

  [[nodiscard]] int at(const FixedField& f) const noexcept { return base + static_cast<int>(f.at); }
  void number(const FixedField& f, int field, int twin, std::int64_t value) const {
    (void)out.number(field, at(f), static_cast<int>(f.size), value);
    out.twin(twin, at(f), static_cast<int>(f.size), value);
  }
  void time(const FixedField& f, int field, int twin, std::int64_t value) const {
    out.time(field, at(f), static_cast<int>(f.size), value);
    out.twin_time(twin, at(f), static_cast<int>(f.size), value);
  }
  void checksum(const FixedField& f, int twin, const Batch& b, Bytes entry) const {
    add_crc(out, b, entry, at(f));
    out.twin(twin, at(f), static_cast<int>(f.size), b.crc);
  }
};

/// Magic 2, after the magic.
void add_batch_fields(const HeaderItems& add, const Batch& b, Bytes entry) {
  using namespace batch_format;
  const Fields::Batch& f = dissector::fields.batch;
  const OldRecordNames& old = old_record_names();
  add.checksum(crc, old.batch_crc, b, entry);
  add_attributes(add.out, b, add.at(attributes));
  add.number(last_offset_delta, f.last_offset_delta, old.batch_last_offset_delta, b.last_offset_delta);
  add.time(base_timestamp, f.base_timestamp, old.batch_first_timestamp, b.base_timestamp);
  if (b.has_delete_horizon) (void)add.out.made_up(f.delete_horizon, add.at(base_timestamp), 8, b.base_timestamp);
  add.time(max_timestamp, f.max_timestamp, old.batch_last_timestamp, b.max_timestamp);
  add.number(producer_id, f.producer_id, old.producer_id, b.producer_id);
  add.number(producer_epoch, f.producer_epoch, old.producer_epoch, b.producer_epoch);
  add.out.twin(fields.any_producer_id, add.at(producer_id), 8, b.producer_id);
  add.out.twin(fields.any_producer_epoch, add.at(producer_epoch), 2, b.producer_epoch);
  add.number(base_sequence, f.base_sequence, old.batch_base_sequence, b.base_sequence);
  add.number(records_count, f.count, old.batch_size, b.count);
}

}  // namespace

const char* batch_label(const Batch& b, unsigned index, packet_info* pinfo) {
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
  if (b.control) wmem_strbuf_append(text, ", control");
  if (b.crc_checked && !b.crc_valid) wmem_strbuf_append(text, ", bad CRC");
  return wmem_strbuf_get_str(text);
}

void add_batch_header(const ItemWriter& out, const Batch& b, Bytes entry, int at) {
  const Fields::Batch& f = fields.batch;
  const OldRecordNames& old = old_record_names();
  const bool old_format = b.magic < 2 || b.draft;
  const HeaderItems add{out, at};
  const int end = at + static_cast<int>(entry.size());
  const int epoch_at = add.at(batch_format::partition_leader_epoch), magic_at = add.at(batch_format::magic);
  add.number(batch_format::base_offset, f.base_offset, old.offset, b.base_offset);
  add.number(batch_format::batch_length, f.batch_length, old.message_size, b.batch_length);
  if (end <= magic_at) return out.undecoded(epoch_at, end - epoch_at);
  if (!b.readable)
    out.undecoded(epoch_at, magic_at - epoch_at);
  else if (old_format)
    add.checksum(message_format::crc, old.message_crc, b, entry);
  else
    add.number(batch_format::partition_leader_epoch, f.partition_leader_epoch, old.leader_epoch, b.partition_leader_epoch);
  add.number(batch_format::magic, f.magic, old.message_magic, b.magic);
  if (!b.readable) return out.undecoded(magic_at + 1, end - magic_at - 1);
  if (const DraftReader* const reader = b.draft ? draft_reader() : nullptr) {
    if (out.wants(f.draft)) generated(out.text(f.draft, magic_at, 1, reader->profile_name()));
    if (out.wants(f.draft_integers)) generated(out.text(f.draft_integers, magic_at, 1, name_of(b.draft_form)));
  }
  if (old_format)
    add_message_attributes(out, {f.attributes, f.codec, f.timestamp_type, f.unused_attributes}, entry, at);
  else
    add_batch_fields(add, b, entry);
}

void add_sizes(const ItemWriter& out, const Batch& b, int at) {
  if (b.codec == Codec::none || !b.readable) return;
  const int header = b.magic == 2 && !b.draft ? int{batch_format::header_size} : int{log_overhead};
  (void)out.made_up(fields.batch.compressed, at + header, 0, static_cast<std::int64_t>(b.payload.size()));
  (void)out.made_up(fields.batch.uncompressed, at + header, 0, static_cast<std::int64_t>(b.uncompressed));
  const int ratio = old_record_names().message_compression_reduction;
  if (b.uncompressed > 0 && out.wants_twin(ratio))
    hidden(generated(proto_tree_add_float(out.tree, ratio, out.tvb, at + header, 0,
                                          static_cast<float>(b.payload.size()) / static_cast<float>(b.uncompressed))));
}

}  // namespace kparse::dissector
