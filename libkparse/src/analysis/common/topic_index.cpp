// SPDX-License-Identifier: MIT
#include "analysis/common/topic_index.h"

#include <algorithm>
#include <cstring>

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
  std::sort(keys.begin(), keys.end(), [&](const auto& a, const auto& b) { return topics.before(a, b); });
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
}

namespace {

/// Tells most topics of a cluster apart, at next to no cost.
std::size_t place_of(const TopicRef& t, std::size_t places) noexcept {
  constexpr std::size_t word = sizeof(std::uint32_t);
  const char* const at = t.id ? reinterpret_cast<const char*>(t.id) : t.name.data();
  const std::size_t n = t.id ? 16 : t.name.size();
  std::uint32_t first = 0, last = 0;
  if (n > 0) std::memcpy(&first, at, std::min(n, word));
  if (n >= word) std::memcpy(&last, at + n - word, word);
  return (((std::uint64_t{first} << 32 | last) + n) * 0x9e3779b97f4a7c15u >> 32) % places;
}

}  // namespace

TopicNumber TopicIndex::of(const TopicRef& t) {
  if (newest_ < topics_.size() && same_topic(topics_[newest_].kept, t)) return newest_;
  TopicNumber& recent = recent_[place_of(t, recent_.size())];
  if (recent != no_topic && same_topic(topics_[recent].kept, t)) return newest_ = recent;
  TopicKept k = keep_topic(t);
  auto it = numbers_.find(k);
  if (it == numbers_.end()) {
    if (topics_.size() >= limit || k.name.size() > 1024) {
      ++left_out_;
      return no_topic;
    }
    it = numbers_.emplace(k, static_cast<TopicNumber>(topics_.size())).first;
    topics_.push_back({.kept = std::move(k)});
    entries.push_back({.label = {}, .same = it->second});
  }
  recent = newest_ = it->second;
  return recent;
}

void TopicIndex::pair_with_name(TopicNumber by_id, std::string_view name) {
  const TopicNumber by_name = of({.name = name, .id = nullptr});
  if (by_name == no_topic) return;
  entries[by_id].label.name = name;
  topics_[by_id].alias = by_name;
  topics_[by_name].alias = by_id;
}

void TopicIndex::resolve(const Cluster& cluster) {
  for (TopicNumber n = 0; n < topics_.size(); ++n)
    if (topics_[n].kept.has_id) entries[n].label.name = cluster.topic_name(topics_[n].kept.id.data());
  link();
}

TopicLabels TopicIndex::resolved(const Cluster& cluster) const {
  TopicIndex copy = *this;
  copy.resolve(cluster);
  return std::move(static_cast<TopicLabels&>(copy));
}

// A name may have had several ids, one after the other: those are several topics. What was called by name is taken for
// the newest of them.
void TopicIndex::link() {
  for (TopicNumber n = 0; n < topics_.size(); ++n) {
    Entry& t = entries[n];
    if (!topics_[n].kept.has_id) continue;
    t.label.id = uuid_text(topics_[n].kept.id.data());
    if (!t.label.name.empty()) newest_ids[t.label.name] = n;
  }
  for (TopicNumber n = 0; n < topics_.size(); ++n) {
    Entry& t = entries[n];
    if (topics_[n].kept.has_id) continue;
    t.label.name = topics_[n].kept.name;
    const auto it = newest_ids.find(t.label.name);
    if (it == newest_ids.end()) continue;
    t.same = it->second;
    t.label.id = entries[it->second].label.id;
  }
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
