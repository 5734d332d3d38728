// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_items.h"

#include <algorithm>
#include <array>

#include "convention_items.h"
#include "decoded_values.h"
#include "fields.h"
#include "header_fields.h"
#include "hidden_credentials.h"
#include "item_writer.h"
#include "protocol/dump/payload.h"
#include "base/wire/text.h"
#include "link_items.h"
#include "payload_tree.h"
#include "preferences.h"
#include "protocol/records/record_cursor.h"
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

/// Where the fields of a record are in the tvb. The library has checked the record.
struct RecordFields {
  using Kind = RecordField::Kind;
  struct Number {
    int at, size;
    std::int64_t value;
  };

  Bytes bytes;
  int base;  ///< of `bytes` in the tvb
  std::array<Number, static_cast<std::size_t>(Kind::header_value) + 1> last = {};

  void operator()(const RecordField& f) noexcept {
    last[static_cast<std::size_t>(f.kind)] = {base + static_cast<int>(f.bytes.data() - bytes.data()),
                                              static_cast<int>(f.bytes.size()), f.number};
  }
  const Number& operator[](Kind kind) const noexcept { return last[static_cast<std::size_t>(kind)]; }
};

void add_layout(const RecordWants& w, const ItemWriter& out, int field, const RecordFields::Number& n) {
  if (w.layout) (void)out.number(field, n.at, n.size, n.value);
}

void add_headers(const RecordItems& items, RecordCursor<RecordFields&>& cursor, const RecordFields& in) {
  using enum record_format::Field;
  const Fields::Record& f = fields.record;
  const OldRecordNames& old = old_record_names();
  const ItemWriter& out = items.out;
  add_layout(items.wants, out, f.header_count, in[headers_count]);
  TypedHeaders typed(items.record, &header_types());
  HeaderReader headers(items.record);
  for (RecordHeader h; headers.next(h);) {
    if (full(out.tree)) return;
    (void)cursor.read_header();
    const RecordFields::Number name_length = in[header_key_length];
    const int name_at = in[header_key].at, name_size = in[header_key].size;
    const Bytes covered = is_redacted(h) ? Bytes{} : h.value;
    const int value_at = in[header_value].at, end = value_at + static_cast<int>(covered.size());
    const TypedHeader read = typed.read(h);
    const Bytes readable = readable_value(h, read);
    const ItemWriter one = out.below(add_header_row(out, h, readable, name_length.at, end - name_length.at), subtrees.record_headers);
    if (one.wants_twin(old.header)) one.twin_text(old.header, name_at, end - name_at, header_pair(h, out.pinfo));
    add_layout(items.wants, one, f.header_key_length, name_length);
    (void)one.text(f.header_name, name_at, name_size, h.name);
    add_layout(items.wants, one, f.header_value_length, in[header_value_length]);
    proto_item* const value = add_header_value(one, h, value_at);
    if (!is_redacted(h)) add_typed_header_items(one, h, read, value_at);
    if (items.wants.list) list_header(out, {h.name, readable}, h.name, name_length.at, end - name_length.at);
    if (items.wants.subdissect && !is_redacted(h)) dissect_header_value(one, value, h, value_at);
    show_header_value_as_text(one, value);
    one.twin_text(old.header_key, name_at, name_size, h.name);
    one.twin_bytes(old.header_value, value_at, end - value_at, covered);
  }
}

}  // namespace

proto_item* add_header_value(const ItemWriter& out, const RecordHeader& h, int at) {
  const Fields::Record& f = fields.record;
  const int size = is_redacted(h) ? 0 : static_cast<int>(h.value.size());
  proto_item* const item = is_redacted(h) ? out.redacted(f.header_value, at) : out.bytes(f.header_value, at, h.value);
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
  return {tree, tvb, pinfo, wants.all, has_credential || (!preferences.show_secrets && is_internal_topic(set.name))};
}

RecordItems::RecordItems(const RecordWants& w, const Batch& b, const Record& r, const RecordPlace& p, proto_tree* tree)
    : wants(w), batch(b), record(shown_record(r)), place(p),
      decoded(w.content ? decode_record(b, record, p.set.name, w.schemas) : Decoded{}), out(p.writer(tree, w)), is_masked(&record != &r) {
  if (record.value.data() == r.value.data()) return;
  const std::size_t size = record.value.size();
  const auto* const copy = static_cast<const std::uint8_t*>(wmem_memdup(p.pinfo->pool, record.value.data(), size));
  masked_value = tvb_new_child_real_data(p.tvb, copy, static_cast<unsigned>(size), static_cast<int>(size));
}

