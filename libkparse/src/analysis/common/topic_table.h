// SPDX-License-Identifier: MIT
// A value for each topic, as messages name it.
#pragma once

#include <cstddef>
#include <map>

#include "analysis/common/topic_index.h"
#include "kparse/quota.h"

namespace kparse::analysis {

/// A topic that is named both by name and by id has two values. Values keep their addresses.
template <class T>
class TopicTable {
 public:
  using Map = std::map<TopicKept, T, TopicOrder>;

  explicit TopicTable(std::size_t limit = 10'000) noexcept : quota_(limit) {}
  TopicTable(const TopicTable&) = delete;
  TopicTable& operator=(const TopicTable&) = delete;

  /// Adds a default value if the topic has none. Null if the table is full.
  T* get(const TopicRef& topic) {
    if (recent_ != nullptr && same_topic(recent_->first, topic)) return &recent_->second;
    auto found = values_.find(topic);
    if (found == values_.end()) {
      if (!quota_.has_room(values_.size())) return nullptr;
      found = values_.try_emplace(keep_topic(topic)).first;
    }
    recent_ = &*found;
    return &found->second;
  }
  [[nodiscard]] const Map& all() const noexcept { return values_; }
  [[nodiscard]] const Quota& quota() const noexcept { return quota_; }

 private:
  Map values_;
  typename Map::value_type* recent_ = nullptr;
  Quota quota_;
};

}  // namespace kparse::analysis
