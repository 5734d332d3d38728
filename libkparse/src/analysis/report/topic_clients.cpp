// SPDX-License-Identifier: MIT
#include "analysis/report/topic_clients.h"

#include <algorithm>
#include <utility>

#include "analysis/common/topic_index.h"

namespace kparse::analysis::report {

TopicClientTable::Slot* TopicClientFinder::look_up(TopicClientTable& table, const TopicRef& topic, Copy copy,
                                                   const RecordsClient& client) {
  add_topic(key_.in_cluster(client.cluster), topic);
  key_.number(static_cast<std::int64_t>(copy)).optional(client.name.null, client.name.id).text(client.host);
  TopicClientTable::Slot* const slot = table.find_or_add(key_.view());
  if (slot == nullptr || !slot->row.key.empty()) return slot;
  LiveTopicClient& row = slot->row;
  row.key = slot->key;
  row.topic = {keep_topic(topic), client.cluster};
  row.copy = copy;
  row.client = client.name;
  row.host = client.host;
  row.latest_first.time_ns = INT64_MAX;
  return slot;
}

void TopicClientRow::merge(TopicClientRow&& other) {
  if (record_sets == 0) {
    *this = std::move(other);
    return;
  }
  record_sets += other.record_sets;
  records += other.records;
  with_headers += other.with_headers;
  bytes += other.bytes;
  record_bytes += other.record_bytes;
  header_bytes += other.header_bytes;
  for (std::size_t i = 0; i < codecs.size(); ++i) codecs[i] += other.codecs[i];
  for (std::size_t i = 0; i < acks.size(); ++i) acks[i] += other.acks[i];
  old_format += other.old_format;
  old_version_records += other.old_version_records;
  old_version = std::max(old_version, other.old_version);
  for (const auto& [form, counts] : other.header_matches)
    for (std::size_t i = 0; i < counts.size(); ++i) header_matches[form][i] += counts[i];
  keep_earliest(first, other.first);
}

void ClientHeaderRow::merge(ClientHeaderRow&& other) {
  if (count == 0) {
    *this = std::move(other);
    return;
  }
  count += other.count;
  repeats += other.repeats;
  nulls += other.nulls;
  malformed += other.malformed;
  value_bytes += other.value_bytes;
  min_size = std::min(min_size, other.min_size);
  max_size = std::max(max_size, other.max_size);
  if (keep_earliest(first, other.first)) type = std::move(other.type);
  keep_earliest(first_odd, other.first_odd);
}

}  // namespace kparse::analysis::report
