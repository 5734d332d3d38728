// SPDX-License-Identifier: MIT
// What a second reader wants to know of most records, kept up in the loop of whoever opens them: a call for each record
// would cost more than these few sums.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>

#include "kparse/records.h"

namespace kparse {

/// Sums of one batch. The derived class is called for what they don't tell.
class RecordSummary {
 public:
  virtual ~RecordSummary() = default;
  /// A record with a shorter value is never just counted as alike.
  static constexpr std::size_t short_value = 8;

  /// `like_before`: its headers are known to differ in nothing but the bytes of their values from those of the batch's
  /// last record that had any, and a traceparent among them is as valid or invalid.
  [[gnu::always_inline]] void add(const Record& r, bool like_before) noexcept {
    if (std::int64_t due = 0; __builtin_add_overflow(offset_, 1, &due) || r.offset != due) [[unlikely]]
      out_of_step(r.offset);
    offset_ = r.offset;
    if (r.timestamp < min_time_) [[unlikely]] {
      if (r.timestamp < 0 && min_time_ >= 0) negative_time_at_ = records_;
      min_time_ = r.timestamp;
    }
    if (r.timestamp > max_time_) max_time_ = r.timestamp;
    if (const std::size_t size = r.key.size() + r.value.size() + r.headers.size(); size > largest_) largest_ = size;
    if (r.key.empty()) {
      null_keys_ += !r.key.data();
    } else if (r.key[0] == 0) [[unlikely]] {
      key_begins_with_zero(r.key);
    }
    if (r.value.empty()) [[unlikely]] {
      null_values_ += !r.value.data();
      empty_values_ += r.value.data() && r.key.data();
    } else if (r.value[0] == 0) [[unlikely]] {
      value_begins_with_zero(r.value);
    }
    ++records_;
    if (r.header_count <= 0) return;
    if (!like_before || !count_alike(r)) [[unlikely]]
      headers(Record(r));  // a copy: the loop's own stays in registers
  }

 protected:
  void begin_sums(const Batch& b) noexcept {
    offset_ = static_cast<std::int64_t>(static_cast<std::uint64_t>(b.base_offset) - 1);
    min_time_ = std::numeric_limits<std::int64_t>::max();
    max_time_ = std::numeric_limits<std::int64_t>::min();
    largest_ = 0;
    records_ = null_keys_ = null_values_ = empty_values_ = 0;
    negative_time_at_ = -1;
    counting_ = false;
  }
  /// Of a record with the header names of the one before, and a traceparent as valid. False: not counted.
  [[gnu::always_inline]] bool count_alike(const Record& r) noexcept {
    if (!counting_ || r.value.size() < short_value) return false;
    ++alike_;
    return true;
  }

  /// It doesn't follow `offset_`. The record isn't in the sums yet.
  virtual void out_of_step(std::int64_t offset) noexcept = 0;
  virtual void key_begins_with_zero(Bytes) noexcept = 0;
  virtual void value_begins_with_zero(Bytes) noexcept = 0;
  /// It has some, and wasn't counted as alike.
  virtual void headers(const Record&) noexcept = 0;

  std::int64_t offset_ = 0;  ///< of the newest record
  std::int64_t min_time_ = 0, max_time_ = 0;
  std::size_t largest_ = 0;  ///< bytes of key, value and headers
  std::int32_t records_ = 0, null_keys_ = 0, null_values_ = 0;
  std::int32_t empty_values_ = 0;  ///< with a key
  std::int32_t negative_time_at_ = -1;

  bool counting_ = false;  ///< records that are alike go into `alike_`
  std::uint64_t alike_ = 0;
};

}  // namespace kparse
