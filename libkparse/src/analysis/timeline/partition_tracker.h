// SPDX-License-Identifier: MIT
// Records the history of lag, leader changes and rebalances for the timeline.
#pragma once

#include "analysis/common/model.h"
#include "kparse/analysis/summary.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::timeline {

class PartitionTracker {
 public:
  PartitionTracker(Model& model, Timeline& timeline);

  /// Adds the results to the timeline, or to a copy of it. If `summary` has Summary::unselected, it adds only those
  /// that concern the selection.
  void add_results(Timeline& copy, const Summary& summary) const;

 private:
  struct Series {
    Buckets<Sample> buckets;
    std::uint8_t doublings = 0;  ///< Of the timeline when a sample was last added.
    void add_to(Buckets<Sample>& sum, const Timeline& timeline) const;
  };
  struct History {
    GroupLag lag;  ///< Without its buckets.
    Series series;
  };
  struct Peak {
    std::int64_t lag = 0;
    model::Ref<model::Client> client;
    Stamp at;
  };

  void on_lag(const model::LagMeasured& measured);
  void on_rebalanced(const model::Rebalanced& rebalanced) { add(rebalances_[rebalanced.group], rebalanced.at, 0); }
  void on_leader(const model::LeaderSeen& leader);
  void add(Series& series, const Stamp& at, std::int64_t value);

  Model& model_;
  Timeline& timeline_;
  model::Slot<model::Group, History> groups_{model_};
  model::Slot<model::Group, Series> rebalances_{model_};
  model::Slot<model::Topic, Series> leader_changes_{model_};
  model::Slot<model::Progress, Peak> peaks_{model_};
};

}  // namespace kparse::analysis::timeline
