// SPDX-License-Identifier: MIT
// RecordWriter's magic 2.
#include <algorithm>
#include <limits>

#include "base/wire/batch_header.h"
#include "kparse/record_writer.h"
#include "base/support/ascii.h"

namespace kparse {
namespace {

constexpr std::size_t largest = std::numeric_limits<std::int32_t>::max();

/// Writes the fields of record_format, with the wrong lengths that the caller has asked for.
struct FieldWriter {
  using Field = record_format::Field;
  Writer& out;
  const NewRecord& record;

  bool int8(Field, std::uint8_t value) noexcept { return out.be(value), true; }
  bool varint(Field, std::int32_t value) noexcept { return out.varint(value), true; }
  bool varlong(Field, std::int64_t value) noexcept { return out.varlong(value), true; }
  bool string(Field, Field, Bytes b) noexcept { return out.varint(static_cast<std::int32_t>(b.size())), out.bytes(b), true; }
  bool bytes(Field, Field field, Bytes b) noexcept {
    std::int32_t length = b.data() ? static_cast<std::int32_t>(b.size()) : -1;
    if (field == Field::key) length = record.wrong.key_length.value_or(length);
    if (field == Field::value) length = record.wrong.value_length.value_or(length);
    return out.varint(length), out.bytes(b), true;
  }
};

bool fits(const NewRecord& r) noexcept {
  if (r.key.size() > largest || r.value.size() > largest || r.headers.size() > largest) return false;
  return std::all_of(r.headers.begin(), r.headers.end(),
                     [](const RecordHeader& h) { return h.name.size() <= largest && h.value.size() <= largest; });
}

std::int64_t minus(std::int64_t a, std::int64_t b) noexcept {  // wraps, as Java's
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) - static_cast<std::uint64_t>(b));
}

std::int16_t attributes_of(const NewBatch& b) noexcept {
  int a = static_cast<int>(b.codec);
  if (b.timestamp_type == TimestampType::LogAppendTime) a |= batch_format::timestamp_type_bit;
  if (b.transactional) a |= batch_format::transactional_bit;
  if (b.control) a |= batch_format::control_bit;
  if (b.delete_horizon) a |= batch_format::delete_horizon_bit;
  return static_cast<std::int16_t>(a);
}

}  // namespace

void RecordWriter::add_record(const NewRecord& record, std::int64_t offset) noexcept {
  if (!fits(record)) return fail(Code::tooLarge);
  const std::int64_t offset_delta = minus(offset, batch_.base_offset);
  if (offset_delta != static_cast<std::int32_t>(offset_delta)) return fail(Code::badValue);
  const std::int64_t base =
      batch_.delete_horizon ? *batch_.delete_horizon : batch_.base_timestamp.value_or(base_timestamp_);
  const std::size_t at = records_.reserve_uvarint();
  FieldWriter io{records_, record};
  auto attributes = static_cast<std::uint8_t>(record.attributes);
  std::int64_t time = record.wrong.timestamp_delta.value_or(minus(record.timestamp, base));
  std::int32_t delta = record.wrong.offset_delta.value_or(static_cast<std::int32_t>(offset_delta));
  std::int32_t count = record.wrong.header_count.value_or(static_cast<std::int32_t>(record.headers.size()));
  Bytes key = record.key, value = record.value;
  record_format::fields(io, attributes, time, delta, key, value, count);
  for (RecordHeader h : record.headers) {
    key = bytes_of(h.name);
    record_format::header(io, key, h.value);
  }
  const std::size_t size = records_.size() - at - 1;
  if (size > largest) return fail(Code::tooLarge);
  const std::int32_t length = record.wrong.length.value_or(static_cast<std::int32_t>(size));
  records_.patch_uvarint(at, static_cast<std::uint32_t>(length) << 1 ^ static_cast<std::uint32_t>(length >> 31));
}

Error RecordWriter::finish_batch(Scratch& scratch, Writer& out) noexcept {
  const std::int64_t last_delta = minus(last_offset_, batch_.base_offset);
  const std::int64_t base =
      batch_.delete_horizon ? *batch_.delete_horizon : batch_.base_timestamp.value_or(base_timestamp_);
  const bool appended = batch_.timestamp_type == TimestampType::LogAppendTime;
  const std::int64_t latest = appended ? batch_.log_append_time : max_timestamp_;

  const std::size_t at = out.size();
  static constexpr std::uint8_t blank[batch_format::header_size] = {};
  out.bytes(blank);
  const auto put = [&]<class Field>(Field, typename Field::Type value) { out.patch_be(at + Field::at, value); };
  put(batch_format::base_offset, batch_.base_offset);
  put(batch_format::partition_leader_epoch, batch_.partition_leader_epoch);
  put(batch_format::magic, static_cast<std::uint8_t>(batch_.wrong.magic.value_or(2)));
  put(batch_format::attributes, batch_.wrong.attributes.value_or(attributes_of(batch_)));
  put(batch_format::last_offset_delta, batch_.last_offset_delta.value_or(static_cast<std::int32_t>(last_delta)));
  put(batch_format::base_timestamp, base);
  put(batch_format::max_timestamp, batch_.max_timestamp.value_or(latest));
  put(batch_format::producer_id, batch_.producer_id);
  put(batch_format::producer_epoch, batch_.producer_epoch);
  put(batch_format::base_sequence, batch_.base_sequence);
  put(batch_format::records_count, batch_.wrong.count.value_or(count_));
  if (records_.size() > 0)  // emptied by compaction: not even an empty stream of the codec
    if (const Error e = compress(batch_.codec, records_.view(), scratch, out, batch_.compression)) return e;
  const std::size_t size = out.size() - at - log_overhead;
  if (size > largest) return {.code = Code::tooLarge, .limit = Limit::batch, .need = largest, .have = size};
  if (!out.ok()) return {};
  put(batch_format::batch_length, batch_.wrong.length.value_or(static_cast<std::int32_t>(size)));
  put(batch_format::crc, crc32c(out.view().subspan(at + batch_format::crc.end)) ^ batch_.wrong.crc_xor);
  return {};
}

}  // namespace kparse
