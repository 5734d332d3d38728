// SPDX-License-Identifier: MIT
// Whether two measurements differ by more than ordinary variation.
#pragma once

#include <cstdint>
#include <vector>

namespace kparse::analysis::diff {

/// Something that was counted.
struct Count {
  double total = 0;
  /// How much of it arrives at once. Counting noise depends on the number of such bursts, and not on the total.
  double burst = 1;
};

/// A count, and what it is a rate or a share of: seconds, requests or batches.
struct Rate {
  Count count;
  double per = 0;

  [[nodiscard]] double value() const noexcept { return per > 0 ? count.total / per : 0; }
};

enum class Verdict : std::uint8_t {
  same,
  undecided,  ///< The rates differ, but there are too few bursts to rule out chance.
  different,
};

/// The largest factor, which is also the one between something and nothing.
inline constexpr double one_side_only = 1000;

/// Rates whose ratio is below `least_factor` are the same.
[[nodiscard]] Verdict judge(const Rate& a, const Rate& b, double least_factor) noexcept;

/// Where something counts that only one side has, a stray case on the other side must not hide it. So it also counts
/// if it is this many times as frequent.
inline constexpr double nearly_one_side = 10;

/// Whether one side has `least_factor` times as many, both in all and as a rate. So neither a longer capture nor
/// something that happens once in each capture makes a difference.
[[nodiscard]] bool outnumbers(const Rate& a, const Rate& b, double least_factor) noexcept;

/// The larger divided by the smaller. It is at most `one_side_only`.
[[nodiscard]] double factor_between(double a, double b) noexcept;

/// Estimates Count::burst from the counts in consecutive buckets of time.
[[nodiscard]] double burst_of(const std::vector<double>& buckets);

/// Whether the values of `high` exceed those of `low` more consistently than by chance.
[[nodiscard]] bool consistently_above(const std::vector<double>& high, std::vector<double> low);

/// 0 without values.
[[nodiscard]] double median_of(std::vector<double> values);

}  // namespace kparse::analysis::diff
