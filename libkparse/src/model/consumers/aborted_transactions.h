// SPDX-License-Identifier: MIT
// How a read_committed consumer applies a Fetch response's list of aborted transactions to one partition.
#pragma once

#include <cstdint>
#include <set>
#include <utility>

namespace kparse {

/// A listed transaction lasts from its first offset to its producer's next marker (KIP-98).
class AbortedTransactions {
 public:
  void add(std::int64_t first_offset, std::int64_t producer_id) { listed_.emplace(first_offset, producer_id); }
  [[nodiscard]] bool empty() const noexcept { return listed_.empty() && open_.empty(); }

  /// Call it for each transactional batch, in order. Returns whether the batch has records of a listed transaction.
  bool covers(std::int64_t last_offset, std::int64_t producer_id, bool control) {
    for (; !listed_.empty() && listed_.begin()->first <= last_offset; listed_.erase(listed_.begin()))
      open_.insert(listed_.begin()->second);
    if (control) open_.erase(producer_id);
    return open_.contains(producer_id);
  }

 private:
  std::set<std::pair<std::int64_t, std::int64_t>> listed_;  ///< First offset and producer id.
  std::set<std::int64_t> open_;                             ///< Producer ids.
};

}  // namespace kparse
