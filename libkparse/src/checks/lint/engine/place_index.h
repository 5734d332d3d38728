// SPDX-License-Identifier: MIT
// Finds whether any of many findings is about the same topic and group as another.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <vector>

namespace kparse::lint {

/// Holds pairs of a topic and a group in numbered sets. An empty topic or group agrees with any.
class PlaceIndex {
 public:
  /// The texts must outlive the index.
  void add(std::uint32_t set, std::string_view topic, std::string_view group) {
    by_topic_.emplace_back(set, topic, group);
    by_group_.emplace_back(set, group, std::string_view());
  }

  /// Call it between add() and any_agrees().
  void sort() {
    std::ranges::sort(by_topic_);
    std::ranges::sort(by_group_);
  }

  /// The set must not be empty.
  [[nodiscard]] bool any_agrees(std::uint32_t set, std::string_view topic, std::string_view group) const {
    if (topic.empty()) return group.empty() || has(by_group_, set, group) || has(by_group_, set, {});
    if (group.empty()) return has(by_topic_, set, topic) || has(by_topic_, set, {});
    return std::ranges::any_of(
        std::initializer_list<Entry>{{set, topic, group}, {set, topic, {}}, {set, {}, group}, {set, {}, {}}},
        [this](const Entry& entry) { return std::ranges::binary_search(by_topic_, entry); });
  }

 private:
  using Entry = std::tuple<std::uint32_t, std::string_view, std::string_view>;

  static bool has(const std::vector<Entry>& entries, std::uint32_t set, std::string_view first) {
    const auto found = std::ranges::lower_bound(entries, Entry(set, first, {}));
    return found != entries.end() && std::get<0>(*found) == set && std::get<1>(*found) == first;
  }

  std::vector<Entry> by_topic_, by_group_;
};

}  // namespace kparse::lint
