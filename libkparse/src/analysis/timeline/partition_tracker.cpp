// SPDX-License-Identifier: MIT
#include "analysis/timeline/partition_tracker.h"

#include <algorithm>
#include <utility>

#include "analysis/common/leadership.h"
#include "analysis/timeline/buckets.h"

namespace kparse::analysis::timeline {
namespace {

constexpr std::int16_t not_coordinator = 16;

}  // namespace

PartitionTracker::Partition* PartitionTracker::partition_of(const TopicRef& topic, std::int32_t number) {
  Alias* const alias = aliases_.get(topic);
  if (alias == nullptr) return nullptr;
  if (alias->topic == nullptr) alias->topic = &topics_.emplace_back(Topic{keep_topic(topic), {}});
  if (topic.id != nullptr && !topic.name.empty() && !alias->named) pair_with_name(*alias, topic.name);
  auto& partitions = alias->topic->partitions;
  if (const auto known = partitions.find(number); known != partitions.end()) return &known->second;
  return partition_quota_.take() ? &partitions[number] : nullptr;
}

// A capture that begins in mid-stream has fetches by id and commits by name, long before anything pairs the two.
void PartitionTracker::pair_with_name(Alias& by_id, std::string_view name) {
  by_id.named = true;
  Alias* const by_name = aliases_.get({.name = name});
  Topic* const old = by_name != nullptr ? std::exchange(by_name->topic, by_id.topic) : nullptr;
  // If the name led to another id, the topic was recreated, and its offsets begin anew.
  if (old == nullptr || old->kept.has_id) return;
  for (auto& [number, from] : old->partitions) {
    Partition& to = by_id.topic->partitions[number];
    to.end = std::max(to.end, from.end);
    if (to.leadership.leader < 0) to.leadership = from.leadership;
    for (const Reader& reader : from.readers) {
      const auto same = std::ranges::find(to.readers, reader.group, &Reader::group);
      if (same == to.readers.end()) {
        to.readers.push_back(reader);
        continue;
      }
      if (reader.term == reader.group->term) reader.group->lag -= reader.lag;
      same->committed = std::max(same->committed, reader.committed);
    }
  }
  old->partitions.clear();
}

PartitionTracker::Group* PartitionTracker::group_of(std::string_view name) {
  if (const auto known = groups_.find(name); known != groups_.end()) return &known->second;
  if (!group_quota_.has_room(groups_.size())) return nullptr;
  auto& [key, group] = *groups_.emplace(name, Group()).first;
  group.name = key;
  return &group;
}

void PartitionTracker::count(Buckets<Sample>& buckets, std::int64_t value) {
  const std::int64_t number = cover(timeline_, exchanges_.now.time_ns);
  bucket_at(buckets, number).merge({1, value});
}

void PartitionTracker::update(Reader& reader, std::int64_t end) {
  Group& group = *reader.group;
  if (end < 0 || reader.term != group.term) return;
  // No real lag is this large, and with it no sum over partitions can overflow.
  const std::int64_t lag = std::clamp<std::int64_t>(end - reader.committed, 0, std::int64_t{1} << 44);
  group.lag += lag - std::exchange(reader.lag, lag);
  group.lag_known = true;
  if (lag > reader.peak) {
    reader.peak = lag;
    reader.peak_at = exchanges_.now;
    reader.peak_client = reader.client;
  }
  if (group.row == nullptr) group.row = &timeline_.groups[std::string(group.name)];
  count(group.row->buckets, group.lag);
  if (group.lag <= group.row->peak && group.row->at.packet != 0) return;
  group.row->peak = group.lag;
  group.row->at = exchanges_.now;
}

void PartitionTracker::set_end(Partition& partition, std::int64_t end) {
  if (end <= partition.end) return;
  partition.end = end;
  for (Reader& reader : partition.readers) update(reader, end);
}

void PartitionTracker::set_committed(std::string_view group_name, const TopicRef& topic, std::int32_t number,
                                     std::int64_t offset, const model::Client* client) {
  Group* const group = offset >= 0 ? group_of(group_name) : nullptr;
  Partition* const partition = group != nullptr ? partition_of(topic, number) : nullptr;
  if (partition == nullptr) return;
  auto reader = std::ranges::find(partition->readers, group, &Reader::group);
  if (reader == partition->readers.end()) {
    if (!partition_quota_.take()) return;
    reader = partition->readers.emplace(reader);
    reader->group = group;
  }
  if (std::exchange(reader->term, group->term) != group->term) reader->lag = 0;
  reader->committed = offset;
  if (client != nullptr) reader->client = client;
  update(*reader, partition->end);
}

void PartitionTracker::on_partition_fetched(const PartitionFetched& fetched) {
  if (fetched.error != 0 || fetched.high_watermark < 0) return;
  Partition* const partition = partition_of(fetched.topic, fetched.partition);
  if (partition == nullptr) return;
  // Without topic ids, a recreated or truncated partition shows only in that a consumer at its end is far back.
  if (fetched.asked_offset == fetched.high_watermark && fetched.high_watermark < partition->end / 2)
    partition->end = -1;
  set_end(*partition, fetched.high_watermark);
}

void PartitionTracker::on_produce_answered(const ProduceAnswered& answer) {
  if (answer.error != 0) return;
  if (Partition* const partition = partition_of(answer.topic, answer.partition))
    set_end(*partition, answer.base_offset);
}

void PartitionTracker::on_offset_commit(const OffsetCommit& commit) {
  if (commit.answered && commit.error == 0)
    set_committed(commit.group, commit.topic, commit.partition, commit.offset, exchanges_.connection->from);
}

void PartitionTracker::on_offset_fetched(const OffsetFetched& fetched) {
  if (fetched.error == 0) set_committed(fetched.group, fetched.topic, fetched.partition, fetched.offset, nullptr);
}

// The group's commits now go to another broker, which the capture may not have.
void PartitionTracker::on_error(const ErrorSeen& error) {
  const auto group = error.code == not_coordinator ? groups_.find(error.group) : groups_.end();
  if (group == groups_.end()) return;
  ++group->second.term;
  group->second.lag = 0;
  group->second.lag_known = false;
}

void PartitionTracker::on_group_answer(const GroupCall& call, const GroupAnswer& answer) {
  const bool classic = call.group_kind == GroupKind::classic;
  if (answer.error != 0 || answer.generation <= 0 || (classic && call.kind != GroupCall::Kind::join)) return;
  Group* const group = group_of(call.group);
  if (group == nullptr || answer.generation <= group->generation) return;
  // A heartbeat that only repeats the member's epoch is no news.
  if (classic || answer.generation != call.generation) count(timeline_.rebalances, 0);
  group->generation = answer.generation;
}

void PartitionTracker::on_leader(const LeaderTold& leader) {
  Partition* const partition = leader.leader >= 0 ? partition_of(leader.topic, leader.partition) : nullptr;
  if (partition != nullptr && update_leader(partition->leadership, leader)) count(timeline_.leader_changes, 0);
}

std::optional<std::int64_t> PartitionTracker::lag_of(std::string_view group) const {
  const auto found = groups_.find(group);
  return found != groups_.end() && found->second.lag_known ? std::optional(found->second.lag) : std::nullopt;
}

void PartitionTracker::add_results(Timeline& copy) const {
  for (const Topic& topic : topics_) {
    for (const auto& [number, partition] : topic.partitions) {
      for (const Reader& reader : partition.readers) {
        if (reader.peak == 0) continue;
        copy.lags.push_back({.group = std::string(reader.group->name),
                             .client_id = reader.peak_client != nullptr ? reader.peak_client->id : "",
                             .topic = topic.kept,
                             .partition = number,
                             .peak = reader.peak,
                             .at = reader.peak_at});
      }
    }
  }
  merge_limits(copy.limits, {limit_of("partitions of the timeline", partition_quota_),
                             limit_of("groups of the timeline", group_quota_),
                             limit_of("topics followed over time", aliases_.quota())});
}

}  // namespace kparse::analysis::timeline
