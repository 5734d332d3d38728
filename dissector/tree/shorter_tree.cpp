// SPDX-License-Identifier: GPL-2.0-or-later
#include "shorter_tree.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "experts.h"
#include "fields.h"
#include "items.h"

namespace kparse::dissector {
namespace {

int field_of(const proto_item* item) noexcept { return PITEM_FINFO(item)->hfinfo->id; }

bool has_visible_child(proto_item* item) noexcept {
  for (proto_item* child = item->first_child; child; child = child->next)
    if (!proto_item_is_hidden(child)) return true;
  return false;
}

/// Wireshark limits the depth of a tree.
template <class Test>
bool any_item_below(proto_item* parent, const Test& test) {  // NOLINT(misc-no-recursion)
  for (proto_item* item = parent->first_child; item; item = item->next)
    if (test(item) || (item->first_child && any_item_below(item, test))) return true;
  return false;
}

bool shows_wrong_encoding(const proto_item* item) noexcept {
  const Experts& e = experts;
  const std::array signs{e.malformed.hf, e.note.hf,          e.remark.hf, e.bad_crc.hf,
                         e.records.hf,   e.unknown_magic.hf, e.lost.hf,   fields.undecoded};
  return std::ranges::count(signs, field_of(item)) > 0;
}

bool is_length(proto_item* item) noexcept {
  const Fields& f = fields;
  const Fields::Record& r = f.record;
  // A count of tagged fields is followed by their tags.
  if (field_of(item) == f.tag_count) {
    for (const proto_item* next = item->next; next; next = next->next)
      if (field_of(next) == f.tag_number) return false;
    return true;
  }
  const std::array lengths{f.length,       f.count,          f.field_length,      f.present,
                           f.batch.count,  r.size,           r.key_length,        r.value_length,
                           r.header_count, r.headers_length, r.header_key_length, r.header_value_length};
  return std::ranges::count(lengths, field_of(item)) > 0;
}

/// What the rows of a record say already, or what only its encoder cares about.
bool is_record_detail(proto_item* item) noexcept {
  const Fields::Record& r = fields.record;
  if (field_of(item) == r.header_value) return !has_visible_child(item);
  const std::array details{
      r.attributes, r.timestamp_delta, r.offset_delta,      r.offset,     r.assigned_offset, r.sequence,         r.crc,
      r.magic,      r.header_name,     r.header_value_text, r.header_key, r.header_null,     r.header_registered};
  return std::ranges::count(details, field_of(item)) > 0;
}

}  // namespace

bool show_twin_instead(proto_item* item, int field) {
  proto_item* twin = item ? item->next : nullptr;
  while (twin && field_of(twin) != field) twin = twin->next;
  if (!twin) return false;
  std::array<char, ITEM_LABEL_LENGTH> label{};
  proto_item_set_visible(twin);
  proto_item_set_text(twin, "%s", label_of(item, label));
  FI_SET_FLAG(PITEM_FINFO(twin), FI_GET_FLAG(PITEM_FINFO(item), PI_SEVERITY_MASK));
  if (has_visible_child(item)) {
    proto_item_set_text(item, "%s Details", PITEM_FINFO(item)->hfinfo->name);
    proto_tree_move_item(item->parent, twin, item);
  } else {
    proto_item_set_hidden(item);
  }
  return true;
}

void hide_lengths(proto_tree* message) {
  if (any_item_below(message, shows_wrong_encoding)) return;
  (void)any_item_below(message, [](proto_item* item) {
    if (is_length(item) || is_record_detail(item)) proto_item_set_hidden(item);
    return false;
  });
}

void keep_labels_on_one_line(proto_tree* message, packet_info* pinfo) {
  (void)any_item_below(message, [pinfo](proto_item* item) {
    const auto* const label = PITEM_FINFO(item)->rep;  // Wireshark escapes the labels that it makes itself.
    if (label && std::strpbrk(label->representation, "\t\n\r"))
      proto_item_set_text(item, "%s", one_line(label->representation, pinfo));
    return false;
  });
}

}  // namespace kparse::dissector
