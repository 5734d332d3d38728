// SPDX-License-Identifier: MIT
#include "analysis/timeline/partition_tracker.h"

#include <optional>

#include "analysis/common/concern.h"
#include "analysis/timeline/buckets.h"

namespace kparse::analysis::timeline {

PartitionTracker::PartitionTracker(Model& model, Timeline& timeline) : model_(model), timeline_(timeline) {
  model.listen<&PartitionTracker::on_lag, &PartitionTracker::on_rebalanced, &PartitionTracker::on_leader>(this);
}

void PartitionTracker::Series::add_to(Buckets<Sample>& sum, const Timeline& timeline) const {
  add_buckets(sum, buckets, timeline.doublings - doublings);
}

void PartitionTracker::add(Series& series, const Stamp& at, std::int64_t value) {
  const std::int64_t number = cover(timeline_, at.time_ns);
  if (series.doublings < timeline_.doublings) {
    const Series narrow = std::exchange(series, {.buckets = {}, .doublings = timeline_.doublings});
    narrow.add_to(series.buckets, timeline_);
  }
  bucket_at(series.buckets, number).merge({1, value});
}

void PartitionTracker::on_leader(const model::LeaderSeen& leader) {
  if (leader.moved) add(leader_changes_[*leader.partition.topic], leader.at, 0);
}

void PartitionTracker::on_lag(const model::LagMeasured& measured) {
  const model::Progress& progress = measured.progress;
  if (measured.lag > 0 && measured.lag > peaks_[progress].lag)
    peaks_[progress] = {measured.lag, progress.client, measured.at};
  History& history = groups_[*progress.group];
  add(history.series, measured.at, measured.group_lag);
  if (measured.group_lag <= history.lag.peak && history.lag.at.packet != 0) return;
  history.lag.peak = measured.group_lag;
  history.lag.at = measured.at;
}

void PartitionTracker::add_results(Timeline& copy, const Summary& summary) const {
  const model::Offsets& offsets = model_.part<model::Offsets>();
  std::optional<Concern> concern;
  if (!summary.unselected.empty()) concern.emplace(summary);
  const auto name_of_topic = [&](const model::Topic& topic) {
    return label_of(keep_topic(topic.ref()), summary.topic_names).shown();
  };
  rebalances_.each([&](const model::Group& group, const Series& series) {
    if (!concern || concern->has(parties_of_group(group.name))) series.add_to(copy.rebalances, copy);
  });
  leader_changes_.each([&](const model::Topic& topic, const Series& series) {
    if (!concern || concern->has(parties_of_topic(name_of_topic(topic)))) series.add_to(copy.leader_changes, copy);
  });
  groups_.each([&](const model::Group& group, const History& history) {
    if (concern && !concern->has(parties_of_group(group.name))) return;
    GroupLag& lag = copy.groups[offsets.label_of(group)] = history.lag;
    history.series.add_to(lag.buckets, copy);
    lag.cluster_id = model_.part<model::Brokers>().id_of(group.cluster);
  });
  peaks_.each([&](const model::Progress& progress, const Peak& peak) {
    const model::Topic& topic = *progress.partition->topic;
    if (concern) {
      Parties parties = parties_of_topic(name_of_topic(topic));
      parties.groups = {progress.group->name};
      if (!concern->has(parties)) return;
    }
    copy.lags.push_back({.group = offsets.label_of(*progress.group),
                         .client_id = peak.client != nullptr ? peak.client->id : "",
                         .topic = keep_topic(topic.ref()),
                         .partition = progress.partition->number,
                         .peak = peak.lag,
                         .at = peak.at});
  });
}

}  // namespace kparse::analysis::timeline
