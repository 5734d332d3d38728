// SPDX-License-Identifier: MIT
// The loop over a record set: batch by batch, record by record, into a sink. One pass, nothing is copied or allocated
// but the scratch's output buffer for compressed data.
#pragma once

#include <cstdint>
#include <iterator>

#include "kparse/compress.h"
#include "kparse/crc.h"
#include "kparse/record_format.h"
#include "kparse/records.h"
#include "kparse/varint.h"

namespace kparse {

namespace detail {

/// What stands at a place of a record set.
struct Entry {
  Entry() noexcept {}      // NOLINT: with = default gcc clears it by a call
  bool partial = false;    ///< the set ends within it
  std::uint64_t need = 0;  ///< partial: size of the whole, 0 unknown
  std::uint64_t end = 0;   ///< where the next one begins
  Error error;             ///< it can't be opened
  Error late;              ///< to be told after its records
  Bytes key;               ///< magic 0, 1: of the outer message
};
[[nodiscard]] Entry read_entry(Bytes set, std::uint64_t at, const RecordOptions&, Batch&) noexcept;

inline constexpr std::uint64_t batch_header = batch_format::header_size;

/// The fields of a batch that can't be wrong by themselves. Its attributes are known already.
[[gnu::always_inline]] inline void read_batch_header(Bytes entry, Batch& b) noexcept {
  using namespace batch_format;
  b.readable = true;
  b.partition_leader_epoch = partition_leader_epoch.read(entry);
  b.last_offset_delta = last_offset_delta.read(entry);
  b.base_timestamp = base_timestamp.read(entry);
  b.max_timestamp = max_timestamp.read(entry);
  b.producer_id = producer_id.read(entry);
  b.producer_epoch = producer_epoch.read(entry);
  b.base_sequence = base_sequence.read(entry);
  b.count = records_count.read(entry);
  b.timestamp_type = b.attributes & timestamp_type_bit ? TimestampType::LogAppendTime : TimestampType::CreateTime;
  b.transactional = b.attributes & transactional_bit;
  b.control = b.attributes & control_bit;
  b.has_delete_horizon = b.attributes & delete_horizon_bit;
  b.payload = entry.subspan(header_size);
}

/// Size of the batch that `rest` begins with, if it is whole and neither its header nor its CRC is wrong; else 0.
[[nodiscard, gnu::always_inline]] inline std::uint64_t sound_size(Bytes rest, const RecordOptions& options) noexcept {
  using namespace batch_format;
  if (rest.size() < header_size) return 0;
  const std::uint64_t size = static_cast<std::uint64_t>(std::int64_t{batch_length.read(rest)}) + log_overhead;
  if (size < header_size || size > rest.size() || magic.read(rest) != 2 || !has_known_attributes(rest) ||
      records_count.read(rest) < 0)
    return 0;
  return !options.verify_crc || crc32c({&rest[crc.end], size - crc.end}) == crc.read(rest) ? size : 0;
}

/// What read_entry() makes of such a one.
[[nodiscard, gnu::always_inline]] inline Batch sound_batch(Bytes entry, std::uint64_t at,
                                                           const RecordOptions& options) noexcept {
  using namespace batch_format;
  Batch b;
  b.position = at;
  b.base_offset = base_offset.read(entry);
  b.batch_length = static_cast<std::int32_t>(entry.size() - log_overhead);
  b.magic = 2;
  b.crc = crc.read(entry);
  b.crc_checked = b.crc_valid = options.verify_crc;
  b.attributes = entry[attributes.end - 1];  // the other byte is 0
  b.codec = static_cast<Codec>(b.attributes & compression_bits);
  read_batch_header(entry, b);
  return b;
}

/// sound_batch() of one that is neither compressed nor of control records, so that the compiler knows.
[[nodiscard, gnu::always_inline]] inline Batch plain_batch(Bytes entry, std::uint64_t at,
                                                           const RecordOptions& options) noexcept {
  Batch b = sound_batch(entry, at, options);
  b.codec = Codec::none;
  b.control = false;
  return b;
}

/// A compressed batch's records or inner messages, uncompressed; with an error as far as they go.
[[nodiscard]] Bytes open_payload(Batch&, std::uint64_t payload_at, const RecordOptions&, Scratch&, Error&) noexcept;

/// The messages inside a compressed message.
struct InnerSet {
  Bytes data;
  std::uint64_t at = 0;
  std::int32_t index = 0;
  std::int64_t base = 0;  ///< to be added to the offsets
  Error error;            ///< to be told after the messages that could be read
  bool verify_crc = true;
  DraftDecoder* draft = nullptr;
};
[[nodiscard]] InnerSet open_inner(Batch&, std::uint64_t payload_at, const RecordOptions&, Scratch&) noexcept;
/// False: no more, or set.error says why not.
[[nodiscard]] bool next_inner(InnerSet& set, Batch&, Record&) noexcept;

/// The headers of a draft message; key and value are known already.
void add_draft_headers(Bytes set, const Batch&, const RecordOptions&, Record&) noexcept;

/// Why the record at data[at] can't be read; `base` is added to the offset.
[[nodiscard]] Error record_error(Bytes data, std::uint64_t at, std::uint64_t base) noexcept;
[[nodiscard]] std::int16_t control_type(Bytes key) noexcept;

/// A sink that reads the headers of each record anyway may check them itself: it has a member checks_headers, and its
/// record() returns whether they are whole, to their last byte. False: nothing of the record counts.
template <class S>
concept ChecksHeaders = requires { S::checks_headers; };

/// Reads the fields of record_format, and moves `at` past them.
struct FieldReader {
  using Field = record_format::Field;
  const std::uint8_t *at, *end;

