// SPDX-License-Identifier: MIT
#include "analysis/incidents/rows.h"

#include "analysis/incidents/log.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/packet.h"

namespace kparse::analysis::incidents {

Period Period::widened(std::int64_t before, std::int64_t after) const noexcept {
  const auto valid = [](std::int64_t ns) { return std::clamp(ns, -capture::max_time_ns, capture::max_time_ns); };
  return {valid(saturated_difference(from, before)), valid(saturated_sum(to, after))};
}

PeriodSet::PeriodSet(std::vector<Period> periods) : periods_(std::move(periods)) {
  sort_rows(periods_, {}, &Period::from);
  for (std::size_t i = 1; i < periods_.size(); ++i) periods_[i].to = std::max(periods_[i].to, periods_[i - 1].to);
}

std::int64_t PeriodSet::reach(std::int64_t time_ns) const {
  const auto later = std::ranges::upper_bound(periods_, time_ns, {}, &Period::from);
  return later == periods_.begin() ? INT64_MIN : (later - 1)->to;
}

AnyRow joined(const AnyRows& rows) {
  const auto all = std::make_shared<Episode>(*rows.front()->saved);
  for (std::size_t i = 1; i < rows.size(); ++i) join(*all, *rows[i]->saved);
  const AnyRow& first = *rows.front();
  return {all->first, all->last, all->open, first.subject, all};
}

std::set<std::string> distinct(const AnyRows& rows, std::string Subject::* member) {
  std::set<std::string> values;
  for (const AnyRow* row : rows) values.insert(row->subject->*member);
  values.erase("");
  return values;
}

std::string only(const std::set<std::string>& values) { return values.size() == 1 ? *values.begin() : std::string(); }

double part_in(const AnyRow& row, double amount, const Period& period) {
  if (row.length() > 0) return amount * row.period().overlap(period) / row.length();
  return period.contains(row.first.time_ns) ? amount : 0;
}

}  // namespace kparse::analysis::incidents
