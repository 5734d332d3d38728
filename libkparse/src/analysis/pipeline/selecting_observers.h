// SPDX-License-Identifier: MIT
// What the filters put between the messages and the observers of a reading:
//
//     messages -> UnnamedTopics -> Filter -> observer
//
// Each step is there only if an option needs it.
#pragma once

#include <functional>
#include <optional>

#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/filter.h"
#include "analysis/pipeline/unnamed_topics.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

class SelectingObservers {
 public:
  /// For `as_given` and `later`, see EventOptions. The cluster and the observers must outlive this object.
  SelectingObservers(const PipelineOptions& options, const PipelineOptions& as_given, const Cluster& cluster,
                     Observer& observer, Filter* later);
  SelectingObservers(const SelectingObservers&) = delete;
  SelectingObservers& operator=(const SelectingObservers&) = delete;

  [[nodiscard]] Observer& entry() const noexcept { return *entry_; }
  /// Null if there is no filter.
  [[nodiscard]] const Filter* filter() const noexcept { return filter_ ? &*filter_ : nullptr; }
  /// Sets RunStats::skipped_records and saw_selected_records. See EventOptions::final_names.
  void add_to(RunStats& stats, const std::function<TopicNames()>& final_names) const;

 private:
  const Cluster& cluster_;
  Observer* entry_;
  std::optional<Filter> filter_;
  bool chosen_ = true;
  std::optional<UnnamedTopics> unnamed_;
  std::optional<Chooser> chooser_;
};

}  // namespace kparse::analysis
