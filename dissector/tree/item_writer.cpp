// SPDX-License-Identifier: GPL-2.0-or-later
#include "item_writer.h"

#include "fields.h"
#include "base/wire/text.h"
#include "text_line.h"
#include "value_kind.h"

namespace kparse::dissector {

proto_item* ItemWriter::make(int field, int at, int length, std::int64_t v) const {
  switch (proto_registrar_get_nth(static_cast<unsigned>(field))->type) {
    case FT_BOOLEAN:
      return proto_tree_add_boolean(tree, field, tvb, at, length, v != 0);
    case FT_INT64:
      return proto_tree_add_int64(tree, field, tvb, at, length, v);
    case FT_UINT64:
      return proto_tree_add_uint64(tree, field, tvb, at, length, static_cast<guint64>(v));
    case FT_UINT8:
    case FT_UINT16:
    case FT_UINT32:
      return proto_tree_add_uint(tree, field, tvb, at, length, static_cast<guint32>(v));
    default:
      return proto_tree_add_int(tree, field, tvb, at, length, static_cast<gint32>(v));
  }
}

// The released fields have no masks, and their types are too narrow for a mask of 16 bits.
void ItemWriter::bits(int field, int at, int length, unsigned raw, unsigned mask, std::int64_t v) const {
  proto_item* const item = number(field, at, length, v);
  if (!item || !all) return;
  TextLine line;
  for (int bit = 8 * length - 1; bit >= 0; --bit) {
    line.put((mask >> bit & 1) == 0 ? "." : (raw >> bit & 1) != 0 ? "1" : "0");
    if (bit % 4 == 0) line.put(" ");
  }
  std::array<char, ITEM_LABEL_LENGTH> label;
  proto_item_set_text(item, "%s= %s", line.text(), label_of(item, label));
}

void ItemWriter::undecoded(int at, int length) const {
  if (length > 0 && hides)
    (void)redacted(fields.undecoded, at);
  else if (length > 0 && wants(fields.undecoded))
    proto_tree_add_item(tree, fields.undecoded, tvb, at, length, ENC_NA);
}

void ItemWriter::twin_time(int field, int at, int length, std::int64_t ms) const {
  if (!wants_twin(field)) return;
  const nstime_t time = time_of_ms(ms);
  hidden(proto_tree_add_time(tree, field, tvb, at, length, &time));
}

void ItemWriter::twin_bytes(int field, int at, int length, Bytes v) const {
  if (wants_twin(field))
    hidden(proto_tree_add_bytes_with_length(tree, field, tvb, at, length, v.data(), static_cast<int>(v.size())));
}

void ItemWriter::twin_text(int field, int at, int length, std::string_view v) const {
  if (wants_twin(field)) hidden(proto_tree_add_string(tree, field, tvb, at, length, text_to_copy(v, pinfo)));
}

proto_item* ItemWriter::bytes(int field, int at, Bytes v) const {
  if (!wants(field)) return nullptr;
  if (v.empty())
    return proto_tree_add_bytes_format_value(tree, field, tvb, at, 0, nullptr, "%s", v.data() ? "(empty)" : "null");
  const int size = static_cast<int>(v.size());
  proto_item* const item = proto_tree_add_bytes_with_length(tree, field, tvb, at, size, v.data(), size);
  if (all && is_text(v) && !printable_utf8(kparse::text(v))) {  // Wireshark would show hexadecimal digits.
    TextLine line;
    line.put(proto_registrar_get_name(field));
    line.put(": \"");
    line.put_escaped(kparse::text(v), 200);
    line.put("\"");
    proto_item_set_text(item, "%s", line.text());
  }
  return item;
}

proto_item* ItemWriter::text(int field, int at, int length, std::string_view v) const {
  return wants(field) ? proto_tree_add_string(tree, field, tvb, at, length, text_to_copy(v, pinfo)) : nullptr;
}

proto_item* ItemWriter::redacted(int field, int at) const {
  return wants(field) ? proto_tree_add_bytes_format_value(tree, field, tvb, at, 0, nullptr, "(redacted)") : nullptr;
}

}  // namespace kparse::dissector