std::pair<ItemWriter, int> RecordItems::value_writer(int at) const {
  if (!masked_value) return {out, at};
  return {{out.tree, masked_value, out.pinfo, out.all, out.hides}, 0};
}

void RecordItems::open_row(const RecordRow& row) {
  const Fields::Record& f = fields.record;
  const std::optional<std::int64_t> offset = log_offset(place.set, place.linked, record);
  const bool assigned = offset && place.set.produced();
  const int at = place.at + static_cast<int>(row.at);
  const int size = is_masked || decoded.key_secret || decoded.value_secret ? 0 : static_cast<int>(row.size);
  const RecordFate fate = place.fate ? place.fate->of(record) : RecordFate{};
  if (wants.list) list_record(*this, at, size, offset, fate);
  if (displayed(out.tree) || asked_for(f.row)) {
    TextLine line;
    line.put("Record [");
    line.put(std::int64_t{record.index});
    line.put(assigned ? "] assigned offset " : "] offset ");
    line.put(offset.value_or(record.offset));
    if (place.set.cut && is_cut(batch)) line.put(" [unverified]");
    if (!counts(fate.fate)) {
      line.put(" [");
      line.put(fate.remark(place.pinfo));
      line.put("]");
    }
    line.put(": ");
    put_record_summary(line, batch, record, decoded);
    out.tree = add_branch(out.tree, f.row, subtrees.record, place.tvb, at, size, line.text());
  }
  if (out.wants(f.fate)) generated(out.text(f.fate, at, 0, name_of(fate.fate)));
  if (fate.follower) (void)out.made_up(f.follower, at, 0, *fate.follower);
  if (assigned) (void)out.made_up(f.assigned_offset, at, 0, *offset);
  if (place.linked) add_link_items(out, *place.linked, record);
  if (out.wants_twin(f.json)) out.twin_text(f.json, at, 0, record_json(place.set, batch, record, decoded, offset, fate));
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
  const auto [to, start] = value_writer(at);
  proto_item* const item = add_part(to, {f.value, f.value_text, old_record_names().message_value, record.value, start,
                                         batch.magic < 2 && !masked_value ? 4 : 0, decoded.value, decoded.value_secret});
  add_decoded_items(to, item, RecordPart::value, decoded.schema_value, start, static_cast<int>(record.value.size()));
  if (wants.subdissect && !batch.control && !decoded.value_secret) dissect_value(to, item, record, place.set.name, start);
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
  using enum record_format::Field;
  RecordFields in{b.opened, p.at};
  RecordCursor<RecordFields&> cursor(b.opened, row.at, in);
  (void)(cursor.read_length() && cursor.read_to_headers());

  (void)out.number(f.size, in[length].at, in[length].size, in[length].value);
  (void)out.number(f.attributes, in[attributes].at, 1, in[attributes].value);
  out.twin(old.record_attributes, in[attributes].at, 1, static_cast<std::int8_t>(in[attributes].value));
  const RecordFields::Number time = in[timestamp_delta], offset = in[offset_delta];
  add_layout(w, out, f.timestamp_delta, time);
  add_time(out.tree, out.made_up(f.timestamp, time.at, time.size, r.timestamp), p.tvb, time.at, time.size, r.timestamp);
  out.twin_time(old.message_timestamp, time.at, time.size, r.timestamp);
  add_layout(w, out, f.offset_delta, offset);
  (void)out.for_content().made_up(f.offset, offset.at, offset.size, r.offset);
  out.twin(old.offset, offset.at, offset.size, r.offset);
  if (r.sequence >= 0) (void)out.made_up(f.sequence, offset.at, offset.size, r.sequence);
  add_layout(w, out, f.key_length, in[key_length]);
  items.add_key(in[key].at);
  add_layout(w, out, f.value_length, in[value_length]);
  items.add_value(in[value].at);
  if (w.headers) add_headers(items, cursor, in);
  if (w.list) list_value(items, in[value].at);
  items.add_conventions();
}

}  // namespace kparse::dissector
