// SPDX-License-Identifier: MIT
// What the filters put between the messages and the observers of a reading:
//
//     messages -> UnnamedTopics -+-> Filter with all options ----------> observer
//                                +-> Filter of connections and times -> unselected observer
//
// Each step is there only if an option needs it.
#pragma once

#include <functional>
#include <optional>

#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/filter.h"
#include "analysis/pipeline/unnamed_topics.h"
#include "kparse/analysis/run_stats.h"
#include "stream/session/tee.h"

namespace kparse::analysis {

class SelectingObservers {
 public:
  /// For `as_given` and the last two, see EventOptions. The cluster and the observers must outlive this object.
  SelectingObservers(const PipelineOptions& options, const PipelineOptions& as_given, const Cluster& cluster,
                     Observer& observer, Observer* unselected, const PipelineOptions* unselected_options);
  SelectingObservers(const SelectingObservers&) = delete;
  SelectingObservers& operator=(const SelectingObservers&) = delete;

  [[nodiscard]] Observer& entry() const noexcept { return *entry_; }
  /// The one with all options. Null if there is no filter.
  [[nodiscard]] const Filter* filter() const noexcept { return filter_ ? &*filter_ : nullptr; }
  /// Whether one of the observers gets every message.
  [[nodiscard]] bool passes_all() const noexcept { return !filter_ || (both_ && !unselected_filter_); }
  /// Sets RunStats::skipped_records and saw_selected_records. See EventOptions::final_names.
  void add_to(RunStats& stats, const std::function<TopicNames()>& final_names) const;

 private:
  /// Keeps an observer from passing on the batches that it reads. Their events would otherwise reach the other
  /// observer before its on_records().
  class KeepsBatches final : public ForwardingObserver {
   public:
    using ForwardingObserver::ForwardingObserver;
    void on_records(const RecordsSeen& seen) override;
  };

  const Cluster& cluster_;
  Observer* entry_;
  std::optional<Filter> filter_, unselected_filter_;
  std::optional<KeepsBatches> keeps_batches_;
  std::optional<Tee> both_;
  bool chosen_ = true;
  std::optional<UnnamedTopics> unnamed_;
  std::optional<Chooser> chooser_;
};

}  // namespace kparse::analysis
