// SPDX-License-Identifier: MIT
// Builds Summary::timeline.
#pragma once

#include <utility>

#include "analysis/common/analyzer_set.h"
#include "analysis/timeline/buckets.h"
#include "analysis/timeline/partition_tracker.h"
#include "analysis/timeline/traffic_counter.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::timeline {

class TimelineAnalyzer final : public Analyzer {
 public:
  /// Adds its observers to `events`, which must already have the analyzer that counts into `seen`.
  TimelineAnalyzer(Exchanges& exchanges, const report::Seen& seen, AnalyzerSet& events)
      : exchanges_(exchanges), traffic_(exchanges, seen, timeline_), partitions_(exchanges, timeline_) {
    events.add(traffic_);
    exchanges.report_pending_to(traffic_);
    events.add(partitions_);
  }

  void snapshot(Summary& summary) const override {
    Timeline copy = timeline_;
    // Silence at the end is part of the picture.
    if (copy.first != copy.end) cover(copy, exchanges_.now.time_ns);
    partitions_.add_results(copy);
    merge_limits(copy.limits, exchanges_.limits());
    keep_worst(copy);
    summary.timeline = std::move(copy);
  }

 private:
  const Exchanges& exchanges_;
  Timeline timeline_;
  TrafficCounter traffic_;
  PartitionTracker partitions_;
};

}  // namespace kparse::analysis::timeline
