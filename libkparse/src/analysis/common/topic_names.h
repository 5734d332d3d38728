// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/analysis/summary.h"
#include "model/topics.h"

namespace kparse::analysis {

/// Fills in the names that messages stated, and those that `topics` has inferred, if it is not null.
inline void set_topic_names(const Cluster& cluster, const model::Topics* topics, Summary& summary) {
  cluster.each_topic([&](const auto& id, const std::string& name) { summary.topic_names.emplace(id, name); });
  if (topics == nullptr) return;
  summary.inferred_names.merge(topics->inferred_names());
  summary.topic_names.insert(summary.inferred_names.begin(), summary.inferred_names.end());
}

}  // namespace kparse::analysis
