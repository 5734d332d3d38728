// SPDX-License-Identifier: GPL-2.0-or-later
#include "batch_links.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/support/saturate.h"
#include "kparse/record_walk.h"

namespace kparse::dissector {
namespace {

using LinkState = LinkedBatch::State;

/// A stuck consumer fetches one batch without end, so every search is bounded.
constexpr int max_candidates = 128;

/// The leader may have written the batch in spite of these errors.
bool outcome_unknown(std::int16_t error) noexcept {
  const std::string_view name = error_name(error);
  return error == 0 || name == "REQUEST_TIMED_OUT" || name == "NOT_ENOUGH_REPLICAS_AFTER_APPEND";
}

/// Compares what survives when a broker recompresses or converts a batch.
bool same_origin(const LinkedBatch& a, const LinkedBatch& b) noexcept {
  if (a.append_time >= 0 && b.append_time >= 0 && a.append_time != b.append_time) return false;
  const bool same_time =
      (a.append_time >= 0 && a.append_time == b.append_time) || (a.timestamp >= 0 && a.timestamp == b.timestamp);
  if (a.server != b.server && !same_time) return false;
  return a.old_format || b.old_format ||
         (a.first == b.first && a.last == b.last && a.producer_hash == b.producer_hash &&
          (a.timestamp == b.timestamp || a.timestamp < 0 || b.timestamp < 0));
}

void append_link(RecordLinks& links, const LinkedBatch& from, const LinkedBatch& to) {
  const auto end = links.batches.begin() + links.count;
  if ((from.message->packet < to.message->packet) != from.produced() ||
      std::find(links.batches.begin(), end, &to) != end)
    return;
  if (links.count == links.batches.size())
    links.complete = false;
  else
    links.batches[links.count++] = &to;
}

}  // namespace

struct BatchLinks::Collector : RecordSink {
  BatchLinks& links;
  LinkedBatch common;
  std::size_t limit;
  std::int64_t records_before = 0;
  std::vector<std::int64_t> offsets{};

  static bool is_old(const Batch& batch) noexcept { return batch.magic < 2 || batch.draft; }
  // A batch is decompressed only if its header does not give the offsets of its records.
  bool begin_batch(const Batch& batch) noexcept {
    offsets.clear();
    return is_old(batch) || (!common.produced() && batch.count <= batch.last_offset_delta);
  }
  void record(const Batch&, const Record& record) { offsets.push_back(record.offset); }
  void end_batch(const Batch& batch, const Error& error) {
    if (error || batch.control || batch.count <= 0) return;
    constexpr std::size_t offsets_per_batch = 25;  // These take as much memory.
    if (links.batches_.size() + links.compacted_offsets_ / offsets_per_batch >= limit) {
      links.full_since_ = common.message->packet;
      return;
    }
    LinkedBatch& kept = links.batches_.emplace_back(common);
    kept.position += static_cast<std::uint32_t>(batch.position);
    kept.crc = batch.crc;
    kept.idempotent = batch.producer_id >= 0;
    kept.append_time = batch.timestamp_type == TimestampType::LogAppendTime ? batch.max_timestamp : -1;
    kept.old_format = is_old(batch);
    kept.has_timestamp = batch.max_timestamp >= 0;
    kept.timestamp = batch.timestamp_type == TimestampType::CreateTime && !batch.has_delete_horizon && offsets.empty()
                         ? batch.base_timestamp
                         : -1;
    kept.producer_hash =
        static_cast<std::uint32_t>(batch.producer_id) * 0x9e3779b1U + static_cast<std::uint32_t>(batch.base_sequence);
    if (kept.produced()) {
      kept.first = records_before;
      records_before += batch.count;
      kept.last = records_before - 1;
    } else {
      kept.first = kept.old_format ? offsets.front() : batch.base_offset;
      kept.last = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta});
      if (offsets.empty() || saturated_sum(kept.first, std::int64_t{batch.count} - 1) == kept.last) return;
      std::sort(offsets.begin(), offsets.end());
      links.compacted_[&kept] = offsets;
      links.compacted_offsets_ += offsets.size();
    }
  }
};

const LinkedBatch::Topic* BatchLinks::intern(const TopicRef& topic) {
  return &*topics_.insert(Topic(topic.id != nullptr, topic.id ? text(Bytes(topic.id, 16)) : topic.name)).first;
}

const LinkedBatch::Topic* BatchLinks::named(const Topic* topic) {
  if (!topic->first) return topic;
  const std::string_view name = cluster_.topic_name(reinterpret_cast<const std::uint8_t*>(topic->second.data()));
  return name.empty() ? topic : intern({.name = name});
}

