// SPDX-License-Identifier: GPL-2.0-or-later
// The values of a body as items.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "body.h"
#include "body_records.h"
#include "protocol/dump/payload.h"
#include "wanted.h"

namespace kparse::dissector {

/// What adding a body's items has to know. Trivially destructible: Wireshark may jump out at any time.
struct BodyItems {
  const Body& body;
  tvbuff_t* tvb;
  int at;
  packet_info* pinfo;
  std::span<const TreeNode> rows;
  bool all;        ///< the tree is visible
  bool old_names;  ///< any of them is asked for, or hidden items are shown
  const std::uint8_t* wanted;
  PayloadGuide guide;
  bool may_hide;  ///< there may be secrets, and they aren't to be shown
  bool hides;     ///< there are
  bool framing;   ///< counts, tags and flags are wanted
  bool covers_secret = false;  ///< an error message has one
  proto_item* rest = nullptr;
  bool outline = false;  ///< the tree is displayed, but with only the structure, topics, partitions, errors and records
  RecordSetFinder record_sets{};

  [[nodiscard]] bool wants(NodeId n, std::uint8_t what) const noexcept {
    return ((wanted[n] | (outline ? outline_wants(n) : 0)) & what) != 0;
  }
  [[nodiscard]] Bytes value(const TreeNode& t) const noexcept {
    return body.bytes.subspan(t.value_offset, t.value_length);
  }
  /// Items around secrets have no bytes of their own, which some outputs would print.
  [[nodiscard]] int length_of(const TreeNode& t) const noexcept {
    if (hides || covers_secret) return 0;
    // The field at which decoding failed belongs to the undecoded rest, not to its struct.
    const TreeNode& last = rows.back();
    const bool failed = last.what == TreeNode::What::rest && last.parent == 0 && t.parent != TreeNode::none;
    return static_cast<int>(failed && last.offset >= t.offset ? std::min(t.length, last.offset - t.offset) : t.length);
  }
};

/// Its frame isn't whole, and decoding stopped where the bytes end: nothing is wrong with it.
[[nodiscard]] bool ends_with_capture(const Body&) noexcept;

/// A leaf, with what belongs to it. `sensitive`: it is inside a config that is.
void add_value(BodyItems&, const TreeNode&, proto_tree*, bool sensitive);

/// A count, a tag or a flag. `in_tags`: its struct's count of tagged fields has been seen; set when it is.
void add_framing(const BodyItems&, std::uint32_t row, bool& in_tags, proto_tree*);

/// A tagged field as Wireshark's own dissector shows it.
void add_old_tag(BodyItems&, const TreeNode&, proto_tree*);

}  // namespace kparse::dissector
