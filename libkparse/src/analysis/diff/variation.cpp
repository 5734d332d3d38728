// SPDX-License-Identifier: MIT
#include "analysis/diff/variation.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <numeric>

namespace kparse::analysis::diff {
namespace {

/// In standard deviations. Chance exceeds it once in 16,000 tests, and one comparison makes a few hundred.
constexpr double least_deviations = 4;
/// Neighbouring buckets of latency are not independent, so their ranks must differ more.
constexpr double least_rank_deviations = 5;
/// With fewer blocks, one lasting change of level would look like a burst.
constexpr std::size_t least_blocks = 8;

/// The likelihood ratio test for two Poisson rates, in standard deviations.
double deviations(double a, double a_per, double b, double b_per) noexcept {
  const double rate = (a + b) / (a_per + b_per);
  const auto term = [rate](double seen, double per) { return seen > 0 ? seen * std::log(seen / (rate * per)) : 0; };
  return std::sqrt(std::max(0.0, 2 * (term(a, a_per) + term(b, b_per))));
}

/// The variance of `blocks` equal parts, over their mean. It is taken from the differences between neighbours, to which
/// a lasting change adds only once.
double dispersion(const std::vector<double>& buckets, std::size_t blocks, double total) {
  const double width = static_cast<double>(buckets.size()) / static_cast<double>(blocks);
  double squares = 0;
  double previous = 0;
  for (std::size_t i = 0; i < blocks; ++i) {
    const auto first = buckets.begin() + static_cast<std::ptrdiff_t>(i * buckets.size() / blocks);
    const auto last = buckets.begin() + static_cast<std::ptrdiff_t>((i + 1) * buckets.size() / blocks);
    const double sum = std::accumulate(first, last, 0.0) * width / static_cast<double>(last - first);
    if (i > 0) squares += (sum - previous) * (sum - previous);
    previous = sum;
  }
  return squares / (2 * total);
}

}  // namespace

double factor_between(double a, double b) noexcept {
  const double low = std::min(a, b);
  const double high = std::max(a, b);
  if (high <= 0) return 1;
  return low * one_side_only <= high ? one_side_only : high / low;
}

Verdict judge(const Rate& a, const Rate& b, double least_factor) noexcept {
  if (a.per <= 0 || b.per <= 0 || factor_between(a.value(), b.value()) < least_factor) return Verdict::same;
  const double burst = std::max({1.0, a.count.burst, b.count.burst});
  const double found = deviations(a.count.total / burst, a.per, b.count.total / burst, b.per);
  return found >= least_deviations ? Verdict::different : Verdict::undecided;
}

bool outnumbers(const Rate& a, const Rate& b, double least_factor) noexcept {
  const Rate& many = a.count.total > b.count.total ? a : b;
  const Rate& few = a.count.total > b.count.total ? b : a;
  return many.count.total >= least_factor * few.count.total && many.value() >= least_factor * few.value();
}

double burst_of(const std::vector<double>& buckets) {
  const double total = std::accumulate(buckets.begin(), buckets.end(), 0.0);
  if (total <= 0) return 1;
  if (buckets.size() < least_blocks) return *std::ranges::max_element(buckets);
  double burst = std::max(1.0, dispersion(buckets, least_blocks, total));
  for (std::size_t blocks = buckets.size(); blocks > least_blocks; blocks /= 2)
    burst = std::max(burst, dispersion(buckets, blocks, total));
  return burst;
}

// The Mann-Whitney test.
bool consistently_above(const std::vector<double>& high, std::vector<double> low) {
  if (high.empty() || low.empty()) return false;
  std::ranges::sort(low);
  double wins = 0;
  for (const double value : high) wins += static_cast<double>(std::ranges::lower_bound(low, value) - low.begin());
  const auto m = static_cast<double>(high.size());
  const auto n = static_cast<double>(low.size());
  return wins - m * n / 2 >= least_rank_deviations * std::sqrt(m * n * (m + n + 1) / 12);
}

double median_of(std::vector<double> values) {
  std::ranges::sort(values);
  return values.empty() ? 0 : values[values.size() / 2];
}

}  // namespace kparse::analysis::diff
