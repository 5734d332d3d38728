// SPDX-License-Identifier: MIT
#pragma once

#include "analysis/render/guard.h"
#include "kparse/analysis/summary.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topics.h"
#include "stream/session/cluster_state.h"

namespace kparse::analysis {

/// Fills in the names that messages stated, and those that a first pass or `topics` has inferred. It may be null.
inline void set_topic_names(const Cluster& cluster, const model::Topics* topics, Summary& summary) {
  cluster.each_topic([&](const auto& id, const std::string& name) { summary.topic_names.emplace(id, name); });
  for (const auto& id : ClusterState::of(cluster).inferred)
    summary.inferred_names.emplace(id, cluster.topic_name(id.data()));
  if (topics == nullptr) return;
  summary.inferred_names.merge(topics->inferred_names());
  summary.topic_names.insert(summary.inferred_names.begin(), summary.inferred_names.end());
}

/// By model::Server::cluster.
[[nodiscard]] inline std::vector<std::string> cluster_ids_of(const model::Brokers& brokers) {
  std::vector<std::string> ids;
  ids.reserve(brokers.cluster_count());
  for (std::uint32_t cluster = 0; cluster < brokers.cluster_count(); ++cluster) ids.push_back(brokers.id_of(cluster));
  return ids;
}

/// Gives findings the names of their topic ids, and joins those that are then the same.
[[nodiscard]] inline std::vector<Finding> merge_named(std::vector<Finding> findings, const TopicNames& names) {
  Cluster cluster;
  for (const auto& [id, name] : names) cluster.learn_topic(id.data(), name);
  throw_if_no_memory(cluster.take_error());
  return merge_findings(std::move(findings), cluster);
}

}  // namespace kparse::analysis
