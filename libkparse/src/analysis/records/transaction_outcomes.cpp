// SPDX-License-Identifier: MIT
#include "analysis/records/transaction_outcomes.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/render/human.h"
#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

std::string written_topic_id(const std::uint8_t* id) {
  char text[uuid_text_size] = {};
  uuid_text(id, text);
  return {text, uuid_text_size};
}

/// If an EndTxn was not captured, the records of several transactions look like those of one.
bool has_certain_outcome(const txns::Txn& txn) {
  if (!txn.whole || (txn.outcome != txns::Outcome::committed && txn.outcome != txns::Outcome::aborted)) return false;
  return std::ranges::none_of(txn.partitions, [](const auto& entry) {
    return entry.second.marker_offset >= 0 && entry.second.marker_offset < entry.second.last_offset;
  });
}

}  // namespace

TransactionOutcomes::Writer TransactionOutcomes::writer_of(const RecordsPlace& place, const Batch& batch) {
  constexpr std::size_t longest_topic = 249;
  return {batch.producer_id, batch.producer_epoch, place.partition,
          place.topic.empty() && place.topic_id != nullptr ? written_topic_id(place.topic_id)
                                                           : std::string(place.topic.substr(0, longest_topic)),
          // Segments of unknown partitions say nothing about each other.
          place.stored && place.partition < 0 ? std::to_string(place.at.file) : std::string(place.conversation.server)};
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
             range.outcome == other.outcome ? range.outcome : txns::Outcome::unknown};
    at = known.erase(at);
  }
  known.emplace(range.last, range);
  ++size_;
}

TransactionOutcomes::Writer TransactionOutcomes::resolved(Writer writer) const {
  if (const auto name = names_.find(writer.topic); name != names_.end()) writer.topic = name->second;
  if (placement_.cluster_ids.empty() && writer.partition >= 0) writer.cluster.clear();
  auto found = placement_.clusters.find(writer.cluster);
  if (found == placement_.clusters.end()) found = placement_.clusters.find(kparse::host_of(writer.cluster));
  if (found != placement_.clusters.end() && found->second < placement_.cluster_ids.size())
    writer.cluster = placement_.cluster_ids[found->second];
  return writer;
}

void TransactionOutcomes::add_transaction(const txns::Producer& producer, const txns::Txn& txn,
                                          const TopicLabels& topics) {
  for (const auto& [key, part] : txn.partitions) {
    const Writer writer{producer.id, txn.epoch, key.partition, topics.label(key.topic).shown(),
                        placement_.cluster_ids.empty() ? "" : producer.cluster_id};
    add(writer, Scale::produced_offset, {part.first_offset, part.last_offset, txn.outcome});
    // The next transaction may begin at the very time of this end.
    add(writer, Scale::produced_time, {txn.begin.time_ns, txn.end.time_ns - 1, txn.outcome});
  }
}

void TransactionOutcomes::resolve(const TopicNames& names, model::Placement placement, const txns::TxnsSeen& seen) {
  for (const auto& [id, name] : names) names_.emplace(written_topic_id(id.data()), name);
  placement_ = std::move(placement);
  size_ = 0;
  for (auto before = std::exchange(ranges_, {}); !before.empty(); before.erase(before.begin())) {
    const auto& [key, ranges] = *before.begin();
    const Writer writer = resolved(key.second);
    for (const auto& entry : ranges) add(writer, key.first, entry.second);
  }
  for (const txns::Producer& producer : seen.producers)
    for (const txns::Txn& txn : producer.transactions)
      if (has_certain_outcome(txn)) add_transaction(producer, txn, seen.topics);
  full_ = full_ || std::ranges::any_of(seen.limits, [](const TableLimit& limit) { return limit.left_out > 0; });
}

txns::Outcome TransactionOutcomes::of(const RecordsPlace& place, const Batch& batch,
                                      std::optional<std::int64_t> offset) const {
  const Writer writer = resolved(writer_of(place, batch));
  const bool produced = place.via == Via::produce;
  const std::pair<Scale, std::int64_t> positions[] = {{Scale::log_offset, offset.value_or(-1)},
                                                      {Scale::produced_offset, offset.value_or(-1)},
                                                      {Scale::produced_time, produced ? place.at.time_ns : -1},
                                                      {Scale::log_sequence, offset ? -1 : batch.base_sequence}};
  for (const auto& [scale, position] : positions) {
    const auto known = ranges_.find({scale, writer});
    if (known == ranges_.end()) continue;
    const auto at = known->second.lower_bound(position);
    if (at != known->second.end() && at->second.first <= position) return at->second.outcome;
  }
  return txns::Outcome::unknown;
}

std::string TransactionOutcomes::unknown_text(std::uint64_t records) const {
  const char* why = "it is still open, or the input does not show its end";
  if (full_) why = "it may be still open, and a table was full (see --memory-budget)";
  if (most_ranges_ == 0) why = "this input cannot be read twice";
  return fmt::format("--without-aborted kept {} whose transaction has an unknown outcome: {}",
                     plural(records, "record"), why);
}

}  // namespace kparse::analysis
