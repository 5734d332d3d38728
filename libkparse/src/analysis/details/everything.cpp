// SPDX-License-Identifier: MIT
#include "analysis/details/everything.h"

#include <algorithm>
#include <string>

namespace kparse::details {

void add_stuck_fetches(Everything& all, const Linter& linter, const Cluster& cluster) {
  for (const StuckFetch& fetch : linter.stuck_fetches()) {
    story::TopicLabel topic{.name = fetch.topic.name, .id = {}};
    if (fetch.topic.has_id) {
      topic.name = cluster.topic_name(fetch.topic.id.data());
      topic.id = story::uuid_text(fetch.topic.id.data());
    }
    all.stuck.push_back({.fetch = fetch, .topic = std::move(topic)});
  }
  for (const LintLimit& l : linter.limits()) {
    if (!l.rule.empty()) all.stuck_limits.push_back({"stuck fetches: " + std::string(l.what), l.limit, l.left_out});
  }
}

std::vector<const trace::Delay*> measured_delays(const Everything& all) {
  std::vector<const trace::Delay*> rows;
  for (const trace::Delay& row : all.trace.delays) {
    if (row.ns.count() > 0) rows.push_back(&row);
  }
  return rows;
}

std::vector<story::Limit> limits_reached(const Everything& all) {
  std::vector<story::Limit> reached;
  // Several analyzers report the limits of the tables that they share.
  const auto add = [&reached](const story::Limit& l) {
    const auto same = [&l](const story::Limit& other) { return other.table == l.table && other.limit == l.limit; };
    if (l.left_out > 0 && std::ranges::none_of(reached, same)) reached.push_back(l);
  };
  for (const auto* limits :
       {&all.details.limits, &all.groups.limits, &all.txns.limits, &all.trace.limits, &all.stuck_limits}) {
    std::ranges::for_each(*limits, add);
  }
  add({"brokers of the network section", NetworkObserver::max_rows, all.network_left_out});
  return reached;
}

}  // namespace kparse::details
