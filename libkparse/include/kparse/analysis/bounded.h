// SPDX-License-Identifier: MIT
// Bounded containers whose contents do not depend on the order of insertion, so that merging them is exact.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>

namespace kparse::analysis {

/// Gives the serialiser access to the members of a type.
template <class T>
struct Stored;

/// A set that keeps the smallest `limit` values that were added.
template <class T>
class SmallSet {
 public:
  SmallSet() = default;
  explicit SmallSet(std::size_t limit) : limit_(limit) {}

  void add(const T& value) {
    if (cut_ && !items_.empty() && items_.size() == limit_ && *items_.rbegin() < value) return;
    if (items_.insert(value).second && items_.size() > limit_) {
      items_.erase(std::prev(items_.end()));
      cut_ = true;
    }
  }
  void merge(const SmallSet& other) {
    for (const T& value : other.items_) add(value);
    cut_ = cut_ || other.cut_;
  }
  [[nodiscard]] const std::set<T>& items() const noexcept { return items_; }
  /// Whether values were left out.
  [[nodiscard]] bool cut() const noexcept { return cut_; }
  [[nodiscard]] std::size_t limit() const noexcept { return limit_; }

 private:
  friend struct Stored<SmallSet>;
  std::size_t limit_ = 256;
  bool cut_ = false;
  std::set<T> items_;
};

/// A table of at most Row::max_rows rows under the default memory budget. Past its limit, it keeps those whose keys
/// have the smallest hashes, and each row that it keeps is complete.
template <class Row>
struct Rows {
  std::map<std::string, Row> by_key;  ///< The key is opaque bytes that identify and order the row.
  std::uint64_t left_out = 0;         ///< Events of the rows that were not kept.
  std::uint64_t too_long = 0;         ///< Events whose key had more than 4,096 bytes.
};

}  // namespace kparse::analysis
