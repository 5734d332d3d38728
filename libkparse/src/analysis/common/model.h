// SPDX-License-Identifier: MIT
// What analyzers need to read the model and to report its limits.
#pragma once

#include "analysis/common/people.h"
#include "analysis/common/topic_index.h"
#include "kparse/analysis/table_limit.h"
#include "model/cluster/brokers.h"
#include "model/network/connections.h"

namespace kparse::analysis {

using model::Model;
using model::Purpose;

[[nodiscard]] inline TableLimit limit_of(std::string_view name, const Quota& quota) {
  return {std::string(name), quota.limit(), quota.left_out()};
}

/// The limits that the model has reached.
[[nodiscard]] inline std::vector<TableLimit> limits_of(const Model& model) {
  std::vector<TableLimit> limits;
  for (const auto& [name, quota] : model.limits())
    if (quota->left_out() > 0) limits.push_back(limit_of(name, *quota));
  return limits;
}

/// Appends those, and the limits that have kept events from being emitted.
inline void add_model_limits(std::vector<TableLimit>& limits, Model& model) {
  for (TableLimit& limit : limits_of(model)) limits.push_back(std::move(limit));
  for (const auto& [name, quota] : model.part<model::Connections>().event_limits())
    limits.push_back(limit_of(name, quota));
}

}  // namespace kparse::analysis