void BatchLinks::add(const Pdu& message, const Frame& frame, std::uint32_t server, std::span<const RecordsSeen> sets,
                     RecordOptions options, std::size_t limit) {
  options.verify_crc = false;
  const auto begin = static_cast<std::uint32_t>(batches_.size());
  for (const RecordsSeen& set : sets) {
    if (set.via == Via::snapshot || limit == 0 || full_since_ != 0) break;
    LinkedBatch common{};
    common.message = &message;
    common.topic = intern(set.topic);
    common.time_ns = frame.completed.time_ns;
    common.position = 4 + static_cast<std::uint32_t>(set.records.data() - frame.data.data());
    common.partition = set.partition;
    common.server = server;
    common.state = set.via == Via::produce ? LinkState::unconfirmed : LinkState::fetched;
    Collector collector{{}, *this, common, limit};
    read_records(set.records, options, scratch_, collector);
  }
  if (batches_.size() > begin) by_message_[&message] = {begin, static_cast<std::uint32_t>(batches_.size())};
}

void BatchLinks::assign(const Pdu& request, std::span<const ProduceAnswered> results) {
  const auto range = by_message_.find(&request);
  if (range == by_message_.end()) return;
  std::map<std::pair<const Topic*, std::int32_t>, const ProduceAnswered*> by_partition;
  for (const ProduceAnswered& result : results)
    by_partition.try_emplace({intern(result.topic), result.partition}, &result);
  for (std::uint32_t i = range->second.first; i < range->second.second; ++i) {
    LinkedBatch& batch = batches_[i];
    const auto found = by_partition.find({batch.topic, batch.partition});
    if (found == by_partition.end()) continue;
    const ProduceAnswered& result = *found->second;
    if (i < indexed_) by_crc_.erase(crc_key(i));
    if (result.error == 0 && result.base_offset >= 0) {
      batch.state = LinkState::accepted;
      batch.append_time = result.log_append_time;
      batch.first = saturated_sum(result.base_offset, batch.first);
      batch.last = saturated_sum(result.base_offset, batch.last);
    } else if (!outcome_unknown(result.error)) {
      batch.state = LinkState::refused;
    }
    if (i < indexed_) add_to_indexes(i);
  }
}

const LinkedBatch* BatchLinks::find(const Pdu& message, std::uint32_t position) const {
  const auto range = by_message_.find(&message);
  if (range == by_message_.end()) return nullptr;
  const auto end = batches_.begin() + range->second.second;
  const auto found = std::partition_point(batches_.begin() + range->second.first, end,
                                          [position](const LinkedBatch& batch) { return batch.position < position; });
  return found != end && found->position == position ? &*found : nullptr;
}

BatchLinks::CrcKey BatchLinks::crc_key(std::uint32_t index) const {
  const LinkedBatch& b = batches_[index];
  return {b.produced(), b.partition, b.crc, b.state == LinkState::unconfirmed ? -1 : b.last, index};
}

void BatchLinks::add_to_indexes(std::uint32_t index) {
  const LinkedBatch& b = batches_[index];
  if (b.state == LinkState::refused) return;
  by_crc_.insert(crc_key(index));
  const Shape shape = !b.old_format ? Shape::batch : b.first == b.last ? Shape::message : Shape::wrapper;
  if (b.state == LinkState::unconfirmed) return;
  const Topic* const topic = named(b.topic);
  by_offset_.emplace(b.produced(), shape, b.partition, topic, b.last, index);
  if (topic->first) without_name_[topic].push_back(index);
}

/// Links may be wanted on the first pass, before a Metadata response names a topic id.
void BatchLinks::index_by_new_names() {
  for (auto entry = without_name_.begin(); entry != without_name_.end();) {
    if (named(entry->first) == entry->first) {
      ++entry;
      continue;
    }
    for (const std::uint32_t index : entry->second) add_to_indexes(index);
    entry = without_name_.erase(entry);
  }
}

/// The last offset of an unconfirmed batch, going by where its bytes were fetched. It is -1 if that is ambiguous.
std::int64_t BatchLinks::only_fetched_offset(const LinkedBatch& batch) const {
  const auto begin = by_crc_.lower_bound({false, batch.partition, batch.crc, 0, 0});
  const auto end = by_crc_.upper_bound({false, batch.partition, batch.crc, INT64_MAX, UINT32_MAX});
  if (begin == end || std::get<3>(*begin) != std::get<3>(*std::prev(end))) return -1;
  // Only an idempotent producer's retry is given the offset of an earlier attempt.
  const std::int64_t last = std::get<3>(*begin);
  const bool taken = by_crc_.lower_bound({true, batch.partition, batch.crc, last, 0}) !=
                     by_crc_.upper_bound({true, batch.partition, batch.crc, last, UINT32_MAX});
  return taken && !batch.idempotent ? -1 : last;
}

