// SPDX-License-Identifier: GPL-2.0-or-later
// A record set as plain rows, read by the library before Wireshark is told anything. In storage that is kept for the
// next one; a row's views live until the next call.
#pragma once

#include <cstdint>
#include <span>

#include "kparse/records.h"
#include "pdu.h"
#include "model/consumers/aborted_batches.h"
#include "model/fate/fate_evidence.h"
#include "base/wire/batch_header.h"

namespace kparse::dissector {

/// A records field of a body.
struct RecordSet {
  std::string_view name{};           ///< of its topic; "" unknown
  const std::uint8_t* id = nullptr;  ///< of its topic, if the message has it
  std::int32_t partition = -1;
  Bytes bytes{};
  const Pdu* message = nullptr;
  std::uint32_t position = 0;  ///< of `bytes` in the message, from its size field; 0 in an embedded message
  bool cut = false;            ///< the capture lacks its end
  bool first = false;          ///< No earlier set of the message has any bytes.
  std::uint64_t size = 0;      ///< with what the capture lacks

  [[nodiscard]] bool produced() const noexcept { return message->kind == Pdu::Kind::request; }
  /// Its response has no request, so the partition is unknown and only the metadata log is named.
  [[nodiscard]] bool unmatched() const noexcept { return message->has_unmatched_batches; }
};

/// For the outermost message that was decoded last.
[[nodiscard]] AbortedBatches& aborted_batches();
/// `position` is that of the batch in the set.
[[nodiscard]] inline bool is_aborted(const RecordSet& set, const Batch& batch, std::uint64_t position) {
  return batch.transactional && aborted_batches().contains(set.bytes.data() + position);
}

/// Where a batch, or an outer message, stands in the set.
struct BatchPlace {
  std::uint64_t at;
  std::uint64_t size;
};

struct BatchPlaces {
  std::span<const BatchPlace> batches;
  std::uint64_t partial_at = 0, partial = 0,
                need = 0;  ///< rest that is no whole batch; `need` bytes of a whole one or 0
  bool complete = true;    ///< false: no memory for all
};
/// Opens nothing, checks no CRC.
[[nodiscard]] BatchPlaces find_batches(Bytes set);

struct RecordCount {
  std::uint64_t records = 0, filtered = 0, aborted = 0;
  std::uint64_t surplus = 0;  ///< beyond kparse.max_records
  bool malformed = false;
  std::uint64_t unreadable = 0, bad_crc = 0;  ///< batches
};
/// Adds a set's records to `count`.
void count_records(const RecordSet&, const RecordOptions&, RecordCount& count);

/// Whether a readable batch is a CutBatch, whose records are unverified.
[[nodiscard]] inline bool is_cut(const Batch& b) noexcept {
  return b.magic == 2 && !b.draft && b.payload.size() + detail::batch_header < static_cast<std::size_t>(b.batch_length) + log_overhead;
}

/// Where a record ends that begins at `at` of its opened batch.
[[nodiscard]] inline std::uint32_t record_end(const Batch& b, const Record& r, std::uint32_t at) noexcept {
  if (b.magic == 2 && !b.draft) return static_cast<std::uint32_t>(r.headers.data() + r.headers.size() - b.opened.data());
  if (b.codec == Codec::none) return static_cast<std::uint32_t>(b.opened.size());
  return at + std::uint32_t{log_overhead} + static_cast<std::uint32_t>(message_format::message_size.read(b.opened.subspan(at)));
}

struct RecordRow {
  Record record;
  std::uint32_t at = 0;  ///< of its first byte in the opened batch
  std::uint32_t size = 0;
};

struct OpenedBatch {
  Batch batch;  ///< `opened`: what records' places count from
  Error error;
  std::span<const RecordRow> records;
  std::uint64_t left_out = 0;  ///< records past the limit, or that there was no memory for
  std::uint64_t filtered = 0;  ///< records that the preferences hide
  bool has_credential = false;  ///< in any record that could be read, if `search` was set
  std::int32_t intact = 0;     ///< records that could be read
  std::uint32_t intact_end = 0;  ///< where they end in the opened batch
};
/// The same as read_batch(), for a batch that is readable.
[[nodiscard]] OpenedBatch read_cut_batch(const RecordSet&, const CutBatch&, const RecordOptions&, unsigned max_records, bool search);
/// `entry`: the bytes of one place. `open`: its records, too, at most `max_records` of them (0: all).
[[nodiscard]] OpenedBatch read_batch(const RecordSet&, Bytes entry, const RecordOptions&, unsigned max_records, bool search = false);

}  // namespace kparse::dissector
