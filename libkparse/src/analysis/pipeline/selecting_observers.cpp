// SPDX-License-Identifier: MIT
#include "analysis/pipeline/selecting_observers.h"

namespace kparse::analysis {

SelectingObservers::SelectingObservers(const PipelineOptions& options, const PipelineOptions& as_given,
                                       const Cluster& cluster, Observer& observer, Filter* later)
    : cluster_(cluster), entry_(&observer) {
  if (has_filters(options)) entry_ = &filter_.emplace(options, cluster, *entry_, true);
  if (filter_ && later != nullptr) filter_->precede(*later);
  if (as_given.filter.topics.empty()) return;
  entry_ = &unnamed_.emplace(as_given.filter.topics, chosen_, *entry_);
  PipelineOptions others{.filter = as_given.filter, .from_ns = as_given.from_ns, .to_ns = as_given.to_ns};
  others.filter.topics.clear();
  others.filter.groups.clear();
  if (has_filters(others)) entry_ = &chooser_.emplace(others, cluster, *entry_, chosen_);
}

void SelectingObservers::add_to(RunStats& stats, const std::function<TopicNames()>& final_names) const {
  if (!unnamed_) return;
  TopicNames names;
  if (final_names) {
    names = final_names();
  } else {
    cluster_.each_topic([&names](const auto& id, const std::string& name) { names.emplace(id, name); });
  }
  stats.skipped_records = unnamed_->skipped(names, final_names != nullptr);
  stats.saw_selected_records = unnamed_->saw_selected_records();
}

}  // namespace kparse::analysis
