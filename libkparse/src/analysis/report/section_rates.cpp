// SPDX-License-Identifier: MIT
#include "analysis/report/section_rates.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "analysis/report/text_parts.h"
#include "base/support/format.h"
#include "base/support/saturate.h"

namespace kparse::analysis::report {
namespace {

std::uint64_t rounded_rate(double rate) { return static_cast<std::uint64_t>(std::min(std::round(rate), 1e19)); }

}  // namespace

Rates::Rates(const RunStats& run) {
  std::set<std::pair<std::int64_t, std::int64_t>> periods;
  for (const capture::FileInfo& file : run.inputs)
    if (file.first_time && file.last_time) periods.emplace(*file.first_time, *file.last_time);
  std::int64_t counted_until = run.selected.from_ns.value_or(INT64_MIN);
  for (const auto& [first, last] : periods) {
    const std::int64_t from = std::max(first, counted_until), to = std::min(last, run.selected.to_ns.value_or(last));
    if (to <= from) continue;
    seconds_ += static_cast<double>(saturated_difference(to, from)) / 1e9;
    counted_until = to;
  }
}

std::string Rates::count(std::uint64_t n) const {
  if (n == 0) return std::string(none);
  const double rate = static_cast<double>(n) / seconds_;
  if (rate < 0.1) return "< 0.1";
  return rate < 100 ? format_text("{:.1f}", rate) : human_count(rounded_rate(rate));
}

std::string Rates::bytes(std::uint64_t n) const {
  if (n == 0) return std::string(none);
  const double rate = static_cast<double>(n) / seconds_;
  return rate < 1 ? "< 1 B" : human_bytes(rounded_rate(rate));
}

}  // namespace kparse::analysis::report
