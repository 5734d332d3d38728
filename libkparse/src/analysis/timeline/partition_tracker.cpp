// SPDX-License-Identifier: MIT
#include "analysis/timeline/partition_tracker.h"

#include "analysis/timeline/buckets.h"

namespace kparse::analysis::timeline {

PartitionTracker::PartitionTracker(Model& model, Timeline& timeline) : model_(model), timeline_(timeline) {
  model.listen<&PartitionTracker::on_lag, &PartitionTracker::on_rebalanced, &PartitionTracker::on_leader>(this);
}

void PartitionTracker::History::widen(std::uint8_t to) {
  if (to <= doublings) return;
  const Buckets<Sample> narrow = std::exchange(lag.buckets, {});
  add_buckets(lag.buckets, narrow, to - std::exchange(doublings, to));
}

void PartitionTracker::count(Buckets<Sample>& buckets, const Stamp& at) {
  const std::int64_t number = cover(timeline_, at.time_ns);
  ++bucket_at(buckets, number).count;
}

void PartitionTracker::on_leader(const model::LeaderSeen& leader) {
  if (leader.moved) count(timeline_.leader_changes, leader.at);
}

void PartitionTracker::on_lag(const model::LagMeasured& measured) {
  const model::Progress& progress = measured.progress;
  if (measured.lag > 0 && measured.lag > peaks_[progress].lag)
    peaks_[progress] = {measured.lag, progress.client, measured.at};
  const std::int64_t number = cover(timeline_, measured.at.time_ns);
  History& history = groups_[*progress.group];
  history.widen(timeline_.doublings);
  bucket_at(history.lag.buckets, number).merge({1, measured.group_lag});
  if (measured.group_lag <= history.lag.peak && history.lag.at.packet != 0) return;
  history.lag.peak = measured.group_lag;
  history.lag.at = measured.at;
}

void PartitionTracker::add_results(Timeline& copy) const {
  const model::Offsets& offsets = model_.part<model::Offsets>();
  groups_.each([&](const model::Group& group, History history) {
    history.widen(copy.doublings);
    history.lag.cluster_id = model_.part<model::Brokers>().id_of(group.cluster);
    copy.groups[offsets.label_of(group)] = std::move(history.lag);
  });
  peaks_.each([&](const model::Progress& progress, const Peak& peak) {
    const model::Topic& topic = *progress.partition->topic;
    copy.lags.push_back({.group = offsets.label_of(*progress.group),
                         .client_id = peak.client != nullptr ? peak.client->id : "",
                         .topic = keep_topic(topic.ref()),
                         .partition = progress.partition->number,
                         .peak = peak.lag,
                         .at = peak.at});
  });
}

}  // namespace kparse::analysis::timeline
