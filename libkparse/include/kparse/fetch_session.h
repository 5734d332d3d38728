// SPDX-License-Identifier: MIT
// The partitions of one fetch session, as the broker has them.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "kparse/topic_ref.h"

namespace kparse {

/// A partition that is fetched, and from where.
struct FetchTarget {
  TopicRef topic;
  std::int32_t partition = -1;
  std::int64_t offset = -1;
  std::int32_t leader_epoch = -1;
  std::int32_t max_bytes = -1;  ///< the partition's limit; -1 in a FetchSession, which does not keep it
};

/// A topic, kept: the id counts where there is one.
struct TopicKept {
  bool has_id = false;
  std::array<std::uint8_t, 16> id{};
  std::string name;
  auto operator<=>(const TopicKept&) const = default;
};

/// Orders topics, kept or not, alike: looking one up copies nothing.
struct TopicOrder {
  using is_transparent = void;
  [[nodiscard]] static TopicRef ref(const TopicKept& t) noexcept {
    return {.name = t.name, .id = t.has_id ? t.id.data() : nullptr};
  }
  [[nodiscard]] static TopicRef ref(const TopicRef& t) noexcept { return t; }
  [[nodiscard]] static bool less(const TopicRef&, const TopicRef&) noexcept;
  bool operator()(const auto& a, const auto& b) const noexcept { return less(ref(a), ref(b)); }
};

/// Not thread-safe. Sorted by topic and partition. Changing it throws std::bad_alloc without memory.
class FetchSession {
 public:
  /// Adds a partition, or moves it to another offset.
  void put(const FetchTarget&);
  void forget(const TopicRef&, std::int32_t partition);
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  /// The offset that is asked for, -1 when the partition isn't part of it. O(log n).
  [[nodiscard]] std::int64_t offset(const TopicRef&, std::int32_t partition) const;
  /// `f(const FetchTarget&)` for each; names are those of the wire, often "".
  template <class F>
  void each(F f) const {
    for (const Block& block : blocks_)
      for (const Place& place : block)
        f(FetchTarget{.topic = place.name ? TopicRef{.name = *place.name} : TopicRef{.name = {}, .id = place.id.data()},
                      .partition = place.partition,
                      .offset = place.offset,
                      .leader_epoch = place.leader_epoch});
  }

 private:
  struct Place {
    std::shared_ptr<const std::string> name = nullptr;  ///< Null for a topic with an id.
    std::array<std::uint8_t, 16> id{};
    std::int64_t offset = -1;
    std::int32_t partition = -1, leader_epoch = -1;

    [[nodiscard]] int compare(const TopicRef& topic, std::int32_t number) const noexcept;
  };
  using Block = std::vector<Place>;
  /// Where a partition is, or would be inserted.
  struct Position {
    std::size_t block = 0, index = 0;
    bool found = false;
  };

  [[nodiscard]] Position find(const TopicRef& topic, std::int32_t partition) const noexcept;
  [[nodiscard]] std::shared_ptr<const std::string> share_name(const Position& at, std::string_view name) const;
  [[nodiscard]] Position split(const Position& at);

  std::vector<Block> blocks_;  ///< Sorted, and none is empty. A tree would take three times the memory.
  std::size_t size_ = 0;
};

}  // namespace kparse
