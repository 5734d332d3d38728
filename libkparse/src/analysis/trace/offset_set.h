// SPDX-License-Identifier: MIT
// The offsets of one partition that a consumer has received.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>

#include "base/support/saturate.h"

namespace kparse::analysis::trace {

class OffsetSet {
 public:
  /// Adds the offsets from `from` to `to`, both included, and calls on_new(first, last) for each part that is new.
  template <class F>
  void add(std::int64_t from, std::int64_t to, F on_new) {
    if (!ranges_.empty() && from > 0 && ranges_.rbegin()->second == from - 1) {
      ranges_.rbegin()->second = to;
      on_new(from, to);
      return;
    }
    auto it = ranges_.upper_bound(from);
    if (it != ranges_.begin() && std::prev(it)->second >= from) --it;
    std::int64_t next = from;
    std::int64_t low = from;
    std::int64_t high = to;
    bool covered = false;  // `next` cannot move past the largest int64.
    while (it != ranges_.end() && it->first <= to) {
      if (it->first > next) on_new(next, it->first - 1);
      covered = covered || it->second >= to;
      next = std::max(next, saturated_sum(it->second, 1));
      low = std::min(low, it->first);
      high = std::max(high, it->second);
      it = ranges_.erase(it);
    }
    if (next <= to && !covered) on_new(next, to);
    ranges_[low] = high;
  }

  void merge(const OffsetSet& other) {
    for (const auto& [from, to] : other.ranges_) add(from, to, [](std::int64_t, std::int64_t) {});
  }

  /// Closes the lowest holes until at most `most` ranges (at least 1) remain. Every transaction marker leaves a hole.
  void shrink_to(std::size_t most) {
    while (ranges_.size() > most) {
      const auto second = std::next(ranges_.begin());
      ranges_.begin()->second = second->second;
      ranges_.erase(second);
    }
  }

 private:
  std::map<std::int64_t, std::int64_t> ranges_;  ///< First offset to last offset.
};

}  // namespace kparse::analysis::trace
