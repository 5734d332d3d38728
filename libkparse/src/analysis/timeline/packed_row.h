// SPDX-License-Identifier: MIT
// A row of the timeline while it is being counted.
#pragma once

#include <cstdint>
#include <vector>

#include "kparse/analysis/timeline.h"

namespace kparse::analysis::timeline {

/// A bucket of a timeline, in a form that stays valid when the timeline widens its buckets.
struct Moment {
  std::int64_t step = 0;  ///< Where the bucket begins, in units of Timeline::least_step_ns.
  int doublings = 0;      ///< Of the timeline so far.
};

/// A Row's buckets take 12 KiB, and are mostly zeros and small numbers. This keeps all but the newest as varints.
class PackedRow {
 public:
  Counts& at(const Moment& moment) {
    if (step_ != moment.step) [[unlikely]]
      open(moment);
    return newest_;
  }
  [[nodiscard]] bool empty() const noexcept { return step_ == no_step; }
  /// `doublings` are those of the row's timeline, which must cover all moments.
  void add_to(Row& row, int doublings) const;

  Histogram latency;

 private:
  static constexpr std::int64_t no_step = INT64_MIN;

  void open(const Moment& moment);
  void pack(std::int64_t step, const Counts& counts);
  [[nodiscard]] Buckets<Counts> unpack(int doublings) const;

  std::int64_t step_ = no_step;
  Counts newest_;
  std::vector<std::uint8_t> packed_;
  std::int64_t packed_step_ = 0, packed_buckets_ = 0;
};

}  // namespace kparse::analysis::timeline
