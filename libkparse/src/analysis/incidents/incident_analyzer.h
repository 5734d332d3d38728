// SPDX-License-Identifier: MIT
// Runs the trackers of all detectors, for Summary::observations.
#pragma once

#include <memory>
#include <vector>

#include "analysis/incidents/detector.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::incidents {

class IncidentAnalyzer final : public Analyzer {
 public:
  /// Adds the trackers to `events`. `filtered`: see Observations.
  IncidentAnalyzer(Exchanges& exchanges, AnalyzerSet& events, bool filtered) : exchanges_(exchanges) {
    log_.observations.filtered = filtered;
    for (const Detector* detector : detectors) trackers_.push_back(detector->start(exchanges, log_, events));
    for (const auto& tracker : trackers_) exchanges.report_pending_to(*tracker);
  }

  void snapshot(Summary& summary) const override {
    Log copy = log_;
    copy.observations.last = exchanges_.now;
    merge_limits(copy.observations.limits, exchanges_.limits());
    for (const auto& tracker : trackers_) tracker->add_unfinished(copy);
    summary.observations = std::move(copy.observations);
  }

 private:
  const Exchanges& exchanges_;
  Log log_;
  std::vector<std::unique_ptr<Tracker>> trackers_;
};

}  // namespace kparse::analysis::incidents
