// SPDX-License-Identifier: MIT
// Traffic of each topic.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <string>

#include "kparse/compress.h"
#include "analysis/common/bounded_table.h"
#include "analysis/report/headers/header_places.h"
#include "analysis/common/topic_index.h"
#include "analysis/report/key.h"
#include "kparse/analysis/traffic.h"

namespace kparse::analysis::report {

struct LiveTopic : TopicRow {
  HeaderPlaces places;  ///< what the headers of the record before were called, if its client has no row
  std::uint64_t uid = 0;  ///< Of its slot.
};

using TopicTable = BoundedTable<LiveTopic>;

/// Finds the rows of one table; those of lately without making a key.
class TopicFinder {
 public:
  /// As BoundedTable::find_or_add.
  [[gnu::always_inline]] TopicTable::Slot* find(TopicTable& table, const TopicRef& t, std::uint64_t weight = 1) {
    Print print = print_of(t);
    print.size += std::int64_t{cluster} << 32;
    Recent& r = recent_[((print.head * odd + print.tail) ^ print.size) * odd >> (64 - bits)];
    if (__builtin_expect(r.print == print && r.slot->uid == r.uid, 1) && (print.size <= 16 || same_topic(r.slot->row.topic, t)))
      return r.slot;
    TopicTable::Slot* const slot = look_up(table, t, weight);
    if (slot) r = {print, slot, slot->uid};
    return slot;
  }

  std::uint32_t cluster = 0;  ///< Of the topics that find() gets.

 private:
  static constexpr unsigned bits = 10;
  static constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
  /// All of an id or of a name of up to 16 bytes; of a longer one its ends.
  struct Print {
    std::uint64_t head = 0, tail = 0;
    std::int64_t size = -2;  ///< -1: an id. The high half adds the cluster.
    bool operator==(const Print&) const = default;
  };
  struct Recent {
    Print print;
    TopicTable::Slot* slot = nullptr;
    std::uint64_t uid = 0;
  };
  /// No branch on the usual lengths: which topic comes next can't be foreseen.
  [[gnu::always_inline]] static Print print_of(const TopicRef& t) noexcept {
    if (t.id) return {load_be<std::uint64_t>(t.id), load_be<std::uint64_t>(t.id + 8), -1};
    const auto* const at = reinterpret_cast<const std::uint8_t*>(t.name.data());
    const std::int64_t n = std::ssize(t.name);
    if (n < 4) [[unlikely]]
      return n == 0 ? Print{0, 0, 0} : Print{at[0], at[n / 2] * 256u + at[n - 1], n};
    const auto w = detail::ends_of(t.name);
    return {std::uint64_t{w[0]} << 32 | w[1], std::uint64_t{w[2]} << 32 | w[3], n};
  }
  [[gnu::noinline]] TopicTable::Slot* look_up(TopicTable&, const TopicRef&, std::uint64_t weight);

  std::array<Recent, 1 << bits> recent_{};
  KeyBuilder key_;
};

}  // namespace kparse::analysis::report
