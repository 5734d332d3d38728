// SPDX-License-Identifier: MIT
// Reads a record batch of format 2. Source: Kafka's documentation, "Record Batch".
#include <algorithm>

#include "diagnose/layout.h"
#include "kparse/crc.h"

namespace kparse::diagnose {
namespace {

/// The fields of a batch have no rows in the schema, so they are numbered here.
enum class BatchField : std::uint8_t {
  base_offset,
  batch_length,
  leader_epoch,
  magic,
  crc,
  attributes,
  last_offset_delta,
  base_timestamp,
  max_timestamp,
  producer_id,
  producer_epoch,
  base_sequence,
  count,
  length,
  record_attributes,
  timestamp_delta,
  offset_delta,
  key,
  value,
  headers,
  header_key,
  header_value,
  end,
};

Site fixed_site(BatchField id, std::uint8_t width, std::int64_t default_value = 0) noexcept {
  return {.id = static_cast<std::uint32_t>(id),
          .group = group::header,
          .encoding = {.width = width},
          .default_value = default_value};
}

Site varint_site(BatchField id, Role role, Groups group, std::uint8_t width = 4) noexcept {
  const bool nullable = role == Role::bytes_length;
  return {.id = static_cast<std::uint32_t>(id),
          .role = role,
          .group = group,
          .encoding = {Encoding::Format::zigzag_varint, width},
          .nullable = nullable,
          .default_value = nullable ? -1 : 0};
}

std::int64_t named_number(Probe& probe, std::string_view name, const Site& site) {
  const Probe::Step step(probe, name);
  return probe.number(site);
}

void named_bytes(Probe& probe, std::string_view name, const Site& site) {
  const Probe::Step step(probe, name);
  (void)probe.counted(site);
}

void read_headers(Probe& probe) {
  const Probe::Step step(probe, "headers");
  const std::int64_t count = probe.number(varint_site(BatchField::headers, Role::count, group::counts));
  probe.require(count >= 0 && count <= static_cast<std::int64_t>(probe.rest().size()));
  for (std::int64_t index = 0; index < count && probe.ok(); ++index) {
    const Probe::Step element(probe, {}, index);
    Site key = varint_site(BatchField::header_key, Role::string_length, group::strings);
    {
      const Probe::Step name(probe, "key");
      probe.require(probe.counted(key).has_value());
    }
    named_bytes(probe, "value", varint_site(BatchField::header_value, Role::bytes_length, group::bytes));
  }
}

/// Returns its offset delta.
std::int64_t read_record(Probe& probe, std::int64_t index) {
  const Probe::Step step(probe, "records", index);
  Probe::Region region;
  {
    const Probe::Step name(probe, "length");
    region = probe.begin_region(varint_site(BatchField::length, Role::size, group::values));
  }
  Site attributes = fixed_site(BatchField::record_attributes, 1);
  attributes.group = 0;
  probe.expect(named_number(probe, "attributes", attributes) == 0);
  named_number(probe, "timestampDelta", varint_site(BatchField::timestamp_delta, Role::value, group::values, 8));
  Site delta = varint_site(BatchField::offset_delta, Role::value, group::values);
  delta.default_value = index;
  const std::int64_t offset_delta = named_number(probe, "offsetDelta", delta);
  named_bytes(probe, "key", varint_site(BatchField::key, Role::bytes_length, group::bytes));
  named_bytes(probe, "value", varint_site(BatchField::value, Role::bytes_length, group::bytes));
  read_headers(probe);
  probe.enter({.id = static_cast<std::uint32_t>(BatchField::end), .role = Role::end});
  probe.end_region(region);
  return offset_delta;
}

/// Whether these bytes are empty or can be the start of a batch.
bool may_follow_batch(Bytes rest) noexcept {
  constexpr std::size_t magic_at = 16;
  return rest.empty() || (rest.size() > magic_at && rest[magic_at] == 2 && rest[0] == 0 && rest[8] == 0);
}

}  // namespace

void read_record_list(Probe& probe, std::int64_t count) {
  probe.require(count >= 0 && count <= static_cast<std::int64_t>(probe.rest().size()));
  // Compaction leaves gaps, so other offsets are possible.
  for (std::int64_t index = 0; index < count && probe.ok(); ++index) probe.doubt(read_record(probe, index) != index);
}

void BatchSubject::read_payload(Probe& probe, Codec codec, std::int64_t count) {
  const Bytes payload = probe.take(probe.rest().size());
  if (payload.data() != payload_.data() || payload.size() != payload_.size() || codec != codec_) {
    payload_ = payload;
    codec_ = codec;
    const Decompressed result = decompress(codec, payload, scratch_, decompress_limits, Lz4Header::either);
    throw_if_no_memory(result.error);
    opened_ = result.error ? std::nullopt : std::optional(result.data);
    probe.spend(result.data.size() / 16);
  }
  if (!opened_) {
    probe.require(false);
    return;
  }
  probe.inside(*opened_, [&] { read_record_list(probe, count); });
}

void BatchSubject::read(Probe& probe) {
  const Probe::Step step(probe, "batches", index_);
  named_number(probe, "baseOffset", fixed_site(BatchField::base_offset, 8));
  Probe::Region region;
  {
    const Probe::Step name(probe, "batchLength");
    Site length = fixed_site(BatchField::batch_length, 4);
    length.role = Role::size;
    length.group = group::size;
    length.mark = Mark::offset;  // It may count the offset before it.
    region = probe.begin_region(length);
  }
  probe.doubt(named_number(probe, "partitionLeaderEpoch", fixed_site(BatchField::leader_epoch, 4, -1)) < -1);
  probe.require(named_number(probe, "magic", fixed_site(BatchField::magic, 1, 2)) == 2);
  const auto crc = static_cast<std::uint32_t>(named_number(probe, "crc", fixed_site(BatchField::crc, 4)));
  const std::size_t checked_from = probe.position();
  const std::int64_t attributes = named_number(probe, "attributes", fixed_site(BatchField::attributes, 2));
  const auto codec = static_cast<Codec>(attributes & 7);
  probe.require(codec <= Codec::zstd);
  probe.expect(attributes >= 0 && attributes < 128);
  const std::int64_t last = named_number(probe, "lastOffsetDelta", fixed_site(BatchField::last_offset_delta, 4));
  const std::int64_t base_time = named_number(probe, "baseTimestamp", fixed_site(BatchField::base_timestamp, 8, -1));
  const std::int64_t max_time = named_number(probe, "maxTimestamp", fixed_site(BatchField::max_timestamp, 8, -1));
  const std::int64_t producer = named_number(probe, "producerId", fixed_site(BatchField::producer_id, 8, -1));
  const std::int64_t epoch = named_number(probe, "producerEpoch", fixed_site(BatchField::producer_epoch, 2, -1));
  const std::int64_t sequence = named_number(probe, "baseSequence", fixed_site(BatchField::base_sequence, 4, -1));
  const std::int64_t count = named_number(probe, "count", fixed_site(BatchField::count, 4));
  constexpr std::int64_t year_2500 = 16'725'225'600'000;
  for (const std::int64_t time : {base_time, max_time}) probe.doubt(time < -1 || time > year_2500);
  probe.doubt(last + 1 != count);
  probe.doubt(std::min({producer, epoch, sequence}) < -1 || (producer < 0) != (epoch < 0));
  if (!probe.expect(count > 0)) return;
  codec == Codec::none ? read_record_list(probe, count) : read_payload(probe, codec, count);
  probe.end_region(region);
  if (!probe.ok()) return;

  // An encoder computes the checksum of its own wrong bytes. Without that, they were damaged later.
  Reading& reading = probe.reading();
  reading.end = probe.position();
  reading.decodes = true;
  const Bytes checked = bytes_.subspan(checked_from, reading.end - checked_from);
  const bool before_checksum = !reading.first.decompressed && reading.first.offset <= checked_from && reading.edits > 0;
  const bool confirmed = probe.spend(checked.size() / 256) && crc32c(checked) == crc;
  probe.doubt(!confirmed);
  reading.fits = (confirmed || before_checksum) && (confirmed || may_follow_batch(probe.rest()));
}

}  // namespace kparse::diagnose
