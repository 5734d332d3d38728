// SPDX-License-Identifier: MIT
// The times during which a condition held, in bounded memory.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace kparse::model {

/// The newest intervals are exact. Older ones are joined, and their time counts as spread evenly.
class Intervals {
 public:
  /// What lies before the end of the previous interval is left out.
  void add(std::int64_t from_ns, std::int64_t to_ns) {
    if (!items_.empty()) from_ns = std::max(from_ns, items_.back().to_ns);
    if (to_ns <= from_ns) return;
    if (items_.size() == max_items) {
      items_[1].from_ns = items_[0].from_ns;
      items_[1].held_ns += items_[0].held_ns;
      items_.erase(items_.begin());
    }
    items_.push_back({from_ns, to_ns, to_ns - from_ns});
  }

  /// For how long the condition held between these times.
  [[nodiscard]] std::int64_t within(std::int64_t from_ns, std::int64_t to_ns) const noexcept {
    std::int64_t sum_ns = 0;
    for (auto item = items_.rbegin(); item != items_.rend() && item->to_ns > from_ns; ++item) {
      const std::int64_t common_ns = std::min(to_ns, item->to_ns) - std::max(from_ns, item->from_ns);
      const double share = static_cast<double>(item->held_ns) / static_cast<double>(item->to_ns - item->from_ns);
      if (common_ns > 0) sum_ns += static_cast<std::int64_t>(share * static_cast<double>(common_ns));
    }
    return sum_ns;
  }

 private:
  static constexpr std::size_t max_items = 16;
  struct Item {
    std::int64_t from_ns, to_ns, held_ns;
  };
  std::vector<Item> items_;
};

}  // namespace kparse::model
