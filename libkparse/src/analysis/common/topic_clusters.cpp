// SPDX-License-Identifier: MIT
#include "analysis/common/topic_clusters.h"

#include <algorithm>

#include "analysis/common/topic_index.h"
#include "base/support/format.h"

namespace kparse::analysis {
namespace {

/// The new number of each cluster, by its old one.
class ClusterNumbers {
 public:
  explicit ClusterNumbers(std::vector<std::uint32_t> numbers) : numbers_(std::move(numbers)) {}

  /// Also changes the rows of `headers` that belong to these.
  template <class Row>
  void apply(Rows<Row>& rows, Rows<report::ClientHeaderRow>* headers = nullptr) const {
    if (headers != nullptr) move_headers(rows, *headers);
    for (auto& [key, row] : std::exchange(rows.by_key, {})) {
      const std::uint32_t old = std::exchange(row.topic.cluster, of(row.topic.cluster));
      rows.by_key.emplace(moved(key, old), std::move(row));
    }
  }

  void apply(timeline::Timeline& timeline) const {
    for (auto& [old, row] : std::exchange(timeline.topics, {})) {
      ClusterTopic topic = old;
      // The row of the topics beyond the limit belongs to no cluster.
      if (topic != ClusterTopic()) topic.cluster = of(topic.cluster);
      timeline.topics.emplace(std::move(topic), std::move(row));
    }
  }

 private:
  [[nodiscard]] std::uint32_t of(std::uint32_t old) const { return old < numbers_.size() ? numbers_[old] : old; }

  [[nodiscard]] std::string moved(const std::string& key, std::uint32_t old) const {
    return cluster_prefix(of(old)) + key.substr(std::min(key.size(), cluster_prefix(old).size()));
  }

  template <class Row>
  void move_headers(const Rows<Row>& owners, Rows<report::ClientHeaderRow>& headers) const {
    for (auto& [key, header] : std::exchange(headers.by_key, {})) {
      const auto owner = owners.by_key.find(header.owner);
      if (owner == owners.by_key.end()) {
        headers.left_out += header.weight();
        continue;
      }
      header.owner = moved(header.owner, owner->second.topic.cluster);
      headers.by_key.emplace(moved(key, owner->second.topic.cluster), std::move(header));
    }
  }

  std::vector<std::uint32_t> numbers_;
};

}  // namespace

// Other keys begin with a number, whose first byte is 0x7f or 0x80.
std::string cluster_prefix(std::uint32_t cluster) { return cluster == 0 ? std::string() : format_text("{}:", cluster); }

void renumber_clusters(Summary& summary, std::vector<std::string> ids) {
  std::vector<std::uint32_t> numbers;
  bool changed = false;
  for (const std::string& id : summary.cluster_ids) {
    const auto number = static_cast<std::uint32_t>(std::ranges::find(ids, id) - ids.begin());
    if (number == ids.size()) ids.push_back(id);
    changed = changed || number != numbers.size();
    numbers.push_back(number);
  }
  summary.cluster_ids = std::move(ids);
  if (!changed) return;
  const ClusterNumbers renumbering(std::move(numbers));
  if (summary.timeline) renumbering.apply(*summary.timeline);
  if (!summary.traffic) return;
  report::Traffic& traffic = *summary.traffic;
  renumbering.apply(traffic.topics);
  renumbering.apply(traffic.headers);
  renumbering.apply(traffic.errors);
  renumbering.apply(traffic.schemas);
  renumbering.apply(traffic.topic_clients, &traffic.client_headers);
}

TopicClusters::TopicClusters(const Summary& summary) : ids_(summary.cluster_ids) {
  if (ids_.size() < 2 || !summary.traffic) return;
  const auto add_topic = [&](const ClusterTopic& topic) {
    add(analysis::label_of(topic, summary.topic_names).name_or_id(), topic.cluster);
  };
  for (const auto& [key, row] : summary.traffic->topics.by_key) add_topic(row.topic);
  for (const auto& [key, row] : summary.traffic->errors.by_key) add_topic(row.topic);
  if (summary.timeline)
    for (const auto& [topic, row] : summary.timeline->topics) add_topic(topic);
}

void TopicClusters::add(const std::string& name_or_id, std::uint32_t cluster) {
  std::uint32_t& first = first_.try_emplace(name_or_id, cluster).first->second;
  first = std::min(first, cluster);
}

void TopicClusters::qualify(TopicLabel& label, std::uint32_t cluster) const {
  if (ids_.size() < 2 || cluster >= ids_.size() || label.name_or_id().empty()) return;
  label.cluster_id = ids_[cluster];
  if (const auto first = first_.find(label.name_or_id()); first != first_.end() && first->second < cluster)
    label.with_cluster = format_text("{} (cluster {})", label.name_or_id(), cluster + 1);
}

TopicLabel TopicClusters::label_of(const ClusterTopic& topic, const TopicNames& names) const {
  TopicLabel label = analysis::label_of(topic, names);
  qualify(label, topic.cluster);
  return label;
}

}  // namespace kparse::analysis
