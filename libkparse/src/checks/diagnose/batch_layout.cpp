// SPDX-License-Identifier: MIT
// Reads a record batch of format 2. Source: Kafka's documentation, "Record Batch".
#include <algorithm>
#include <array>

#include "base/wire/batch_header.h"
#include "checks/diagnose/layout.h"
#include "checks/diagnose/verify.h"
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
  header_end,
  end,
};

static_assert(static_cast<std::size_t>(BatchField::length) == std::size(batch_format::fields));

constexpr std::int64_t year_2500 = 16'725'225'600'000;

/// For the fields up to `headers`.
std::string_view field_name(std::size_t id) noexcept {
  static constexpr std::string_view of_record[] = {"length", "attributes", "timestampDelta", "offsetDelta",
                                                   "key",    "value",      "headers"};
  const std::size_t in_header = std::size(batch_format::fields);
  return id < in_header ? output_name(batch_format::fields[id]) : of_record[id - in_header];
}

/// Calls `read(id)` for the fields from `first` to `last`, in the order in which they are assumed to be written.
template <class F>
void read_in_order(Probe& probe, BatchField first, BatchField last, const F& read) {
  const auto named = [&](std::uint32_t id) {
    const Probe::Step step(probe, field_name(id));
    read(static_cast<BatchField>(id));
  };
  const auto last_id = static_cast<std::uint32_t>(last);
  for (auto id = static_cast<std::uint32_t>(first); id <= last_id; ++id) {
    if (id == last_id || !probe.swaps(id)) {
      named(id);
      continue;
    }
    const std::size_t start = probe.position();
    named(id + 1);
    const std::size_t middle = probe.position();
    named(id);
    probe.edit_order(field_name(id), field_name(id + 1), start, middle);
    ++id;
  }
}

Site fixed_site(BatchField id, std::uint8_t width, std::int64_t default_value = 0) noexcept {
  return {.id = static_cast<std::uint32_t>(id),
          .group = group::header,
          .encoding = {.width = width},
          .default_value = default_value};
}

RecordInteger record_integer_of(BatchField id) noexcept {
  if (id == BatchField::length) return RecordInteger::length;
  return static_cast<RecordInteger>(static_cast<int>(id) - static_cast<int>(BatchField::record_attributes));
}

Site varint_site(BatchField id, Role role, Groups group, std::uint8_t width = 4) noexcept {
  const bool nullable = role == Role::bytes_length;
  return {.id = static_cast<std::uint32_t>(id),
          .role = role,
          .group = group,
          .encoding = {Encoding::Format::zigzag_varint, width},
          .nullable = nullable,
          .default_value = nullable ? -1 : 0,
          .record_integer = record_integer_of(id)};
}

/// Authors who know flexible versions may end each structure with an empty tag buffer.
void read_end(Probe& probe, BatchField id, Groups group) {
  const Site site{.id = static_cast<std::uint32_t>(id), .role = Role::end, .group = group};
  if (probe.enter(site) != Form::extra_tags) return;
  const std::size_t start = probe.position();
  if (probe.require(probe.plain_varint() == 0)) probe.edit(site, Form::extra_tags, start);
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
  const std::int64_t count = probe.number(varint_site(BatchField::headers, Role::count, group::counts));
  probe.require(count >= 0 && probe.has_room_for(count));
  for (std::int64_t index = 0; index < count && probe.ok(); ++index) {
    const Probe::Step element(probe, {}, index);
    probe.begin_element(static_cast<std::uint32_t>(BatchField::headers));
    Site key = varint_site(BatchField::header_key, Role::string_length, group::strings);
    {
      const Probe::Step name(probe, "key");
      probe.require(probe.counted(key).has_value());
    }
    named_bytes(probe, "value", varint_site(BatchField::header_value, Role::bytes_length, group::bytes));
    read_end(probe, BatchField::header_end, group::nested_tags);
  }
}

/// Returns its timestamp delta.
std::int64_t read_record(Probe& probe, std::int64_t index, bool has_gaps) {
  std::int64_t time_delta = 0;
  const Probe::Step step(probe, "records", index);
  Probe::Region region;
  {
    const Probe::Step name(probe, "length");
    region = probe.begin_region(varint_site(BatchField::length, Role::size, group::values));
  }
  read_in_order(probe, BatchField::record_attributes, BatchField::headers, [&](BatchField id) {
    if (id == BatchField::record_attributes) {
      Site attributes = fixed_site(id, 1);
      attributes.group = 0;
      probe.expect(probe.number(attributes) == 0);
    } else if (id == BatchField::timestamp_delta) {
      const std::int64_t delta = time_delta = probe.number(varint_site(id, Role::value, group::values, 8));
      // Any bytes can pass for a timestamp, but the base timestamp is that of the first record.
      const bool deviates =
          probe.assumption().integers[static_cast<std::size_t>(RecordInteger::timestamp_delta)] != nullptr;
      if (deviates) probe.require(index == 0 && !has_gaps ? delta == 0 : delta >= -year_2500 && delta <= year_2500);
    } else if (id == BatchField::offset_delta) {
      Site delta = varint_site(id, Role::value, group::values);
      delta.default_value = index;
      // Compaction leaves gaps, so other offsets are possible.
      const std::int64_t offset = probe.number(delta);
      has_gaps&& offset >= index ? probe.doubt(offset != index) : probe.doubt_record(offset != index);
    } else if (id == BatchField::headers) {
      read_headers(probe);
    } else {
      (void)probe.counted(varint_site(id, Role::bytes_length, group::bytes));
    }
  });
  read_end(probe, BatchField::end, group::top_tags);
  probe.end_region(region);
  return time_delta;
}

