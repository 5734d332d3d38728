// SPDX-License-Identifier: MIT
#include "analysis/report/topics.h"

#include <algorithm>
#include <bit>
#include <map>
#include <tuple>
#include <utility>

namespace kparse::analysis::report {

void PartitionSet::add_new(std::int32_t partition) {
  if (partition < 0) return;
  if (static_cast<std::size_t>(partition) >= limit()) {
    beyond_ = true;
    return;
  }
  const std::size_t word = static_cast<std::size_t>(partition) / 64;
  if (word >= bits_.size()) bits_.resize(word + 1);
  bits_[word] |= std::uint64_t{1} << (partition % 64);
}

void PartitionSet::merge(const PartitionSet& other) {
  if (bits_.size() < other.bits_.size()) bits_.resize(other.bits_.size());
  for (std::size_t i = 0; i < other.bits_.size(); ++i) bits_[i] |= other.bits_[i];
  beyond_ = beyond_ || other.beyond_;
}

std::uint64_t PartitionSet::count() const noexcept {
  std::uint64_t n = beyond_ ? 1 : 0;
  for (const std::uint64_t word : bits_) n += static_cast<std::uint64_t>(std::popcount(word));
  return n;
}

void TopicFlow::merge(const TopicFlow& o) {
  records += o.records;
  control_records += o.control_records;
  batches += o.batches;
  bytes += o.bytes;
  clients.merge(o.clients);
}

void TopicRow::merge(TopicRow&& o) {
  if (mentions == 0) {
    *this = std::move(o);
    return;
  }
  mentions += o.mentions;
  produced.merge(o.produced);
  fetched.merge(o.fetched);
  for (std::size_t i = 0; i < codecs.size(); ++i) codecs[i] += o.codecs[i];
  for (std::size_t i = 0; i < framings.size(); ++i) framings[i] += o.framings[i];
  record_bytes.merge(o.record_bytes);
  records_per_batch.merge(o.records_per_batch);
  partitions.merge(o.partitions);
  carriers.merge(o.carriers);
  null_keys += o.null_keys;
  null_values += o.null_values;
  with_headers += o.with_headers;
  if (o.last_timestamp < o.first_timestamp) return;
  const bool untimed = last_timestamp < first_timestamp;
  first_timestamp = untimed ? o.first_timestamp : std::min(first_timestamp, o.first_timestamp);
  last_timestamp = untimed ? o.last_timestamp : std::max(last_timestamp, o.last_timestamp);
}

TopicTable::Slot* TopicFinder::look_up(TopicTable& table, const TopicRef& t, std::uint64_t weight) {
  // A topic's id and its name have separate rows until named_topics() joins them, so a full table may keep only one.
  add_topic(key_.in_cluster(cluster), t);
  TopicTable::Slot* const slot = table.find_or_add(key_.view(), weight);
  if (slot && std::exchange(slot->row.uid, slot->uid) != slot->uid) slot->row.topic = {keep_topic(t), cluster};
  return slot;
}

std::vector<NamedTopic> named_topics(const Rows<TopicRow>& topics, const TopicNames& names) {
  std::map<std::tuple<bool, std::string, std::uint32_t>, NamedTopic> by_name;
  for (const auto& [key, row] : topics.by_key) {
    TopicLabel label = label_of(row.topic, names);
    NamedTopic& topic = by_name[{label.name.empty(), label.shown(), row.topic.cluster}];
    if (!label.id.empty()) topic.ids.push_back(label.id);
    if (topic.label.id.empty()) topic.label.id = label.id;
    topic.label.name = label.name;
    topic.row.merge(TopicRow(row));
  }
  std::vector<NamedTopic> out;
  out.reserve(by_name.size());
  for (auto& [name, topic] : by_name) out.push_back(std::move(topic));
  return out;
}

}  // namespace kparse::analysis::report
