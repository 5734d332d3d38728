// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_items.h"

#include <algorithm>

#include "convention_items.h"
#include "decoded_values.h"
#include "fields.h"
#include "header_fields.h"
#include "item_writer.h"
#include "kparse/payload.h"
#include "kparse/text.h"
#include "kparse/varint.h"
#include "link_items.h"
#include "payload_tree.h"
#include "preferences.h"
#include "record_list.h"
#include "record_names.h"
#include "shorter_tree.h"
#include "subdissectors.h"
#include "text_line.h"
#include "typed_header_items.h"
#include "value_kind.h"

namespace kparse::dissector {
namespace {

struct Part {
  int field, text_field, old_field;
  Bytes bytes;
  int at;
  int old_before;  ///< bytes of its length that the old item covers too
  std::string_view json;
  bool secret;
};

proto_item* add_part(const ItemWriter& out, const Part& p) {
  proto_item* item = nullptr;
  if (p.secret) {
    item = out.for_content().redacted(p.field, p.at);
  } else {
    item = out.for_content().bytes(p.field, p.at, p.bytes);
    if (p.bytes.data() && out.wants_twin(p.text_field) && is_text(p.bytes))
      out.twin_text(p.text_field, p.at, static_cast<int>(p.bytes.size()), text(p.bytes));
    const int size = static_cast<int>(p.bytes.size());
    out.twin_bytes(p.old_field, p.at - p.old_before, size + p.old_before, p.bytes);
  }
  if (p.json.empty()) return item;
  proto_tree* const inside = out.all && item ? proto_item_add_subtree(item, subtrees.payload) : out.tree;
  add_json(out.tvb, p.at, p.secret ? 0 : static_cast<int>(p.bytes.size()), p.json, out.pinfo, inside);
  return item;
}

/// Steps through the fields of a record that the library has checked.
struct RecordCursor {
  struct Number {
    int at, size;
    std::int64_t value;
  };

  Bytes bytes;
  int base;  ///< of `bytes` in the tvb
  std::size_t next;

  [[nodiscard]] int at() const noexcept { return base + static_cast<int>(next); }

