// SPDX-License-Identifier: MIT
#include "analysis/html/steps.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <functional>
#include <utility>

#include "base/support/sort_rows.h"

namespace kparse::analysis::html {
namespace {

/// Fewer points would hide when something changed.
constexpr std::int64_t least_points = 14;
/// A line looks steady if three in four of its changes are within this share of its mean. The others may be real
/// events.
constexpr double steady_share = 0.25;

}  // namespace

Steps::Steps(const timeline::Timeline& timeline)
    : first_(timeline.first),
      buckets_(timeline.end - timeline.first),
      width_(std::int64_t{1} << std::bit_width(static_cast<std::uint64_t>(
                 std::min(1'000'000'000 / timeline.step_ns(), buckets_ / least_points) / 2))),
      bucket_seconds_(static_cast<double>(timeline.step_ns()) / 1e9) {}

template <class Join>
std::vector<Point> Steps::joined(const timeline::Values& values, const Join& join) const {
  std::vector<Point> points;
  for (std::int64_t from = -((first_ % width_ + width_) % width_); from < buckets_; from += width_) {
    const std::int64_t begin = std::max<std::int64_t>(from, 0), end = std::min(from + width_, buckets_);
    Point point{static_cast<double>(begin + end) / 2, std::nullopt};
    for (std::int64_t i = begin; i < end; ++i)
      if (const std::optional<double>& value = values[static_cast<std::size_t>(i)])
        point.value = join(point.value.value_or(0), *value);
    points.push_back(point);
  }
  return points;
}

std::vector<Point> Steps::maxima(const timeline::Values& values) const {
  return joined(values, [](double a, double b) { return std::max(a, b); });
}

std::vector<Point> Steps::rates(const timeline::Values& counts) const {
  std::vector<Point> points = joined(counts, [this](double rate, double count) { return rate + count / seconds(); });
  if (buckets_ < 2 * width_ + 2) return points;
  // The capture covers only a part of the first and the last step, so their rates would look like drops. Each gives way
  // to the nearest whole step, unless it is a burst that the chart would then lack.
  for (const auto& [point, begin] :
       {std::pair(&points.front(), std::int64_t{1}), {&points.back(), buckets_ - 1 - width_}}) {
    double rate = 0;
    for (std::int64_t i = begin; i < begin + width_; ++i)
      rate += counts[static_cast<std::size_t>(i)].value_or(0) / seconds();
    if (rate > point->value) *point = {static_cast<double>(2 * begin + width_) / 2, rate};
  }
  return points;
}

Steps Steps::steady_for(const std::vector<const timeline::Values*>& counts) const {
  for (Steps wider = *this; buckets_ / wider.width_ >= least_points; wider.width_ += width_) {
    double change = 0, mean = 0;
    for (const timeline::Values* line : counts) {
      const std::vector<Point> points = wider.joined(*line, std::plus());
      std::vector<double> changes;
      for (std::size_t i = 2; i + 1 < points.size(); ++i) {
        changes.push_back(std::abs(points[i].value.value_or(0) - points[i - 1].value.value_or(0)));
        mean += points[i].value.value_or(0) / static_cast<double>(points.size() - 3);
      }
      sort_rows(changes);
      change += changes[changes.size() * 3 / 4];
    }
    if (change <= steady_share * mean) return wider;
  }
  return *this;
}

}  // namespace kparse::analysis::html