/// The fields of a batch between its length and its records.
class BatchHeader {
 public:
  explicit BatchHeader(Probe& probe) {
    read_in_order(probe, BatchField::leader_epoch, BatchField::count, [&](BatchField id) { read(probe, id); });
    using enum BatchField;
    probe.doubt(get(leader_epoch) < -1);
    for (const BatchField time : {base_timestamp, max_timestamp}) probe.doubt(get(time) < -1 || get(time) > year_2500);
    probe.doubt(get(last_offset_delta) + 1 != get(count));
    probe.doubt(std::min({get(producer_id), get(producer_epoch), get(base_sequence)}) < -1 ||
                (get(producer_id) < 0) != (get(producer_epoch) < 0));
  }

  [[nodiscard]] std::int64_t get(BatchField id) const noexcept { return values_[static_cast<std::size_t>(id)]; }
  [[nodiscard]] Codec codec() const noexcept {
    return static_cast<Codec>(get(BatchField::attributes) & batch_format::compression_bits);
  }
  [[nodiscard]] RecordBounds bounds() const noexcept {
    using enum BatchField;
    // Some encoders leave maxTimestamp at -1 or at the base timestamp, and with LogAppendTime it is the broker's.
    const bool is_computed = get(base_timestamp) >= 0 && get(max_timestamp) > get(base_timestamp) &&
                             (get(attributes) & batch_format::timestamp_type_bit) == 0;
    return {get(count), get(last_offset_delta) >= get(count),
            is_computed ? get(max_timestamp) - get(base_timestamp) : INT64_MAX};
  }
  /// Where the bytes that the checksum covers begin.
  [[nodiscard]] std::size_t checked_from() const noexcept { return checked_from_; }

 private:
  static constexpr std::size_t field_count = static_cast<std::size_t>(BatchField::count) + 1;

  void read(Probe& probe, BatchField id) {
    static constexpr std::array<std::int16_t, field_count> defaults = {0, 0, -1, 2, 0, 0, 0, -1, -1, -1, -1, -1, 0};
    const auto index = static_cast<std::size_t>(id);
    Site site = fixed_site(id, static_cast<std::uint8_t>(batch_format::fields[index].size), defaults[index]);
    site.counts_records = id == BatchField::count;
    const std::int64_t value = values_[index] = probe.number(site);
    if (id == BatchField::magic) probe.require(value == 2);
    if (id == BatchField::crc) checked_from_ = probe.position();
    if (id == BatchField::attributes && probe.require(codec() <= Codec::zstd))
      probe.expect((value & ~0xffff) == 0 && (value & batch_format::unused_bits) == 0);
  }

  std::array<std::int64_t, field_count> values_ = {};
  std::size_t checked_from_ = 0;
};

/// Whether these bytes are empty or can be the start of a batch.
bool may_follow_batch(Bytes rest) noexcept {
  using namespace batch_format;
  return rest.empty() ||
         (rest.size() >= magic.end && magic.read(rest) == 2 && rest[0] == 0 && rest[batch_length.at] == 0);
}

}  // namespace

void read_record_list(Probe& probe, const RecordBounds& bounds) {
  probe.require(bounds.count >= 0 && probe.has_room_for(bounds.count));
  std::int64_t largest_delta = 0;
  for (std::int64_t index = 0; index < bounds.count && probe.ok(); ++index) {
    probe.begin_element(static_cast<std::uint32_t>(BatchField::count));
    ++probe.reading().records;
    largest_delta = std::max(largest_delta, read_record(probe, index, bounds.has_gaps));
  }
  probe.doubt(probe.ok() && largest_delta > bounds.largest_time_delta);
}

void BatchSubject::read_payload(Probe& probe, Codec codec, const RecordBounds& bounds) {
  const std::size_t start = probe.position();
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
  probe.inside(start, *opened_, [&] { read_record_list(probe, bounds); });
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
  const BatchHeader header(probe);
  const auto crc = static_cast<std::uint32_t>(header.get(BatchField::crc));
  const std::size_t checked_from = header.checked_from();
  const RecordBounds bounds = header.bounds();
  const Codec codec = header.codec();
  if (!probe.expect(bounds.count > 0)) return;
  codec == Codec::none ? read_record_list(probe, bounds) : read_payload(probe, codec, bounds);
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

// The checksum must confirm a later mistake, and only lengths in characters move the end of the checked bytes.
bool BatchSubject::may_begin_at(Form form, const Site& site) const noexcept {
  return !is_altered_ || form == Form::characters || site.id <= static_cast<std::uint32_t>(BatchField::attributes);
}

bool BatchSubject::is_corrected_by(std::string& corrected, const Reading& reading) {
  // The corrected records are not compressed again.
  if (reading.edits_decompressed) set_codec(corrected, Codec::none);
  return corrects_batch(bytes_, corrected);
}

}  // namespace kparse::diagnose
