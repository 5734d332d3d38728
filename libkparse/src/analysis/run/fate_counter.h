// SPDX-License-Identifier: MIT
// Counts the fates of the copies that `kparse headers` has in its tables. They are those of a listing of the records,
// without control records, snapshots and a proxy's own connections.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "analysis/common/model.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/options.h"
#include "kparse/records.h"

namespace kparse::analysis {

/// It adds itself to the model's events, and applies the filters of `pipeline`. `chosen`, unless it is null, says
/// whether they select the current message. All arguments but `records` must outlive it.
[[nodiscard]] std::unique_ptr<Analyzer> make_fate_counter(Model& model, Cluster& cluster,
                                                          const std::vector<std::string>& files,
                                                          const PipelineOptions& pipeline, const RecordOptions& records,
                                                          const bool* chosen);

}  // namespace kparse::analysis
