// SPDX-License-Identifier: MIT
#include "model/cluster/partitions.h"

#include <algorithm>

#include "base/support/saturate.h"
#include "model/error_code.h"
#include "stream/session/cluster_state.h"

namespace kparse::model {

bool may_be_written(std::int16_t error) noexcept {
  return error == 0 || error == error_code::unknown_server_error || error == error_code::request_timed_out ||
         error == error_code::network_exception || error == error_code::not_enough_replicas_after_append ||
         error == error_code::duplicate_sequence_number || error == error_code::kafka_storage_error;
}

Registry& Write::registry(Model& model) { return model.part<Partitions>().in_flight_; }
Registry& Partition::registry(Model& model) { return model.part<Partitions>().partitions_; }

Partitions::Partitions(Model& model)
    : traffic_(model.part<Connections>()),
      topics_(model.part<Topics>()),
      partitions_(model, "partitions", 200'000),
      by_topic_(model),
      write_quota_(model.budget().rows(200'000)),
      writes_(model) {
  model.add_limit("batches that wait for their answer", write_quota_);
  model.listen<&Partitions::join>(this);
}

Wants Partitions::wants() const noexcept {
  return Wants::offsets | Wants::batches | (Channel<LeaderSeen>::has_listeners() ? Wants::cluster : Wants::basics);
}

[[gnu::always_inline]] inline Partition* Partitions::get(const TopicRef& topic, std::int32_t number) {
  const Topic* const owner = topics_.of(topic);
  if (owner == nullptr) return nullptr;
  const std::uint32_t hash = owner->index * 2'654'435'761U + static_cast<std::uint32_t>(number);
  Partition* found = recent_[hash & (recent_.size() - 1)];
  if (found == nullptr || found->topic != owner || found->number != number) {
    found = look_up(*owner, number);
    recent_[hash & (recent_.size() - 1)] = found;
  }
  if (found != nullptr) found->seen_ns = traffic_.now.time_ns;
  return found;
}

const Partition* Partitions::of(const TopicRef& topic, std::int32_t number) { return get(topic, number); }

[[gnu::noinline]] Partition* Partitions::look_up(const Topic& topic, std::int32_t number) {
  auto& partitions = by_topic_[topic];
  auto found = partitions.find(number);
  if (found == partitions.end()) {
    Partition* const added = partitions_.add();
    if (added == nullptr) return nullptr;
    added->topic = &topic;
    added->number = number;
    found = partitions.emplace(number, added).first;
    constexpr std::size_t most_recent = 32'768;
    if (added->index > recent_.size() / 2 && recent_.size() < most_recent) recent_.resize(2 * recent_.size());
  }
  return found->second;
}

void Partitions::join(const TopicsJoined& topics) {
  for (const auto& [number, merged] : std::exchange(by_topic_[topics.merged], {})) {
    Partition& kept = *by_topic_[topics.kept].try_emplace(number, merged).first->second;
    kept.topic = &topics.kept;
    if (&kept == merged) continue;
    if (merged->end.offset > kept.end.offset) kept.end = merged->end;
    if (kept.leader < 0 || merged->leader_epoch > kept.leader_epoch) {
      kept.leader = merged->leader;
      kept.leader_epoch = merged->leader_epoch;
      kept.epoch_server = merged->epoch_server;
      kept.epoch_ns = merged->epoch_ns;
    }
    emit(PartitionsJoined{kept, *merged});
  }
}

void Partitions::expire(std::int64_t before_ns) {
  std::ranges::fill(recent_, nullptr);
  partitions_.expire(before_ns,
                     [this](const Partition& partition) { by_topic_[*partition.topic].erase(partition.number); });
}

// Responses on different connections overtake each other, so only a later request can show that an offset went back.
bool Partitions::is_newer_than(const SeenOffset& known) const noexcept {
  return traffic_.exchange != nullptr && traffic_.exchange->first.time_ns > known.at.time_ns;
}

void Partitions::set_end(Partition& partition, std::int64_t offset) {
  if (std::exchange(partition.end, {offset, traffic_.at}).offset != offset) emit(EndMoved{partition, offset});
}

std::int64_t Partitions::set_high_watermark(Partition& partition, std::int64_t offset) {
  const std::int64_t before = partition.high_watermark.offset;
  const bool same_server = partition.watermark_server == traffic_.connection->to;
  // The log was truncated, or recreated under the same name. Another replica may just be a little behind.
  const bool went_back = offset < (same_server ? before : before / 2) && is_newer_than(partition.high_watermark);
  if (offset < before && !went_back) return 0;
  partition.high_watermark = {offset, traffic_.at};
  if (!same_server && offset != before) partition.watermark_server = traffic_.connection->to;
  if (went_back || offset >= partition.end.offset) set_end(partition, offset);
  return same_server && before >= 0 && !went_back ? offset - before : 0;
}

void Partitions::Writes::clear() noexcept {
  for (const Write* write : all) {
    owner->in_flight_.remove(*write);
    owner->write_quota_.give_back();
  }
  all.clear();
  sorted = false;
}

std::span<const Write* const> Partitions::writes_of(const Exchange& request) const noexcept {
  const Writes* const writes = writes_.find(request);
  return writes != nullptr ? std::span(writes->all) : std::span<const Write* const>();
}

[[gnu::always_inline]] inline const Write* Partitions::write_to(const Partition* partition) {
  const Exchange* const request = traffic_.exchange;
  if (partition == nullptr || request == nullptr || !request->answer_expected) return nullptr;
  const Writes* const known = writes_.find(*request);
  if (known != nullptr && !known->all.empty() && known->all.back()->partition == partition) return known->all.back();
  return add_write(*request, partition);
}

const Write* Partitions::write(const TopicRef& topic, std::int32_t number) { return write_to(get(topic, number)); }

const Write* Partitions::add_write(const Exchange& request, const Partition* partition) {
  // Connections whose responses are not captured would fill the table, and nothing is missed without their writes.
  if (!traffic_.connection->server_seen && write_quota_.remaining() < write_quota_.limit() / 2) return nullptr;
  if (!write_quota_.take()) return nullptr;
  Writes& writes = writes_[request];
  writes.owner = this;
  Write* const added = in_flight_.add();
  added->partition = partition;
  return writes.all.emplace_back(added);
}

// A request and its response name a topic in the same form, while its Topic may change between them.
[[gnu::always_inline]] inline const Write* Partitions::find_write(const ProduceAnswered& answer) {
  Writes* const writes = traffic_.exchange != nullptr ? writes_.find(*traffic_.exchange) : nullptr;
  if (writes == nullptr || writes->all.empty()) return nullptr;
  const auto key_of = [by_id = answer.topic.id != nullptr](const Write* write) {
    const Topic& topic = *write->partition->topic;
    return std::pair(write->partition->number, wire_form({topic.name, by_id ? topic.id.data() : nullptr}));
  };
  if (writes->all.size() > 1 && !std::exchange(writes->sorted, true)) std::ranges::sort(writes->all, {}, key_of);
  const std::pair key(answer.partition, kept_name(wire_form(answer.topic)));
  // The search may leave out the last write, which is often the only one: it ends there if all others are lower.
  const Write* const found = *std::ranges::lower_bound(writes->all.begin(), writes->all.end() - 1, key, {}, key_of);
  const auto [number, topic] = key_of(found);
  return number == key.first && same_name(topic, key.second) ? found : nullptr;
}

void Partitions::on_batch(const BatchSeen& seen) {
  const Exchange* const request = traffic_.exchange;
  const Partition* const partition =
      seen.via == Via::produce && request != nullptr ? get(seen.topic, seen.partition) : nullptr;
  if (partition == nullptr) return;
  const std::int64_t records = std::max(seen.batch.count, 1);
  const Write* const sent = write_to(partition);
  const bool may_be_resent =
      seen.sequence == Sequence::repeated || seen.sequence == Sequence::changed || seen.sequence == Sequence::behind;
  if (sent != nullptr && sent->records == 0) {
    in_flight_.edit(*sent).timestamp = seen.batch.base_timestamp;
    in_flight_.edit(*sent).crc = seen.batch.crc;
    in_flight_.edit(*sent).batches_seen = true;
    in_flight_.edit(*sent).undercounted = seen.batch.magic < 2 && seen.batch.codec != Codec::none;
  }
  const BatchSent batch{traffic_.origin(), *request, *partition, seen.batch, records, seen.sequence, sent};
  if (sent != nullptr) {
    add_batch(*sent, records, may_be_resent);
    in_flight_.edit(*sent).bytes += batch.bytes();
  }
  emit(batch);
}

void Partitions::on_produce_answered(const ProduceAnswered& answer) {
  Partition* const partition = get(answer.topic, answer.partition);
  if (partition == nullptr) return;
  const Write* const sent = find_write(answer);
  const std::int64_t records = sent != nullptr ? sent->records : 0;
  if (answer.error == 0 && answer.base_offset >= 0) {
    const std::int64_t end = saturated_sum(answer.base_offset, std::max<std::int64_t>(records, 1));
    // Its first attempt may precede the capture, so only a write far before the end shows a new log.
    const bool went_back =
        end < partition->end.offset / 2 && records > 0 && !sent->may_be_resent && is_newer_than(partition->end);
    if (went_back) partition->high_watermark = {};
    if (went_back || end > partition->end.offset) set_end(*partition, end);
  }
  emit(Appended{traffic_.origin(), traffic_.exchange, *partition, answer.error, answer.base_offset, records, sent});
}

void Partitions::on_partition_fetched(const PartitionFetched& fetched) {
  Partition* const partition = get(fetched.topic, fetched.partition);
  if (partition == nullptr) return;
  const bool has_end = fetched.error == 0 && fetched.high_watermark >= 0;
  const std::int64_t growth = has_end ? set_high_watermark(*partition, fetched.high_watermark) : 0;
  emit(Fetched{traffic_.origin(), traffic_.exchange, *partition, fetched, growth});
}

void Partitions::on_offset_listed(const OffsetListed& listed) {
  constexpr std::int64_t latest = -1;
  // With read_committed it is the last stable offset, and for a follower the end of the leader's log.
  if (listed.error != 0 || listed.asked != latest || listed.isolation != 0 || listed.offset < 0 ||
      traffic_.purpose != Purpose::application)
    return;
  if (Partition* const partition = get(listed.topic, listed.partition)) set_high_watermark(*partition, listed.offset);
}

// A lower epoch is usually from a broker that is behind. But no broker's Metadata goes back. Its other responses
// take the epoch from its replicas, which may be ahead of its Metadata or behind.
bool Partitions::shows_new_topic(const Partition& partition, const LeaderTold& leader) const noexcept {
  const bool same_id = leader.topic.id != nullptr && partition.topic->id_ns <= partition.epoch_ns;
  const bool asked_later = traffic_.exchange != nullptr && traffic_.exchange->first.time_ns > partition.epoch_ns;
  if (same_id || !asked_later || leader.source != LeaderTold::Source::metadata) return false;
  const Server* const server = traffic_.connection->to;
  return begins_anew(leader.leader_epoch, partition.leader_epoch) ||
         (server != nullptr && partition.epoch_server == server);
}

void Partitions::on_leader(const LeaderTold& leader) {
  Partition* const partition = get(leader.topic, leader.partition);
  if (partition == nullptr) return;
  const bool lower = leader.leader_epoch >= 0 && leader.leader_epoch < partition->leader_epoch;
  const bool current = leader.leader >= 0 && (!lower || shows_new_topic(*partition, leader));
  const bool moved = current && !lower && partition->leader >= 0 && partition->leader != leader.leader;
  if (current) partition->leader = leader.leader;
  if (current && leader.leader_epoch >= 0 && leader.leader_epoch != partition->leader_epoch) {
    partition->leader_epoch = leader.leader_epoch;
    const bool in_metadata = leader.source == LeaderTold::Source::metadata;
    partition->epoch_server = in_metadata ? traffic_.connection->to : nullptr;
    partition->epoch_ns = traffic_.now.time_ns;
  }
  emit(LeaderSeen{traffic_.origin(), *partition, leader.leader, leader.leader_epoch, leader.error, leader.source,
                  moved});
}

}  // namespace kparse::model
