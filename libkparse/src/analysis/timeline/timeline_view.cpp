// SPDX-License-Identifier: MIT
#include "analysis/timeline/timeline_view.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "analysis/common/topic_index.h"
#include "analysis/timeline/buckets.h"
#include "base/support/format.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::timeline {

std::string BrokerRow::name() const {
  if (address.empty()) return "(others)";
  return id ? format_text("{} {}", controller ? "controller" : "broker", *id) : address;
}

View::View(const Summary& of, const report::Report& names) : summary(of), report(names), timeline(of.timeline.value()) {
  std::map<std::string_view, std::optional<std::int32_t>> ids;
  for (const report::NamedBroker& broker : report.brokers)
    if (broker.server != nullptr) ids.try_emplace(broker.server->address, broker.id);
  for (const auto& [address, row] : timeline.brokers)
    brokers.push_back({address, ids[address], report.nodes.at(address).controller, &row});
  sort_rows(brokers, {}, [](const BrokerRow& b) { return std::tuple(b.controller, !b.id, b.id); });
  add_nodes();

  std::map<std::string, std::pair<TopicLabel, std::vector<const Row*>>> by_name;
  for (const auto& [kept, row] : timeline.topics) {
    const TopicLabel label = report.label(kept);
    auto& [best, rows] = by_name[label.shown()];
    if (best.id.empty()) best = label;
    rows.push_back(&row);
  }
  for (const auto& [name, topic] : by_name) {
    const auto& [label, rows] = topic;
    topics.push_back({label, rows.size() == 1 ? *rows.front() : sums.emplace_back()});
    if (rows.size() == 1) continue;
    for (const Row* row : rows) add_row(sums.back(), *row);
  }

  std::map<std::string_view, const PartitionLag*> worst;
  for (const PartitionLag& lag : timeline.lags) worst.try_emplace(lag.group, &lag);
  for (const auto& [name, lag] : timeline.groups) groups.push_back({name, &lag, worst[name]});
  sort_rows(groups, std::greater(), [](const GroupRow& group) { return group.lag->peak; });
}

void View::add_nodes() {
  for (const report::Node& node : report.nodes.all) {
    BrokerRow sum{.address = {}, .id = node.id, .controller = node.controller};
    for (const std::string& address : node.addresses) {
      const auto own = timeline.brokers.find(address);
      if (own == timeline.brokers.end()) continue;
      sum.inferred = sum.inferred || report.nodes.at(address).inferred;
      if (sum.row == nullptr) {
        sum.address = address;
        sum.row = &own->second;
        continue;
      }
      if (sums.empty() || sum.row != &sums.back()) {
        sum.address = std::string(host_of(sum.address));
        sum.row = &sums.emplace_back(*sum.row);
      }
      add_row(sums.back(), own->second);
    }
    if (sum.row != nullptr) nodes.push_back(std::move(sum));
  }
  for (const BrokerRow& other : brokers)
    if (!report.nodes.listeners.contains(other.address)) nodes.push_back(other);
}

Values View::counts(const Row& row, std::uint64_t Counts::* member) const {
  return values(row.buckets, [member](const Counts& c) { return std::optional(static_cast<double>(c.*member)); });
}

Values View::counts(const Buckets<Sample>& buckets) const {
  return values(buckets, [](const Sample& s) { return std::optional(static_cast<double>(s.count)); });
}

Values View::max_latency_ms(const Row& row) const {
  return values(row.buckets, [](const Counts& c) {
    return c.timed > 0 ? std::optional(static_cast<double>(c.latency_max) / 1e6) : std::nullopt;
  });
}

Values View::longest_wait_ms(const Row& row) const {
  Values longest = values(row.waiting, [](const Sample& s) {
    return s.max > 0 ? std::optional(static_cast<double>(s.max) / 1e6) : std::nullopt;
  });
  std::ranges::transform(longest, max_latency_ms(row), longest.begin(), std::ranges::max);
  return longest;
}

Values View::mean_latency_ms(const Row& row) const {
  return values(row.buckets, [](const Counts& c) {
    return c.timed > 0 ? std::optional(static_cast<double>(c.latency_sum) / static_cast<double>(c.timed) / 1e6)
                       : std::nullopt;
  });
}

Values View::lag(const GroupLag& group) const {
  return values(group.buckets,
                [](const Sample& s) { return s.count > 0 ? std::optional(static_cast<double>(s.max)) : std::nullopt; });
}

std::string View::partition_name(const PartitionLag& lag) const {
  return format_text("{}-{}", label_of(lag.topic, summary.topic_names).shown(), lag.partition);
}

std::string_view name_of(Role role) noexcept {
  switch (role) {
    case Role::replication:
      return "replication";
    case Role::controller:
      return "controller";
    case Role::setup:
      return "setup";
    case Role::application:
      break;
  }
  return "application";
}

}  // namespace kparse::analysis::timeline