  [[gnu::always_inline]] bool moved(const std::uint8_t* next) noexcept {
    if (!(at = next)) [[unlikely]]
      return false;
    return true;
  }
  [[gnu::always_inline]] bool int8(Field, std::uint8_t& out) noexcept { return out = *at++, true; }  // a record's first
  [[gnu::always_inline]] bool varint(Field, std::int32_t& out) noexcept { return moved(read_varint(at, end, out)); }
  [[gnu::always_inline]] bool varlong(Field, std::int64_t& out) noexcept { return moved(read_varlong(at, end, out)); }
  [[gnu::always_inline]] bool bytes(Field, Field, Bytes& out) noexcept { return moved(read_nullable(at, end, out)); }
  [[gnu::always_inline]] bool string(Field l, Field f, Bytes& out) noexcept { return bytes(l, f, out) && out.data(); }
};

/// Header by header up to `stop`, where the last one has to end.
[[nodiscard, gnu::always_inline]] inline bool headers_whole(const std::uint8_t* at, const std::uint8_t* stop,
                                                            std::int32_t count) noexcept {
  FieldReader in{at, stop};
  for (Bytes name, value; count > 0; --count)
    if (!record_format::header(in, name, value)) [[unlikely]]
      return false;
  return in.at == stop;
}

/// One record of magic 2. nullptr: not one (record_error tells why). `check`: its headers, too.
template <bool check = true>
[[nodiscard, gnu::always_inline]] inline const std::uint8_t* read_record(const std::uint8_t* at,
                                                                         const std::uint8_t* end, Record& out,
                                                                         std::int64_t& timestamp_delta,
                                                                         std::int32_t& offset_delta) noexcept {
  Bytes all;
  const std::uint8_t* const stop = read_nullable(at, end, all);
  if (!stop || all.empty()) [[unlikely]]
    return nullptr;
  FieldReader in{all.data(), stop};
  std::uint8_t attributes = 0;
  std::int32_t count = 0;
  if (!record_format::fields(in, attributes, timestamp_delta, offset_delta, out.key, out.value, count) || count < 0)
      [[unlikely]]
    return nullptr;
  out.header_count = count;
  out.headers = {in.at, static_cast<std::size_t>(stop - in.at)};
  if (check || count == 0) return headers_whole(in.at, stop, count) ? stop : nullptr;
  return stop;
}

/// Wraps from the largest to 0. Source: Kafka's DefaultRecordBatch.incrementSequence, overflow included.
[[nodiscard]] inline std::int32_t sequence_at(std::int32_t base, std::int32_t delta) noexcept {
  if (base < 0) return -1;
  const auto b = static_cast<std::uint32_t>(base), d = static_cast<std::uint32_t>(delta);
  const auto room = static_cast<std::int32_t>(0x7fffffffu - d);
  return static_cast<std::int32_t>(base > room ? d - (0x7fffffffu - b) - 1 : b + d);
}

[[nodiscard]] inline std::int64_t sum(std::int64_t a, std::int64_t b) noexcept {  // wraps, as Java's
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

template <class S>
[[nodiscard, gnu::always_inline]] inline Error walk_batch(Batch& batch, std::uint64_t payload_at,
                                                          const RecordOptions& options, Scratch& scratch,
                                                          S& sink) {
  if (batch.count == 0) return {};  // emptied by compaction: whatever follows isn't even decompressed
  Error codec_error;
  Bytes data = batch.payload;
  if (batch.codec == Codec::none) {
    batch.opened = data;
    batch.uncompressed = data.size();
  } else {
    data = open_payload(batch, payload_at, options, scratch, codec_error);
  }
  const std::uint64_t base = batch.codec == Codec::none ? payload_at : 0;
  const bool log_append = batch.timestamp_type == TimestampType::LogAppendTime;
  const std::int64_t first_offset = batch.base_offset, first_time = batch.base_timestamp, time = batch.max_timestamp;
  const std::int32_t first_sequence = batch.base_sequence, count = batch.count;
  const bool control = batch.control;

  const std::uint8_t* at = data.data();
  const std::uint8_t* const end = at + data.size();
  std::int32_t i = 0;
  for (; i < count; ++i) {
    Record record;
    std::int64_t timestamp_delta = 0;
    std::int32_t offset_delta = 0;
    const std::uint8_t* const next = read_record<!ChecksHeaders<S>>(at, end, record, timestamp_delta, offset_delta);
    if (!next) [[unlikely]]
      break;
    record.offset = sum(first_offset, offset_delta);
    record.timestamp = log_append ? time : sum(first_time, timestamp_delta);
    record.sequence = sequence_at(first_sequence, offset_delta);
    record.index = i;
    if (control) [[unlikely]]
      record.control_type = control_type(record.key);
    if constexpr (ChecksHeaders<S>) {
      if (!sink.record(static_cast<const Batch&>(batch), static_cast<const Record&>(record))) [[unlikely]]
        break;
    } else {
      sink.record(static_cast<const Batch&>(batch), static_cast<const Record&>(record));
    }
    at = next;
  }
  if (codec_error) return codec_error;
  if (i < count) return record_error(data, static_cast<std::uint64_t>(at - data.data()), base);
  if (at == end) return {};
  return {.code = Code::surplus,
          .limit = Limit::batch,
          .offset = base + static_cast<std::uint64_t>(at - data.data()),
          .have = static_cast<std::uint64_t>(end - at)};
}

template <class S>
[[nodiscard]] Error walk_message(Bytes set, Batch& batch, Bytes key, std::uint64_t payload_at,
                                 const RecordOptions& options, Scratch& scratch, S& sink) {
  Record record;
  if (batch.codec == Codec::none) {
    batch.count = 1;
    batch.uncompressed = batch.payload.size();
    batch.opened = batch.payload;
    record.offset = batch.base_offset;
    record.timestamp = batch.base_timestamp;
    record.key = key;
    record.value = batch.payload;
    if (batch.draft) [[unlikely]]
      add_draft_headers(set, batch, options, record);
    sink.record(static_cast<const Batch&>(batch), static_cast<const Record&>(record));
    return {};
  }
  InnerSet inner = open_inner(batch, payload_at, options, scratch);
  while (next_inner(inner, batch, record))
    sink.record(static_cast<const Batch&>(batch), static_cast<const Record&>(record));
  return inner.error;
}

template <class S>
[[gnu::always_inline]] inline void tell_batch(Batch& batch, const RecordOptions& options, Scratch& scratch,
                                              S& sink) {
  const Error error = sink.begin_batch(static_cast<const Batch&>(batch)) && options.open
                          ? walk_batch(batch, batch.position + batch_header, options, scratch, sink)
                          : Error{};
  sink.end_batch(static_cast<const Batch&>(batch), error);
}

/// An entry that is no batch to be opened: a message, or one with an error.
template <class S>
[[gnu::noinline]] void walk_other(Bytes set, Batch& batch, const Entry& entry, const RecordOptions& options,
                                  Scratch& scratch, S& sink) {
  Error error = entry.error;
  if (sink.begin_batch(static_cast<const Batch&>(batch)) && !error && options.open) {
    const std::uint64_t payload_at =
        batch.payload.data() ? static_cast<std::uint64_t>(batch.payload.data() - set.data()) : 0;
    error = walk_message(set, batch, entry.key, payload_at, options, scratch, sink);
    if (!error) error = entry.late;
  }
  sink.end_batch(static_cast<const Batch&>(batch), static_cast<const Error&>(error));
}

}  // namespace detail

/// read_records() of a set that is one sound batch of one uncompressed record with the time of its producer, as those
/// write it who don't linger: without loops, so that a sink whose events are inlined stays in registers. The CRC is
/// verified and the record opened. False: it is another set, and nothing was told.
template <detail::ChecksHeaders S>
[[nodiscard, gnu::always_inline]] inline bool read_lone_record(Bytes set, S& sink) {
  using namespace detail::batch_format;
  if (set.size() < header_size || records_count.read(set) != 1 ||
      batch_length.read(set) != std::ssize(set) - std::int64_t{detail::log_overhead} || magic.read(set) != 2 ||
      (attributes.read(set) & ~transactional_bit) != 0 || crc32c(set.subspan(crc.end)) != crc.read(set)) [[unlikely]]
    return false;
  Record record;
  std::int64_t timestamp_delta = 0;
  std::int32_t offset_delta = 0;
  const std::uint8_t* const end = set.data() + set.size();
  if (detail::read_record<false>(set.data() + detail::batch_header, end, record, timestamp_delta, offset_delta) != end)
      [[unlikely]]
    return false;
  Batch batch = detail::plain_batch(set, 0, {.verify_crc = true});
  batch.opened = batch.payload;
  batch.uncompressed = batch.payload.size();
  record.offset = detail::sum(batch.base_offset, offset_delta);
  record.timestamp = detail::sum(batch.base_timestamp, timestamp_delta);
  record.sequence = detail::sequence_at(batch.base_sequence, offset_delta);
  if (!sink.begin_batch(batch) || sink.record(batch, record)) [[likely]] {
    sink.end_batch(batch, Error{});
  } else {
    sink.end_batch(batch, detail::record_error(batch.payload, 0, detail::batch_header));
  }
  return true;
}

/// Reads all of a record set (the bytes of a `records` field, a log segment, a snapshot) into a sink (see RecordSink).
/// What Kafka's readers refuse gives an error on its batch, with the records before it; the next batch is read all the
/// same where its place is known. Records of a batch with a wrong CRC are given: the batch says so.
/// Without memory to decompress, the error of the batch is noMemory. An exception from the sink passes through.
/// The sink may not use `scratch` while it is called. Cost: about 40 clock ticks a small record, besides CRC and codec.
template <class S>
void read_records(Bytes record_set, const RecordOptions& options, Scratch& scratch, S& sink) {
  for (std::uint64_t at = 0; at < record_set.size();) {
    const std::uint64_t size = detail::sound_size(record_set.subspan(at), options);
    Batch batch = size != 0 ? detail::sound_batch({&record_set[at], size}, at, options) : Batch{};
    at += size;
    if (size == 0) [[unlikely]] {
      const detail::Entry entry = detail::read_entry(record_set, at, options, batch);
      if (entry.partial) return sink.partial(record_set.size() - at, entry.need);
      at = entry.end;
      if (entry.error || batch.magic != 2 || batch.draft) {
        detail::walk_other(record_set, batch, entry, options, scratch, sink);
        continue;
      }
    }
    detail::tell_batch(batch, options, scratch, sink);
  }
}

}  // namespace kparse
