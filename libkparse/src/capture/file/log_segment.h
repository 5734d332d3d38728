// SPDX-License-Identifier: MIT
// Finds the record batches in a broker's log segment, which is batches one after another and nothing else.
// Source: Kafka's FileLogInputStream, DefaultRecordBatch and LegacyRecord.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "capture/file/window.h"
#include "kparse/bytes.h"

namespace kparse::capture {

inline constexpr std::string_view log_segment_advice =
    "is a Kafka log segment, not a capture. Read it on its own, as a plain file, with kparse records";

/// It starts with a plausible header of a batch, or of a message with magic 0 or 1. 61 bytes are enough.
[[nodiscard]] bool starts_log_segment(Bytes head) noexcept;
/// What follows the 20 digits with which Kafka starts the names of a segment's files, such as ".log". Otherwise empty.
[[nodiscard]] std::string_view log_file_suffix(std::string_view path) noexcept;

/// A batch, or bytes that are none.
struct LogPiece {
  enum class Kind : std::uint8_t {
    batch,      ///< Its length is right, but its CRC may be wrong.
    torn,       ///< The start of a batch, followed by zeros at most.
    too_large,  ///< It starts with a batch that exceeds the limit.
    damaged,
  };
  Kind kind = Kind::batch;
  std::uint64_t position = 0, size = 0;
  Bytes bytes = {};  ///< Only of a batch. Valid until the next call of the reader.
};

/// After damage, reading resumes at the next batch that has a right CRC and a higher offset. Zeros at the end, as in a
/// preallocated segment, are ignored. It holds one batch in memory, and its work is linear in the input's size.
class LogSegmentReader {
 public:
  /// `source` must outlive this object. `largest_batch` is in bytes, as stored.
  LogSegmentReader(ByteSource& source, std::uint64_t largest_batch) : window_(source), largest_batch_(largest_batch) {}

  /// Nothing at the end. Throws std::bad_alloc.
  [[nodiscard]] std::optional<LogPiece> next();

 private:
  /// The next `size` bytes, or fewer at the end.
  Bytes peek(std::uint64_t size);
  /// The batch that starts here, or nothing.
  Bytes batch_here(bool after_damage);
  std::optional<LogPiece> skip_damage();

  Window window_;
  std::uint64_t largest_batch_;
  std::uint64_t wasted_ = 0;       ///< Bytes that were checked in vain.
  std::int64_t last_offset_ = -1;  ///< Of the last batch with a right CRC.
  bool ended_ = false;
};

}  // namespace kparse::capture
