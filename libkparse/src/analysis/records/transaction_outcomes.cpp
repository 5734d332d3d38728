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

}  // namespace

TransactionOutcomes::Writer TransactionOutcomes::writer_in(const TopicRef& topic, std::int32_t partition,
                                                           std::string_view server) {
  constexpr std::size_t longest_topic = 249;
  return {.partition = partition,
          .topic = topic.name.empty() && topic.id != nullptr ? written_topic_id(topic.id)
                                                             : std::string(topic.name.substr(0, longest_topic)),
          .cluster = std::string(server)};
}

TransactionOutcomes::Writer TransactionOutcomes::writer_of(const RecordsPlace& place, const Batch& batch) {
  Writer writer = writer_in({place.topic, place.topic_id}, place.partition, place.conversation.server);
  // Segments of unknown partitions say nothing about each other.
  if (place.stored && place.partition < 0) writer.cluster = std::to_string(place.at.file);
  writer.producer = batch.producer_id;
  writer.epoch = batch.producer_epoch;
  return writer;
}

void TransactionOutcomes::add(Writer writer, const model::TxnSpan& batches, bool committed) {
  const txns::Outcome outcome = committed ? txns::Outcome::committed : txns::Outcome::aborted;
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

void TransactionOutcomes::resolve(const TopicNames& names, model::Placement placement,
                                  std::span<const model::Model::Limit> limits) {
  for (const auto& [id, name] : names) names_.emplace(written_topic_id(id.data()), name);
  placement_ = std::move(placement);
  size_ = 0;
  for (auto before = std::exchange(ranges_, {}); !before.empty(); before.erase(before.begin())) {
    const auto& [key, ranges] = *before.begin();
    const Writer writer = resolved(key.second);
    for (const auto& entry : ranges) add(writer, key.first, entry.second);
  }
  full_ = full_ || std::ranges::any_of(limits, [](const auto& limit) { return limit.quota->left_out() > 0; });
}

txns::Outcome TransactionOutcomes::of(const RecordsPlace& place, const Batch& batch,
                                      std::optional<std::int64_t> offset) const {
  const auto known = ranges_.find({offset ? Scale::offset : Scale::sequence, resolved(writer_of(place, batch))});
  if (known == ranges_.end()) return txns::Outcome::unknown;
  const std::int64_t position = offset.value_or(batch.base_sequence);
  const auto at = known->second.lower_bound(position);
  return at != known->second.end() && at->second.first <= position ? at->second.outcome : txns::Outcome::unknown;
}

std::string TransactionOutcomes::unknown_text(std::uint64_t records) const {
  const char* why = "it is still open, or the input does not show its end";
  if (full_) why = "it may be still open, and a table was full (see --memory-budget)";
  if (most_ranges_ == 0) why = "this input cannot be read twice";
  return fmt::format("--without-aborted kept {} whose transaction has an unknown outcome: {}",
                     plural(records, "record"), why);
}

}  // namespace kparse::analysis
