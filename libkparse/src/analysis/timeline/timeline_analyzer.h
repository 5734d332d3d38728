// SPDX-License-Identifier: MIT
// Builds Summary::timeline.
#pragma once

#include <utility>

#include "analysis/common/model.h"
#include "analysis/timeline/buckets.h"
#include "analysis/timeline/partition_tracker.h"
#include "analysis/timeline/traffic_counter.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::timeline {

class TimelineAnalyzer final : public Analyzer {
 public:
  /// `selected` gets the messages to count. They must already go to the analyzer that counts into `seen`.
  TimelineAnalyzer(Model& model, model::ObserverSet& selected, const report::Seen& seen)
      : model_(model), traffic_(model, selected, seen, timeline_), partitions_(model, timeline_) {}

  void snapshot(Summary& summary) const override {
    model_.part<model::Topics>().learn_names();
    Timeline copy = timeline_;
    // Silence at the end is part of the picture.
    if (copy.first != copy.end) cover(copy, model_.part<model::Connections>().now.time_ns);
    partitions_.add_results(copy, summary);
    traffic_.add_results(copy);
    merge_limits(copy.limits, limits_of(model_));
    keep_worst(copy);
    summary.timeline = std::move(copy);
  }

 private:
  Model& model_;
  Timeline timeline_;
  TrafficCounter traffic_;
  PartitionTracker partitions_;
};

}  // namespace kparse::analysis::timeline
