// SPDX-License-Identifier: MIT
// Tells which of a batch's time fields is wrong, from their ratios and the capture's clock. All times are milliseconds.
#pragma once

#include <algorithm>
#include <cmath>
#include <string_view>

#include "checks/lint/passes/facts.h"

namespace kparse::lint {

/// Earlier times are in the first weeks of 1970: a clock or a field was never set, or counts seconds.
inline constexpr std::int64_t earliest_real_time = 5'000'000'000;

/// A double cannot overflow, and is exact for all real times.
[[nodiscard]] inline double ms_between(std::int64_t from, std::int64_t to) noexcept {
  return static_cast<double>(to) - static_cast<double>(from);
}

[[nodiscard]] inline bool agrees_with_clock(std::int64_t time, std::int64_t now) noexcept {
  constexpr double tolerance = 300'000;  // Retries, and clocks that differ.
  return now >= earliest_real_time && std::abs(ms_between(now, time)) <= tolerance;
}

/// For a batch whose maxTimestamp differs from its records: what is wrong with the records' times. Empty if nothing
/// speaks against them.
[[nodiscard]] inline std::string_view mistake_in_record_times(const BatchFacts& f, std::int64_t now) noexcept {
  const Batch& b = f.batch;
  if (b.max_timestamp < earliest_real_time) return {};
  const double stated = ms_between(b.base_timestamp, b.max_timestamp);
  const double delta = ms_between(b.base_timestamp, f.max_time);
  if (delta == static_cast<double>(b.max_timestamp)) return "whole timestamps in place of timestamp deltas";
  if (stated > 0 && delta == 0 && ms_between(f.min_time, b.base_timestamp) == stated)
    return "timestamp deltas with the wrong sign";
  if (!agrees_with_clock(b.max_timestamp, now)) return {};
  if (f.max_time < earliest_real_time) return "a wrong baseTimestamp";
  // Records may be old, but not from the future. The margin allows for a producer whose clock is ahead.
  const double margin = 500 + 2 * std::max(ms_between(now, b.max_timestamp), 0.0);
  if (ms_between(now, f.max_time) <= margin) return {};
  if (ms_between(now, b.base_timestamp) > margin) return "a baseTimestamp in the future";
  if (stated > 0 && std::abs(delta / 1e3 - stated) < 1) return "timestamp deltas in microseconds";
  if (stated > 1 && std::abs(delta / 1e6 - stated) < 1) return "timestamp deltas in nanoseconds";
  return "timestamp deltas that reach into the future";
}

}  // namespace kparse::lint