  template <class T>
  Number read(const std::uint8_t* (*reader)(const std::uint8_t*, const std::uint8_t*, T&) noexcept) noexcept {
    T value = 0;
    const std::uint8_t* const begin = bytes.data() + next;
    const std::uint8_t* const end = reader(begin, bytes.data() + bytes.size(), value);
    const Number number{at(), end ? static_cast<int>(end - begin) : 0, value};
    next += static_cast<std::size_t>(number.size);
    return number;
  }
  Number varint() noexcept { return read<std::int32_t>(read_varint); }
  Number varlong() noexcept { return read<std::int64_t>(read_varlong); }
};

void add_layout(const RecordWants& w, const ItemWriter& out, int field, const RecordCursor::Number& n) {
  if (w.layout) (void)out.number(field, n.at, n.size, n.value);
}

void add_headers(const RecordItems& items, RecordCursor in) {
  const Fields::Record& f = fields.record;
  const OldRecordNames& old = old_record_names();
  const ItemWriter& out = items.out;
  add_layout(items.wants, out, f.header_count, in.varint());
  TypedHeaders typed(items.record, &header_types());
  HeaderReader headers(items.record);
  for (RecordHeader h; headers.next(h);) {
    if (full(out.tree)) return;
    const RecordCursor::Number name_length = in.varint();
    const int name_at = in.at(), name_size = static_cast<int>(h.name.size());
    in.next += h.name.size();
    const RecordCursor::Number value_length = in.varint();
    const int value_at = in.at();
    in.next += h.value.size();
    ItemWriter one = out;
    proto_item* row = nullptr;
    if (out.for_content().wants(f.header) || out.wants_twin(old.header)) {
      const auto pair = header_pair(h, out.pinfo);
      row = out.for_content().text(f.header, name_length.at, in.at() - name_length.at, pair);
      one = out.below(row, subtrees.record_headers);
      one.twin_text(old.header, name_at, in.at() - name_at, pair);
    }
    add_layout(items.wants, one, f.header_key_length, name_length);
    (void)one.text(f.header_name, name_at, name_size, h.name);
    add_layout(items.wants, one, f.header_value_length, value_length);
    proto_item* const value = add_header_value(one, h, value_at);
    const TypedHeader read = typed.read(h);
    add_typed_header_items(one, row, h, read, value_at);
    if (items.wants.list)
      list_header(out, {h.name, read.value ? read.value->bytes() : h.value}, h.name, name_length.at, in.at() - name_length.at);
    if (items.wants.subdissect) dissect_header_value(one, value, h, value_at);
    show_header_value_as_text(one, value);
    one.twin_text(old.header_key, name_at, name_size, h.name);
    one.twin_bytes(old.header_value, value_at, static_cast<int>(h.value.size()), h.value);
  }
}

}  // namespace

proto_item* add_header_value(const ItemWriter& out, const RecordHeader& h, int at) {
  const Fields::Record& f = fields.record;
  const int size = static_cast<int>(h.value.size());
  proto_item* const item = out.bytes(f.header_value, at, h.value);
  if (!h.value.data())
    generated(out.text(f.header_null, at, 0, h.name));
  else if (out.wants_twin(f.header_value_text) && is_text(h.value))
    out.twin_text(f.header_value_text, at, size, text(h.value));
  add_header_field(out, h.name, h.value, at, size);
  return item;
}

void show_header_value_as_text(const ItemWriter& out, proto_item* bytes) {
  if (out.all) show_twin_instead(bytes, fields.record.header_value_text);
}

ItemWriter RecordPlace::writer(proto_tree* tree, const RecordWants& wants) const {
  return {tree, tvb, pinfo, wants.all, !preferences.show_secrets && is_internal_topic(set.name)};
}

RecordItems::RecordItems(const RecordWants& w, const Batch& b, const Record& r, const RecordPlace& p, proto_tree* tree)
    : wants(w), batch(b), record(r), place(p), decoded(w.content ? decode_record(b, r, p.set.name, w.schemas) : Decoded{}),
      out(p.writer(tree, w)) {}

void RecordItems::open_row(const RecordRow& row) {
  const Fields::Record& f = fields.record;
  const std::optional<std::int64_t> offset = log_offset(place.set, place.linked, record);
  const bool assigned = offset && place.set.produced();
  const int at = place.at + static_cast<int>(row.at);
  const int size = decoded.key_secret || decoded.value_secret ? 0 : static_cast<int>(row.size);
  if (wants.list) list_record(*this, at, size, offset);
  if (displayed(out.tree) || asked_for(f.row)) {
    TextLine line;
    line.put("Record [");
    line.put(std::int64_t{record.index});
    line.put(assigned ? "] assigned offset " : "] offset ");
    line.put(offset.value_or(record.offset));
    if (place.set.cut && is_cut(batch)) line.put(" [unverified]");
    line.put(place.aborted ? " [aborted]: " : ": ");
    put_record_summary(line, batch, record, decoded);
    out.tree = add_branch(out.tree, f.row, subtrees.record, place.tvb, at, size, line.text());
  }
  if (place.aborted) (void)out.made_up(f.aborted, at, 0, 1);
  if (assigned) (void)out.made_up(f.assigned_offset, at, 0, *offset);
  if (place.linked) add_link_items(out, *place.linked, record);
  if (out.wants_twin(f.json)) out.twin_text(f.json, at, 0, record_json(place.set, batch, record, decoded, offset, place.aborted));
}

void RecordItems::add_key(int at) const {
  if (!wants.content) return;
  const Fields::Record& f = fields.record;
  proto_item* const item = add_part(out, {f.key, f.key_text, old_record_names().message_key, record.key, at,
                                          batch.magic < 2 ? 4 : 0, decoded.key, decoded.key_secret});
  add_decoded_items(out, item, RecordPart::key, decoded.schema_key, at, static_cast<int>(record.key.size()));
  if (out.all) show_twin_instead(item, f.key_text);
  if (wants.list) list_key(*this, at);
  if (batch.control)
    generated(out.text(f.control, at, static_cast<int>(record.key.size()), control_type_name(record.control_type)));
}

void RecordItems::add_value(int at) const {
  if (!wants.content) return;
  const Fields::Record& f = fields.record;
  proto_item* const item = add_part(out, {f.value, f.value_text, old_record_names().message_value, record.value, at,
                                          batch.magic < 2 ? 4 : 0, decoded.value, decoded.value_secret});
  add_decoded_items(out, item, RecordPart::value, decoded.schema_value, at, static_cast<int>(record.value.size()));
  if (wants.subdissect && !batch.control && !decoded.value_secret) dissect_value(out, item, record, place.set.name, at);
  if (out.all) show_twin_instead(item, f.value_text);
}

void RecordItems::add_conventions() const {
  if (wants.conventions && !batch.control && !is_internal_topic(place.set.name)) add_convention_items(out, record);
}

void add_record(const RecordWants& w, const Batch& b, const RecordRow& row, const RecordPlace& p, proto_tree* tree) {
  const Record& r = row.record;
  const Fields::Record& f = fields.record;
  const OldRecordNames& old = old_record_names();
  RecordItems items(w, b, r, p, tree);
  items.open_row(row);
  const ItemWriter& out = items.out;
  RecordCursor in{b.opened, p.at, row.at};

  const RecordCursor::Number size = in.varint();
  (void)out.number(f.size, size.at, size.size, size.value);
  const std::uint8_t attributes = b.opened[in.next];
  (void)out.number(f.attributes, in.at(), 1, attributes);
  out.twin(old.record_attributes, in.at(), 1, static_cast<std::int8_t>(attributes));
  ++in.next;
  const RecordCursor::Number time = in.varlong();
  add_layout(w, out, f.timestamp_delta, time);
  add_time(out.tree, out.made_up(f.timestamp, time.at, time.size, r.timestamp), p.tvb, time.at, time.size, r.timestamp);
  out.twin_time(old.message_timestamp, time.at, time.size, r.timestamp);
  const RecordCursor::Number offset = in.varint();
  add_layout(w, out, f.offset_delta, offset);
  (void)out.for_content().made_up(f.offset, offset.at, offset.size, r.offset);
  out.twin(old.offset, offset.at, offset.size, r.offset);
  if (r.sequence >= 0) (void)out.made_up(f.sequence, offset.at, offset.size, r.sequence);
  add_layout(w, out, f.key_length, in.varint());
  items.add_key(in.at());
  in.next += r.key.size();
  add_layout(w, out, f.value_length, in.varint());
  const int value_at = in.at();
  items.add_value(value_at);
  in.next += r.value.size();
  if (w.headers) add_headers(items, in);
  if (w.list) list_value(items, value_at);
  items.add_conventions();
}

}  // namespace kparse::dissector
