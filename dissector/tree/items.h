// SPDX-License-Identifier: GPL-2.0-or-later
// Which items are worth making, and how many. Wireshark asks for one tree for each packet: a visible one shows all,
// others are there for the fields that a filter, a column or `-e` names.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "compat.h"
#include "kparse/bytes.h"
#include "named_fields.h"
#include "pdu.h"
#include "tree_budget.h"

namespace kparse::dissector {

/// Somebody will see the tree, although perhaps not in full detail.
[[nodiscard]] inline bool displayed(const proto_tree* tree) {
  return tree && PTREE_DATA(tree)->visible && !prints_named_fields_only();
}

/// The tree is to be seen, all of it.
[[nodiscard]] inline bool visible(const proto_tree* tree) { return displayed(tree) && budget.detail == Detail::full; }

/// Somebody named this field.
[[nodiscard]] inline bool asked_for(int field) {
  if (field < 0) return false;
  return proto_registrar_get_nth(static_cast<unsigned>(field))->ref_type != HF_REF_TYPE_NONE || is_named(field);
}

/// A filter, a column or a colour rule has a field of ours, an expert item too, the protocol itself, or something that a subdissector adds. If none does,
/// what is asked for is the same for all packets.
[[nodiscard]] bool filters_look();
/// Any field of ours.
[[nodiscard]] bool any_asked_for();
/// Any of the names of Wireshark's own Kafka dissector.
[[nodiscard]] bool old_name_asked_for();
/// Somebody wants expert items: a tap, or a filter on them.
[[nodiscard]] bool experts_wanted();

/// No more items may be added. If so, the message will say that fields are missing.
[[nodiscard]] inline bool full(const proto_tree* tree) {
  if (!tree || budget.room(tree) > 0) return false;
  budget.omitted.fields = true;
  return true;
}

/// A row that only holds other items. It is a field, so that its name in `-T json` does not depend on its label.
proto_tree* add_branch(proto_tree*, int field, int subtree, tvbuff_t*, int at, int length, const char* label);

/// The text that Wireshark shows for an item of a visible tree. It may be in `buffer`.
[[nodiscard]] const char* label_of(proto_item*, std::array<char, ITEM_LABEL_LENGTH>& buffer);

inline proto_item* hidden(proto_item* item) {
  proto_item_set_hidden(item);
  return item;
}
inline proto_item* generated(proto_item* item) {
  proto_item_set_generated(item);
  return item;
}

/// Text from the capture, in packet scope, with nothing that a terminal obeys but tabs and line breaks. Other control
/// characters of ASCII become their pictures, such as U+241B for ESC. Those of C1 and invalid UTF-8 become U+FFFD.
[[nodiscard]] const char* text_for_item(std::string_view, packet_info*);
/// The same, but valid only until the next call: for calls that copy it.
[[nodiscard]] const char* text_to_copy(std::string_view, packet_info*);
/// As text_for_item(), with tabs and line breaks as \t, \n and \r.
[[nodiscard]] const char* one_line(std::string_view, packet_info*);

/// Packet scope.
[[nodiscard]] const char* uuid_for_item(const std::uint8_t* id, packet_info*);

/// The packet that shows the frame on this pass.
[[nodiscard]] inline std::uint32_t shown_in(const Pdu& p, const packet_info* pinfo) noexcept {
  return PINFO_FD_VISITED(pinfo) ? p.packet : p.known_in;
}

[[nodiscard]] inline nstime_t time_of_ns(std::int64_t ns) noexcept {
  return {static_cast<time_t>(ns / 1'000'000'000), static_cast<int>(ns % 1'000'000'000)};
}
[[nodiscard]] nstime_t time_of_ms(std::int64_t ms) noexcept;
/// kparse.time hidden beside `item`, and the time in the item's own text; where the tree isn't visible kparse.time alone, if it
/// is asked for. Nothing for times that mean none (below 0).
void add_time(proto_tree*, proto_item*, tvbuff_t*, int at, int length, std::int64_t ms);

}  // namespace kparse::dissector
