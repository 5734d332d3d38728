// SPDX-License-Identifier: MIT
// Adding to a timeline's buckets, and widening them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "analysis/common/merge_limits.h"
#include "kparse/analysis/timeline.h"
#include "model/core/budget.h"

namespace kparse::analysis::timeline {

/// Adds empty buckets as needed. `number` must be within the timeline.
template <class Bucket>
Bucket& bucket_at(Buckets<Bucket>& buckets, std::int64_t number) {
  std::vector<Bucket>& values = buckets.values;
  if (values.empty()) buckets.first = number;
  if (number < buckets.first) {
    values.insert(values.begin(), static_cast<std::size_t>(buckets.first - number), Bucket());
    buckets.first = number;
  }
  const auto index = static_cast<std::size_t>(number - buckets.first);
  if (index >= values.size()) values.resize(index + 1);
  return values[index];
}

/// Adds `from`, whose buckets are narrower by a factor of 2 to the power of `doublings`.
template <class Bucket>
void add_buckets(Buckets<Bucket>& to, const Buckets<Bucket>& from, int doublings = 0) {
  if (doublings == 0) to.values.reserve(from.values.size());
  std::int64_t number = from.first;
  for (const Bucket& bucket : from.values) bucket_at(to, number++ >> doublings).merge(bucket);
}

inline void add_row(Row& to, const Row& from) {
  add_buckets(to.buckets, from.buckets);
  to.latency.merge(from.latency);
  add_buckets(to.waiting, from.waiting);
}

template <class Bucket>
[[nodiscard]] Bucket sum_of(const Buckets<Bucket>& buckets) noexcept {
  Bucket sum;
  for (const Bucket& bucket : buckets.values) sum.merge(bucket);
  return sum;
}

/// Extends the timeline to this time, widening its buckets if necessary. Returns the number of the time's bucket.
std::int64_t cover(Timeline& timeline, std::int64_t time_ns);

/// Each returns the row with this key, or the shared one if the table is full.
Row& broker_row(Timeline& timeline, const std::string& address, const model::Budget& budget);
Row& api_row(Timeline& timeline, std::int16_t key);

/// Sorts Timeline::lags and Timeline::unanswered, and applies their limits.
void keep_worst(Timeline& timeline);

}  // namespace kparse::analysis::timeline
