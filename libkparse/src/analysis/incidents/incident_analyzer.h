// SPDX-License-Identifier: MIT
// Runs all trackers, for Summary::observations.
#pragma once

#include "analysis/incidents/tracker.h"
#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::incidents {

class IncidentAnalyzer final : public Analyzer {
 public:
  /// See Observations for `filtered` and `max_lag_ns`. `from_ns` is the time of `--from`.
  IncidentAnalyzer(Model& model, bool filtered, std::int64_t max_lag_ns, std::optional<std::int64_t> from_ns)
      : model_(model), from_ns_(from_ns), log_(model.budget(), model.expiry().idle_ns > 0) {
    log_.observations.filtered = filtered;
    log_.observations.max_lag_ns = max_lag_ns;
    for (const TrackerType* type : tracker_types) trackers_.push_back(type->start(model, log_));
  }

  /// Expires the model too, because its entities hold tracks.
  void expire() {
    if (!model_.is_filling() && !log_.is_filling()) return;
    model_.expire(model_.expiry().before_ns());
    for (const auto& tracker : trackers_) tracker->expire(model_.expiry().before_ns());
    log_.expire(model_.expiry());
  }

  void snapshot(Summary& summary) const override {
    auto& signals = summary.observations.emplace(changed_signals(true)).signals;
    for (const auto& [name, signal] : log_.observations.signals) signals.try_emplace(name, signal);
  }

  /// Calls `use()` while `summary` has the observations so far, without copying the whole history. They are not fit
  /// for a merge. If it throws, this object must get no further events.
  void lend_snapshot(Summary& summary, const auto& use) {
    auto& signals = summary.observations.emplace(changed_signals(false)).signals;
    std::vector<decltype(signals.begin())> changed;
    for (auto signal = signals.begin(); signal != signals.end(); ++signal) changed.push_back(signal);
    // Moving the nodes keeps the addresses that the trackers have.
    signals.merge(log_.observations.signals);
    use();
    for (const auto signal : changed) signals.erase(signal);
    log_.observations.signals.merge(signals);
  }

 private:
  /// The observations so far, without the signals that are just as in the log.
  [[nodiscard]] Observations changed_signals(bool may_be_merged) const {
    Log copy = log_.draft();
    copy.may_be_merged = may_be_merged;
    copy.observations.last = model_.part<model::Connections>().now;
    merge_limits(copy.observations.limits, limits_of(model_));
    for (const auto& tracker : trackers_) tracker->add_unfinished(copy);
    if (from_ns_) {
      Stamp start = copy.observations.last;
      start.time_ns = std::clamp(*from_ns_, -capture::max_time_ns, capture::max_time_ns);
      copy.extend(signals::given_start, Subject(), start, start)->times = 1;
    }
    copy.name_clusters(model_.part<model::Brokers>());
    return std::move(copy.observations);
  }

  Model& model_;
  std::optional<std::int64_t> from_ns_;
  Log log_;
  std::vector<std::unique_ptr<Tracker>> trackers_;
};

}  // namespace kparse::analysis::incidents
