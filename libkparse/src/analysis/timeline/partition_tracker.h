// SPDX-License-Identifier: MIT
// Records the history of lag, leader changes and rebalances for the timeline.
#pragma once

#include "analysis/common/model.h"
#include "kparse/analysis/timeline.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::timeline {

class PartitionTracker {
 public:
  PartitionTracker(Model& model, Timeline& timeline);

  /// Adds the lag of groups and partitions to the timeline, or to a copy of it.
  void add_results(Timeline& copy) const;

 private:
  struct History {
    GroupLag lag;
    std::uint8_t doublings = 0;  ///< Of its buckets.
    void widen(std::uint8_t to);
  };
  struct Peak {
    std::int64_t lag = 0;
    model::Ref<model::Client> client;
    Stamp at;
  };

  void on_lag(const model::LagMeasured& measured);
  void on_rebalanced(const model::Rebalanced& rebalanced) { count(timeline_.rebalances, rebalanced.at); }
  void on_leader(const model::LeaderSeen& leader);
  void count(Buckets<Sample>& buckets, const Stamp& at);

  Model& model_;
  Timeline& timeline_;
  model::Slot<model::Group, History> groups_{model_};
  model::Slot<model::Progress, Peak> peaks_{model_};
};

}  // namespace kparse::analysis::timeline
