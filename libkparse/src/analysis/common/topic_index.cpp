// SPDX-License-Identifier: MIT
#include "analysis/common/topic_index.h"

#include <algorithm>
#include <cstring>

#include "base/support/sort_rows.h"
#include "kparse/convert.h"

namespace kparse::analysis {

TopicKept keep_topic(const TopicRef& t) {
  TopicKept k;
  if (t.id) {
    k.has_id = true;
    std::memcpy(k.id.data(), t.id, 16);
  } else {
    k.name = t.name;
  }
  return k;
}

TopicLabel label_of(const TopicKept& topic, const TopicNames& names) {
  if (!topic.has_id) return {topic.name, {}};
  TopicLabel label{{}, uuid_text(topic.id.data())};
  if (const auto name = names.find(topic.id); name != names.end()) label.name = name->second;
  return label;
}

void normalize(std::vector<PartitionKey>& keys, const TopicLabels& topics) {
  for (PartitionKey& k : keys) k = topics.same(k);
  sort_rows(keys, [&](const auto& a, const auto& b) { return topics.before(a, b); });
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
}

std::string TopicLabels::id_of(const std::string& name) const {
  const auto it = newest_ids.find(name);
  return it == newest_ids.end() ? std::string() : label(it->second).id;
}

TopicNumber TopicLabels::same(TopicNumber n) const { return n < entries.size() ? entries[n].same : no_topic; }

const TopicLabel& TopicLabels::label(TopicNumber n) const {
  static const TopicLabel unknown{.name = "?", .id = {}};
  return n < entries.size() ? entries[n].label : unknown;
}

bool TopicLabels::before(const PartitionKey& a, const PartitionKey& b) const {
  if (a.topic == b.topic) return a.partition < b.partition;
  const std::string &x = label(a.topic).shown(), &y = label(b.topic).shown();
  if (x != y) return x < y;
  return a < b;
}

}  // namespace kparse::analysis
