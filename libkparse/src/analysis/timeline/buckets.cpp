// SPDX-License-Identifier: MIT
#include "analysis/timeline/buckets.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "base/support/saturate.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::timeline {
namespace {

void widen(Timeline& timeline, int doublings) {
  if (doublings <= 0) return;
  Timeline::each_series(timeline, [doublings](auto& buckets) {
    const auto narrow = std::exchange(buckets, {});
    add_buckets(buckets, narrow, doublings);
  });
  timeline.doublings = static_cast<std::uint8_t>(timeline.doublings + doublings);
  if (timeline.first == timeline.end) return;
  timeline.first >>= doublings;
  timeline.end = ((timeline.end - 1) >> doublings) + 1;
}

/// Extends the timeline to the buckets from `first` to `last`. Returns how often it had to double their width.
int include(Timeline& timeline, std::int64_t first, std::int64_t last) {
  if (timeline.first != timeline.end) {
    first = std::min(first, timeline.first);
    last = std::max(last, timeline.end - 1);
  }
  int doublings = 0;
  while ((last >> doublings) - (first >> doublings) >= Timeline::max_buckets) ++doublings;
  timeline.first = first;
  timeline.end = last + 1;
  widen(timeline, doublings);
  return doublings;
}

template <class Key>
Row& row_of(Timeline& timeline, std::map<Key, Row>& rows, const Key& key, const Key& other, const char* table,
            std::size_t limit) {
  if (rows.size() < limit || rows.contains(key)) return rows[key];
  merge_limits(timeline.limits, {{table, limit, 1}});
  return rows[other];
}

void add_groups(Timeline& to, const Timeline& from, std::size_t limit) {
  for (const auto& [name, lag] : from.groups) {
    GroupLag& group = to.groups[name];
    if (group.cluster_id.empty()) group.cluster_id = lag.cluster_id;
    add_buckets(group.buckets, lag.buckets);
    if (group.at.packet != 0 && lag.peak <= group.peak) continue;
    group.peak = lag.peak;
    group.at = lag.at;
  }
  if (to.groups.size() <= limit) return;
  std::vector<std::pair<std::int64_t, std::string>> peaks;
  peaks.reserve(to.groups.size());
  for (const auto& [name, lag] : to.groups) peaks.emplace_back(lag.peak, name);
  sort_rows(peaks, std::greater());
  for (std::size_t i = limit; i < peaks.size(); ++i) to.groups.erase(peaks[i].second);
  merge_limits(to.limits, {{"groups of the timeline", limit, peaks.size() - limit}});
}

}  // namespace

void Counts::merge(const Counts& other) noexcept {
  requests += other.requests;
  responses += other.responses;
  errors += other.errors;
  request_bytes += other.request_bytes;
  response_bytes += other.response_bytes;
  produced += other.produced;
  fetched += other.fetched;
  replicated += other.replicated;
  throttle_ms += other.throttle_ms;
  timed += other.timed;
  latency_sum = saturated_sum(latency_sum, other.latency_sum);
  latency_max = std::max(latency_max, other.latency_max);
}

void Sample::merge(const Sample& other) noexcept {
  count += other.count;
  max = std::max(max, other.max);
}

std::int64_t cover(Timeline& timeline, std::int64_t time_ns) {
  const std::int64_t step = timeline.step_ns();
  const std::int64_t number = time_ns / step - (time_ns % step < 0 ? 1 : 0);
  if (number >= timeline.first && number < timeline.end) return number;
  return number >> include(timeline, number, number);
}

Row& broker_row(Timeline& timeline, const std::string& address, const model::Budget& budget) {
  return row_of(timeline, timeline.brokers, address, {}, "brokers of the timeline", budget.rows(Timeline::max_rows));
}

Row& api_row(Timeline& timeline, std::int16_t key) {
  return row_of(timeline, timeline.apis, key, std::int16_t{-1}, "APIs of the timeline", Timeline::max_rows);
}

void keep_worst(Timeline& timeline) {
  sort_rows(timeline.lags, std::greater(), &PartitionLag::peak);
  std::set<std::tuple<std::string, TopicKept, std::int32_t>> seen;
  std::erase_if(timeline.lags, [&](const PartitionLag& lag) {
    return seen.size() >= Timeline::max_lags || !seen.emplace(lag.group, lag.topic, lag.partition).second;
  });
  sort_rows(timeline.unanswered, std::greater(), &Unanswered::waited_ns);
  if (timeline.unanswered.size() > Timeline::max_unanswered) timeline.unanswered.resize(Timeline::max_unanswered);
}

void Timeline::merge(Timeline&& other, std::uint64_t memory_budget) {
  const auto budget = model::Budget::of_bytes(memory_budget);
  widen(*this, other.doublings - doublings);
  widen(other, doublings - other.doublings);
  if (other.first != other.end) widen(other, include(*this, other.first, other.end - 1));
  add_row(total, other.total);
  for (const auto& [role, row] : other.roles) add_row(roles[role], row);
  for (const auto& [address, row] : other.brokers) add_row(broker_row(*this, address, budget), row);
  for (const auto& [key, row] : other.apis) add_row(api_row(*this, key), row);
  const std::size_t max_topics = budget.rows(report::TopicRow::max_rows);
  for (auto& [topic, row] : other.topics)
    add_row(row_of(*this, topics, topic, {}, "topics of the timeline", max_topics), std::exchange(row, {}));
  for (std::size_t i = 0; i < heat_map.size(); ++i) add_buckets(heat_map[i], other.heat_map[i]);
  add_buckets(rebalances, other.rebalances);
  add_buckets(leader_changes, other.leader_changes);
  add_groups(*this, other, budget.rows(report::GroupRow::max_rows));
  std::ranges::move(other.lags, std::back_inserter(lags));
  std::ranges::move(other.unanswered, std::back_inserter(unanswered));
  keep_worst(*this);
  for (auto& [key, row] : other.apis_by_role) {
    apis_by_role[key].key = key.second;
    apis_by_role[key].merge(std::move(row));
  }
  internal_clients.merge(other.internal_clients);
  merge_limits(limits, other.limits);
}

}  // namespace kparse::analysis::timeline
