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

[[nodiscard]] TableLimit limit_of(std::string_view name, const Quota& quota);

/// The limits that the model has reached.
[[nodiscard]] std::vector<TableLimit> limits_of(const Model& model);

/// Appends those, and the limits that have kept events from being emitted.
void add_model_limits(std::vector<TableLimit>& limits, Model& model);

}  // namespace kparse::analysis
