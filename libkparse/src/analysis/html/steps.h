// SPDX-License-Identifier: MIT
// The steps of a chart, each of which joins several buckets of the timeline.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/timeline/timeline_view.h"

namespace kparse::analysis::html {

struct Point {
  double x = 0;                 ///< In buckets from the start of the timeline.
  std::optional<double> value;  ///< Absent where nothing was measured.
};

/// Steps begin at multiples of their width since 1970, as the buckets do.
class Steps {
 public:
  /// At least a second wide unless the capture is very short, because clients send and poll by the second.
  explicit Steps(const timeline::Timeline& timeline);

  /// The narrowest steps in which these counts are steady, so that periodic traffic is no sawtooth. If there are none,
  /// the traffic does come in bursts, and the steps stay as they are.
  [[nodiscard]] Steps steady_for(const std::vector<const timeline::Values*>& counts) const;

  [[nodiscard]] double seconds() const { return static_cast<double>(width_) * bucket_seconds_; }
  [[nodiscard]] std::vector<Point> maxima(const timeline::Values& values) const;
  /// Counts for each second.
  [[nodiscard]] std::vector<Point> rates(const timeline::Values& counts) const;

 private:
  template <class Join>
  [[nodiscard]] std::vector<Point> joined(const timeline::Values& values, const Join& join) const;

  std::int64_t first_, buckets_, width_;  ///< In buckets.
  double bucket_seconds_;
};

}  // namespace kparse::analysis::html
