// SPDX-License-Identifier: MIT
#include "top/columns.h"

#include <algorithm>
#include <cmath>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"
#include "kparse/schema.h"

namespace kparse::top {
namespace {

template <std::uint64_t Counts::* count>
std::string rate_cell(const Sample& sample, const Row& row) {
  return rate_text(sample.rate(row.counts.*count));
}

template <std::uint64_t Counts::* count>
std::string byte_rate_cell(const Sample& sample, const Row& row) {
  return byte_rate_text(sample.rate(row.counts.*count));
}

template <std::optional<std::int64_t> Row::* latency>
std::string latency_cell(const Sample& /*sample*/, const Row& row) {
  const std::optional<std::int64_t>& ns = row.*latency;
  return ns ? human_interval(*ns) : "–";
}

template <std::optional<std::int64_t> Row::* number>
std::string number_cell(const Sample& /*sample*/, const Row& row) {
  const std::optional<std::int64_t>& value = row.*number;
  return value ? human_count(static_cast<std::uint64_t>(*value)) : "–";
}

std::string lag_cell(const Sample& sample, const Row& row) {
  return (row.lag && row.partial ? "≥ " : "") + number_cell<&Row::lag>(sample, row);
}

/// What is not known counts as less than zero.
std::int64_t sort_value(const Row& row, Sort sort) noexcept {
  switch (sort) {
    case Sort::requests:
      return static_cast<std::int64_t>(row.counts.requests);
    case Sort::produced:
      return static_cast<std::int64_t>(row.counts.produced_bytes);
    case Sort::fetched:
      return static_cast<std::int64_t>(row.counts.fetched_bytes);
    case Sort::commits:
      return static_cast<std::int64_t>(row.counts.commits);
    case Sort::errors:
      return static_cast<std::int64_t>(row.counts.errors);
    case Sort::members:
      return row.members.value_or(-1);
    case Sort::lag:
      return row.lag.value_or(-1);
    case Sort::latency:
      return row.p99_ns.value_or(-1);
    case Sort::name:
      break;
  }
  return 0;
}

}  // namespace

std::vector<Figure> figures_of(By by) {
  const Figure requests{"req/s", 5, Sort::requests, 1, rate_cell<&Counts::requests>};
  const Figure p50{"p50", 7, {}, 6, latency_cell<&Row::p50_ns>};
  const Figure p99{"p99", 7, Sort::latency, 2, latency_cell<&Row::p99_ns>};
  const Figure errors{"err/s", 5, Sort::errors, 0, rate_cell<&Counts::errors>};
  if (by == By::group) {
    return {requests,
            {"members", 7, Sort::members, 4, number_cell<&Row::members>},
            {"commits/s", 9, Sort::commits, 5, rate_cell<&Counts::commits>},
            {"lag", 7, Sort::lag, 3, lag_cell},
            p50,
            p99,
            errors};
  }
  return {requests,
          {"produced/s", 10, Sort::produced, 3, byte_rate_cell<&Counts::produced_bytes>},
          {"rec/s", 5, {}, 7, rate_cell<&Counts::produced_records>},
          {"fetched/s", 9, Sort::fetched, 4, byte_rate_cell<&Counts::fetched_bytes>},
          {"rec/s", 5, {}, 7, rate_cell<&Counts::fetched_records>},
          p50,
          p99,
          errors};
}

std::vector<Sort> sorts_of(By by) {
  std::vector<Sort> sorts = {Sort::name};
  for (const Figure& figure : figures_of(by))
    if (figure.sort) sorts.push_back(*figure.sort);
  return sorts;
}

std::vector<const Row*> arrange(const Sample& sample, const Arrangement& how, bool with_idle) {
  std::vector<const Row*> rows;
  for (const Row& row : sample.tables[place(how.by)])
    if (with_idle || row.active || row.members > 0 || row.lag > 0) rows.push_back(&row);
  sort_rows(rows, [&how](const Row* a, const Row* b) {
    if (a->key.traffic != b->key.traffic) return a->key.traffic < b->key.traffic;
    if (how.reverse) std::swap(a, b);
    const std::int64_t first = sort_value(*a, how.sort), second = sort_value(*b, how.sort);
    return first != second ? first > second : a->key < b->key;
  });
  return rows;
}

std::string rate_text(double rate) {
  if (rate == 0) return "0";
  if (rate < 0.05) return "<0.1";
  if (rate < 9.95) return format_text("{:.1f}", rate);
  if (rate < 999.5) return format_text("{:.0f}", rate);
  constexpr std::string_view prefixes = "kMGT";
  std::size_t prefix = 0;
  for (rate /= 1000; rate >= 999.5 && prefix + 1 < prefixes.size(); rate /= 1000) ++prefix;
  const int decimals = rate < 9.995 ? 2 : (rate < 99.95 ? 1 : 0);
  return format_text("{:.{}f}{}", rate, decimals, prefixes[prefix]);
}

std::string byte_rate_text(double rate) {
  return rate > 0 && rate < 0.5 ? "<1 B" : human_bytes(static_cast<std::uint64_t>(std::llround(rate)));
}

std::string error_text(std::int16_t code) {
  if (code == 0) return "";
  const std::string_view name = error_name(code);
  return name.empty() ? format_text("error {}", code) : std::string(name);
}

}  // namespace kparse::top
