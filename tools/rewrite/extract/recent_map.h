// SPDX-License-Identifier: MIT
// A map of bounded size that forgets the keys that were used least recently.
#pragma once

#include <cstddef>
#include <map>
#include <utility>

namespace kparse::cli {

/// Remembers at least the last `Limit` keys, and at most twice as many.
template <class Key, class Value, std::size_t Limit>
class RecentMap {
 public:
  /// Null if the key is unknown. Valid until the next call.
  [[nodiscard]] const Value* find(const Key& key) {
    if (const auto found = newer_.find(key); found != newer_.end()) return &found->second;
    const auto found = older_.find(key);
    return found == older_.end() ? nullptr : &put(key, found->second);
  }
  const Value& put(const Key& key, Value value) {
    if (newer_.size() >= Limit) older_ = std::exchange(newer_, {});
    return newer_.insert_or_assign(key, std::move(value)).first->second;
  }

 private:
  std::map<Key, Value> newer_, older_;
};

}  // namespace kparse::cli