/// False if equal bytes went to several topics, so that they do not show which name an id has.
bool BatchLinks::has_one_name_and_id(const LinkedBatch& batch, std::int64_t last) {
  std::array<const Topic*, 2> seen{};
  for (const auto& [produced, offset] :
       {std::pair(true, last), std::pair(true, std::int64_t{-1}), std::pair(false, last)}) {
    auto next = by_crc_.lower_bound({produced, batch.partition, batch.crc, offset, 0});
    const auto end = by_crc_.upper_bound({produced, batch.partition, batch.crc, offset, UINT32_MAX});
    for (int tried = 0; next != end && tried < max_candidates; ++next, ++tried) {
      const Topic* const topic = named(batches_[std::get<4>(*next)].topic);
      if (const Topic* const before = std::exchange(seen[topic->first], topic); before && before != topic) return false;
    }
  }
  return true;
}

/// Equal bytes link a topic's name to an id that nothing names, and need no Produce response.
void BatchLinks::link_by_crc(const LinkedBatch& batch, std::int64_t last, RecordLinks& links) {
  auto next = by_crc_.lower_bound({!batch.produced(), batch.partition, batch.crc, last, 0});
  const auto end = by_crc_.upper_bound({!batch.produced(), batch.partition, batch.crc, last, UINT32_MAX});
  const Topic* const topic = named(batch.topic);
  std::optional<bool> unambiguous;
  for (int tried = 0; next != end && tried < max_candidates; ++next, ++tried) {
    const LinkedBatch& other = batches_[std::get<4>(*next)];
    if (!batch.has_timestamp && other.server != batch.server) continue;
    const Topic* const other_topic = named(other.topic);
    const bool both_ids = batch.topic->first && other.topic->first;
    if (other_topic != topic) {
      if (both_ids || other_topic->first == topic->first) continue;
      if (!unambiguous) unambiguous = has_one_name_and_id(batch, batch.produced() ? last : batch.last);
      if (!*unambiguous) continue;
    }
    append_link(links, batch, other);
  }
  if (next != end) links.complete = false;
}

/// The offset links batches that the broker has rewritten.
void BatchLinks::link_by_offset(const LinkedBatch& batch, std::int64_t offset, Shape shape, RecordLinks& links) {
  const Topic* const topic = named(batch.topic);
  auto next = by_offset_.lower_bound({!batch.produced(), shape, batch.partition, topic, offset, 0});
  const auto end = by_offset_.upper_bound({!batch.produced(), shape, batch.partition, topic, INT64_MAX, UINT32_MAX});
  for (int tried = 0; next != end && tried < max_candidates; ++next, ++tried) {
    const LinkedBatch& other = batches_[std::get<5>(*next)];
    if (other.first > offset) return;
    const auto left = compacted_.find(&other);
    if (left != compacted_.end() && !std::binary_search(left->second.begin(), left->second.end(), offset)) continue;
    if (same_origin(batch, other)) append_link(links, batch, other);
  }
  if (next != end) links.complete = false;
}

RecordLinks BatchLinks::links_of(const LinkedBatch& batch, const Record& record) {
  for (; indexed_ < batches_.size(); ++indexed_) add_to_indexes(indexed_);
  if (std::exchange(last_message_, batch.message) != batch.message) index_by_new_names();
  RecordLinks links{};
  if (batch.state == LinkState::unconfirmed) {
    if (const std::int64_t last = only_fetched_offset(batch); last >= 0) link_by_crc(batch, last, links);
  } else if (batch.state != LinkState::refused) {
    link_by_crc(batch, batch.last, links);
    if (!batch.produced() && only_fetched_offset(batch) >= 0) link_by_crc(batch, -1, links);
    const std::int64_t offset =
        batch.produced() ? saturated_sum(batch.first, std::int64_t{record.index}) : record.offset;
    for (const Shape shape : {Shape::batch, Shape::message, Shape::wrapper})
      link_by_offset(batch, offset, shape, links);
  }
  std::sort(links.batches.begin(), links.batches.begin() + links.count,
            [](const LinkedBatch* a, const LinkedBatch* b) { return a->message->packet < b->message->packet; });
  return links;
}

}  // namespace kparse::dissector
