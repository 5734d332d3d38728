// SPDX-License-Identifier: MIT
#include "analysis/common/transaction_outcomes.h"

#include <algorithm>
#include <utility>

#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

std::string written_topic_id(const std::uint8_t* id) {
  char text[uuid_text_size] = {};
  uuid_text(id, text);
  return {text, uuid_text_size};
}

}  // namespace

void TransactionOutcomes::follow(model::Model& model, bool by_client) {
  by_client_ = by_client;
  traffic_ = &model.part<model::Connections>();
  model.listen<&TransactionOutcomes::on_fetched, &TransactionOutcomes::on_ended>(this);
}

void TransactionOutcomes::on_fetched(const model::OutcomeFetched& fetched) {
  add(*fetched.partition, traffic_->connection->server(), fetched.batches, fetched.committed);
}

void TransactionOutcomes::on_ended(const model::TxnEnded& ended) {
  for (const model::TxnWrites& writes : ended.writes) {
    if (writes.server == nullptr) continue;
    add(*writes.partition, by_client_ ? writes.client->host : writes.server->address, writes, ended.committed);
  }
}

void TransactionOutcomes::add(const model::Partition& partition, std::string_view server, const model::TxnSpan& batches,
                              bool committed) {
  const TopicRef topic = partition.topic->ref();
  // A batch may be looked up by an id whose name came later.
  if (topic.id != nullptr && !topic.name.empty() && !full_) names_.try_emplace(written_topic_id(topic.id), topic.name);
  add(writer_in(topic, partition.number, server), batches, committed);
}

TransactionOutcomes::Writer TransactionOutcomes::writer_in(const TopicRef& topic, std::int32_t partition,
                                                           std::string_view server, std::int64_t producer,
                                                           std::int16_t epoch) {
  return {producer, epoch, partition,
          topic.name.empty() && topic.id != nullptr ? written_topic_id(topic.id) : std::string(kept_name(topic.name)),
          std::string(server)};
}

void TransactionOutcomes::add(Writer writer, const model::TxnSpan& batches, bool committed) {
  const TransactionOutcome outcome = committed ? TransactionOutcome::committed : TransactionOutcome::aborted;
  ++additions_;
  writer.producer = batches.producer_id;
  writer.epoch = batches.epoch;
  add(writer, Scale::offset, {batches.first_offset, batches.last_offset, outcome});
  add(writer, Scale::sequence, {batches.first_sequence, batches.last_sequence, outcome});
}

void TransactionOutcomes::add(const Writer& writer, Scale scale, Range range) {
  if (range.first < 0 || range.last < range.first) return;
  if (size_ >= most_ranges_) {
    full_ = true;
    return;
  }
  std::map<std::int64_t, Range>& known = ranges_[{scale, writer}];
  for (auto at = known.lower_bound(range.first); at != known.end() && at->second.first <= range.last; --size_) {
    const Range& other = at->second;
    range = {std::min(range.first, other.first), std::max(range.last, other.last),
             range.outcome == other.outcome ? range.outcome : TransactionOutcome::unknown};
    at = known.erase(at);
  }
  known.emplace(range.last, range);
  ++size_;
}

TransactionOutcomes::Writer TransactionOutcomes::resolved(Writer writer) const {
  if (const auto name = names_.find(writer.topic); name != names_.end()) writer.topic = name->second;
  if (!placement_) return writer;
  if (placement_->cluster_ids.empty()) writer.cluster.clear();
  auto found = placement_->clusters.find(writer.cluster);
  if (found == placement_->clusters.end()) found = placement_->clusters.find(kparse::host_of(writer.cluster));
  if (found != placement_->clusters.end() && found->second < placement_->cluster_ids.size())
    writer.cluster = placement_->cluster_ids[found->second];
  return writer;
}

void TransactionOutcomes::resolve(const TopicNames& names, model::Placement placement) {
  for (const auto& [id, name] : names) names_.insert_or_assign(written_topic_id(id.data()), name);
  placement_ = std::move(placement);
  size_ = 0;
  for (auto before = std::exchange(ranges_, {}); !before.empty(); before.erase(before.begin())) {
    const auto& [key, ranges] = *before.begin();
    const Writer writer = resolved(key.second);
    for (const auto& entry : ranges) add(writer, key.first, entry.second);
  }
}

void TransactionOutcomes::clear() noexcept {
  ranges_.clear();
  names_.clear();
  size_ = 0;
  full_ = false;
}

TransactionOutcome TransactionOutcomes::of(Writer writer, std::optional<std::int64_t> offset,
                                           std::int32_t sequence) const {
  const auto known = ranges_.find({offset ? Scale::offset : Scale::sequence, resolved(std::move(writer))});
  if (known == ranges_.end()) return TransactionOutcome::unknown;
  const std::int64_t position = offset.value_or(sequence);
  const auto at = known->second.lower_bound(position);
  return at != known->second.end() && at->second.first <= position ? at->second.outcome : TransactionOutcome::unknown;
}

}  // namespace kparse::analysis
