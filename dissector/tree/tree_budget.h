// SPDX-License-Identifier: GPL-2.0-or-later
// Shares Wireshark's limit on the items of one packet (gui.max_tree_items) among that packet's messages. Topics,
// partitions and errors come first, then a row for each record, then keys, values and headers, and then the rest.
// When details are omitted, filters on other dissectors' fields, such as json.key, can miss those records.
#pragma once

#include <cstdint>

#include "compat.h"

namespace kparse::dissector {

/// What a visible tree shows. Each level also has the fields that a filter or a column names.
enum class Detail : std::uint8_t { label, content, full };

/// Estimated items of records or batches, at the two lower levels of detail.
struct ItemCost {
  std::int64_t label = 0, content = 0;

  ItemCost& operator+=(const ItemCost& other) noexcept {
    label += other.label;
    content += other.content;
    return *this;
  }
};

/// Estimated items of all messages in a packet.
struct TreePlan {
  std::int64_t outline = 0;  ///< The bodies' structure, topics, partitions and errors.
  std::int64_t bodies = 0;   ///< All of their fields.
  ItemCost records;
  std::uint64_t decompressed_bytes = 0;
};

/// What the tree of the current message lacks.
struct Omissions {
  std::uint64_t abridged_records = 0, abridged_batches = 0, missing_records = 0, undissected_values = 0;
  std::uint64_t filtered_records = 0;   ///< By kparse.only_topic and its like.
  std::uint64_t nameless_records = 0;   ///< Those of them whose topic's name is unknown.
  std::uint64_t surplus_records = 0;    ///< By kparse.max_records.
  std::uint64_t oversized_records = 0;  ///< By kparse.max_uncompressed.
  bool fields = false;
};

/// Wireshark's errors skip destructors, so nothing restores this state: begin_packet() resets it.
class TreeBudget {
 public:
  Detail detail = Detail::full;  ///< Of the items that are being added.
  Omissions omitted;

  void begin_packet() noexcept;
  /// For a tree that is not displayed: keeps other dissectors from using the room that the records need.
  void reserve_for_records(std::int64_t items) noexcept { fixed_reserve_ = items; }
  /// For a visible tree.
  void plan(const proto_tree* tree, const TreePlan& plan) noexcept;
  /// The bodies are too large to show all of their fields.
  [[nodiscard]] bool outline() const noexcept { return outline_; }

  /// Between these two calls, items count against the records' share.
  void begin_records(const proto_tree* tree) noexcept;
  void end_records(const proto_tree* tree) noexcept;
  /// Sets `detail` for the next record or batch: the highest that leaves room for those after it.
  void choose_detail(const proto_tree* tree, const ItemCost& cost, std::int64_t full_cost) noexcept;

  /// How many more items fit in the current share. It may be negative.
  [[nodiscard]] std::int64_t room(const proto_tree* tree) const noexcept { return ceiling_ - used(tree); }
  /// For items whose number was not planned, such as the members of a JSON value.
  [[nodiscard]] bool has_spare_room(const proto_tree* tree, std::int64_t items) const noexcept {
    return room(tree) >= reserved_ + items;
  }
  /// A broken batch may exceed the records' share.
  [[nodiscard]] bool has_room_for_error(const proto_tree* tree) const noexcept { return used(tree) < limit_; }

  /// Adds an expert item to `message` for each kind of omission, and clears `omitted`.
  void report(packet_info* pinfo, proto_item* message);

 private:
  [[nodiscard]] std::int64_t used(const proto_tree* tree) const noexcept { return tree ? PTREE_DATA(tree)->count : 0; }

  std::int64_t limit_ = 0, ceiling_ = 0, record_share_ = 0, reserved_ = 0, fixed_reserve_ = 0;
  ItemCost pending_;
  Detail body_detail_ = Detail::full;
  bool outline_ = false;
};

extern TreeBudget budget;

}  // namespace kparse::dissector
