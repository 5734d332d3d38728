// SPDX-License-Identifier: MIT
// Splits a batch, a record or an old message into its fields, as far as its bytes go. Nothing is verified.
// Source: Kafka's documentation, "Record Batch" and "Old Message Format".
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <utility>

#include "kparse/bytes.h"
#include "kparse/varint.h"
#include "base/wire/batch_header.h"

namespace kparse {

struct EntryField {
  std::string_view name;
  Bytes encoded;
  std::int64_t number = 0;  ///< Of data: its declared size, which is negative for null.
  bool is_data = false;
  Bytes data = {};

  [[nodiscard]] bool is_cut() const noexcept { return is_data && number > std::ssize(data); }
};

/// Each function reports fields and removes them from rest(). It returns false if the bytes end before its last field.
class EntryFields {
 public:
  EntryFields(Bytes bytes, std::function<void(const EntryField&)> report) : rest_(bytes), report_(std::move(report)) {}

  [[nodiscard]] Bytes rest() const noexcept { return rest_; }

  /// With a negative `magic`, only the fields that all formats share.
  bool header(int magic) {
    using Fixed = std::pair<std::string_view, std::size_t>;
    static constexpr Fixed batch[] = {
        {"baseOffset", 8},   {"batchLength", 4}, {"partitionLeaderEpoch", 4}, {"magic", 1},
        {"crc", 4},          {"attributes", 2},  {"lastOffsetDelta", 4},      {"baseTimestamp", 8},
        {"maxTimestamp", 8}, {"producerId", 8},  {"producerEpoch", 2},        {"baseSequence", 4},
        {"count", 4}};
    static constexpr Fixed message[] = {{"offset", 8}, {"messageSize", 4}, {"crc", 4},
                                        {"magic", 1},  {"attributes", 1},  {"timestamp", 8}};
    std::span<const Fixed> fields = batch;
    if (magic < 0) fields = fields.first(2);
    if (magic == 0 || magic == 1) fields = std::span(message).first(magic == 0 ? 5 : 6);
    return std::ranges::all_of(fields, [this](const Fixed& f) { return number(f.first, f.second); }) && magic >= 0;
  }

  /// What follows the header in formats 0 and 1.
  bool key_and_value() { return data("key", 4) && data("value", 4); }

  /// Also false if the record's length is wrong.
  bool record() {
    if (!number("length", varint)) return false;
    const std::int64_t length = value_;
    const std::int64_t before = std::ssize(rest_);
    if (!number("attributes", 1) || !number("timestampDelta", varint) || !number("offsetDelta", varint) ||
        !data("key", varint) || !data("value", varint) || !number("headerCount", varint))
      return false;
    for (std::int64_t left = value_; left > 0; --left)
      if (!data("header key", varint) || !data("header value", varint)) return false;
    return before - std::ssize(rest_) == length;
  }

  /// The size of the next record with its length, or 0 unless all of it is there.
  [[nodiscard]] std::size_t whole_record_size() noexcept {
    const std::size_t width = peek(varint);
    return width > 0 && value_ > 0 && value_ <= std::ssize(rest_.subspan(width))
               ? width + static_cast<std::size_t>(value_)
               : 0;
  }
  void skip_whole_records() noexcept {
    while (const std::size_t size = whole_record_size()) take(size);
  }

 private:
  static constexpr std::size_t varint = 0;  ///< In place of a width.

  /// Reads a number into `value_`. Returns its width, or 0 if it is not there.
  std::size_t peek(std::size_t width) noexcept {
    if (rest_.empty() || rest_.size() < width) return 0;
    if (width == varint) {
      const std::uint8_t* const end = read_varlong(rest_.data(), rest_.data() + rest_.size(), value_);
      return end == nullptr ? 0 : static_cast<std::size_t>(end - rest_.data());
    }
    std::uint64_t bits = rest_[0] >= 0x80 ? UINT64_MAX : 0;
    for (const std::uint8_t byte : rest_.first(width)) bits = bits << 8 | byte;
    value_ = static_cast<std::int64_t>(bits);
    return width;
  }

  Bytes take(std::size_t size) noexcept {
    const Bytes taken = rest_.first(size);
    rest_ = rest_.subspan(size);
    return taken;
  }

  bool number(std::string_view name, std::size_t width) {
    width = peek(width);
    if (width > 0) report_({name, take(width), name == "crc" ? value_ & 0xffffffff : value_});
    return width > 0;
  }

  bool data(std::string_view name, std::size_t width) {
    width = peek(width);
    if (width == 0) return false;
    const auto size = std::clamp<std::int64_t>(value_, 0, std::ssize(rest_.subspan(width)));
    const Bytes encoded = take(width + static_cast<std::size_t>(size));
    report_({name, encoded, value_, true, encoded.subspan(width)});
    return value_ <= size;
  }

  Bytes rest_;
  std::function<void(const EntryField&)> report_;
  std::int64_t value_ = 0;
};

/// What the start of a batch or message says about its layout.
struct EntryStart {
  int magic = -1;  ///< Negative if the bytes end before it.
  int codec = 0;
  /// False for other bytes, such as a KIP-82 draft's message, and for a batch that the broker has cut.
  bool is_cut = false;

  /// `missing` is how many bytes the record set lacks after `bytes`.
  EntryStart(Bytes bytes, std::uint64_t missing) noexcept {
    if (bytes.size() < batch_length_end) return;
    const std::int64_t lacks =
        std::int64_t{load_be<std::int32_t>(&bytes[batch_length_at])} - std::ssize(bytes.subspan(batch_length_end));
    if (bytes.size() > batch_magic_at) magic = bytes[batch_magic_at];
    const std::size_t codec_at = magic == 2 ? 22 : 17;
    if (bytes.size() > codec_at) codec = bytes[codec_at] & 0x87;
    const bool unused_attributes = magic == 2 && bytes.size() > 21 && bytes[21] != 0;
    is_cut =
        lacks > 0 && static_cast<std::uint64_t>(lacks) <= missing && magic <= 2 && codec <= 4 && !unused_attributes;
  }
};

}  // namespace kparse
