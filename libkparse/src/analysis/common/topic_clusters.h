// SPDX-License-Identifier: MIT
// Keeps the topics of several clusters apart: in the keys of tables, in merged summaries, and in their labels.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// What the key of a row about a topic begins with. It is empty for the first cluster.
[[nodiscard]] std::string cluster_prefix(std::uint32_t cluster);

/// Numbers the summary's clusters so that its `cluster_ids` begin with these.
void renumber_clusters(Summary& summary, std::vector<std::string> ids);

/// Labels topics as groups are labelled. With a single cluster, it adds nothing to a label.
class TopicClusters {
 public:
  TopicClusters() = default;
  /// It knows no topics until add() is called.
  explicit TopicClusters(std::vector<std::string> ids) : ids_(std::move(ids)) {}
  explicit TopicClusters(const Summary& summary);

  void add(const std::string& name_or_id, std::uint32_t cluster);
  /// Sets TopicLabel::cluster_id and `with_cluster`.
  void qualify(TopicLabel& label, std::uint32_t cluster) const;
  [[nodiscard]] TopicLabel label_of(const ClusterTopic& topic, const TopicNames& names) const;

 private:
  std::vector<std::string> ids_;
  std::map<std::string, std::uint32_t> first_;  ///< By TopicLabel::name_or_id(), the first cluster that has it.
};

}  // namespace kparse::analysis
