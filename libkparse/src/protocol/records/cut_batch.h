// SPDX-License-Identifier: MIT
// Reads the whole records of a batch whose end is missing. They are unverified, because the CRC covers the whole batch.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/wire/batch_header.h"
#include "kparse/record_walk.h"

namespace kparse {

/// What read_records() reports as partial, at the end of a record set that a capture or a paste has cut.
class CutBatch {
 public:
  /// `set` is what is left of a record set of `set_size` bytes, and the last `partial` bytes of it are no whole batch.
  CutBatch(Bytes set, std::uint64_t partial, std::uint64_t set_size = UINT64_MAX) noexcept
      : bytes_(set.last(partial)), position_(set.size() - partial) {
    if (bytes_.size() < message_format::attributes.end) return;
    const std::int64_t size = batch_format::batch_length.read(bytes_) + std::int64_t{log_overhead};
    // A batch that overruns its set was cut by the broker, and the consumer discards it.
    cut_ = size > std::ssize(bytes_) && position_ + static_cast<std::uint64_t>(size) <= set_size;
  }

  /// Whether it has the whole header of a batch in format 2.
  [[nodiscard]] bool readable() const noexcept {
    // Unused attributes and a negative count tell other bytes, such as a KIP-82 draft's message, from a batch.
    return cut_ && bytes_.size() >= batch_format::header_size && batch_format::magic.read(bytes_) == 2 &&
           batch_format::has_known_attributes(bytes_) && batch_format::records_count.read(bytes_) >= 0;
  }
  /// Whether it is a compressed message in format 0 or 1. It may hide many records, whose offsets count from the last.
  [[nodiscard]] bool is_old_wrapper() const noexcept {
    return cut_ && message_format::magic.read(bytes_) < 2 && is_compressed(message_format::attributes.read(bytes_));
  }
  /// For the user, if read() gave `records` records. Empty unless compression hides all of them.
  [[nodiscard]] std::string_view remark(std::uint64_t records) const noexcept {
    if (is_old_wrapper()) return "a compressed message in format 0 or 1 cannot be read without its end";
    const bool hidden = readable() && records == 0 && is_compressed(batch_format::attributes.read(bytes_));
    return hidden ? "no whole record can be decompressed from this part of the batch" : "";
  }

  /// If it is readable(), gives the sink one batch with `crc_checked` false, as read_records() does. Running out of
  /// bytes is no error. Compressed data yields what its codec has finished, which for most is whole blocks.
  template <class S>
  void read(const RecordOptions& options, Scratch& scratch, S& sink) const {
    if (!readable()) return;
    Batch batch = detail::sound_batch(bytes_, position_, {.verify_crc = false});
    batch.batch_length = batch_format::batch_length.read(bytes_);
    Error error;
    if (sink.begin_batch(static_cast<const Batch&>(batch)) && options.open)
      error = detail::walk_batch(batch, position_ + detail::batch_header, options, scratch, sink);
    sink.end_batch(static_cast<const Batch&>(batch), follows_from_cut(batch, error) ? Error{} : error);
  }

 private:
  static bool is_compressed(int attributes) noexcept { return (attributes & batch_format::compression_bits) != 0; }

  static bool follows_from_cut(const Batch& batch, const Error& error) noexcept {
    if (error.code == Code::truncated) return error.limit != Limit::record && error.limit != Limit::header;
    // A raw snappy block that is cut looks like one that is damaged.
    return error.code == Code::corrupt && batch.codec == Codec::snappy && !batch.xerial;
  }

  Bytes bytes_;
  std::uint64_t position_;
  bool cut_ = false;
};

}  // namespace kparse
