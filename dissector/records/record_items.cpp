// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_items.h"

#include <algorithm>
#include <array>
#include <cinttypes>

#include "body_records.h"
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

/// The value for filters and columns: what a schema or Kafka's own layout makes of the bytes, or else these.
std::string_view content_text(const RecordContent& c, packet_info* pinfo) {
  if (c.secret) return "(redacted)";
  if (c.by_schema.decoded()) return text_or_hex(c.by_schema.bytes(), pinfo);
  return c.json.empty() ? text_or_hex(c.bytes, pinfo) : c.json;
}

proto_item* add_content_row(const ItemWriter& out, const RecordContent& c) {
  const bool is_key = c.part == RecordPart::key, is_null = !c.bytes.data();
  if (is_key && is_null) return nullptr;
  const int listed = is_key ? fields.list.key : fields.list.value;
  const int field = is_null ? listed : is_key ? fields.record.short_key : fields.record.short_value;
  const int size = c.secret ? 0 : static_cast<int>(c.bytes.size());
  if (!is_null && asked_for(listed)) out.twin_text(listed, c.at, size, content_text(c, out.pinfo));
  if (!out.wants(field)) return nullptr;
  proto_item* const row = out.text(field, c.at, size, content_text(c, out.pinfo));
  if (!out.all || c.secret || c.by_schema.decoded() || !c.json.empty()) return row;
  TextLine line;
  put_content(line, c.bytes, out.pinfo);
  proto_item_set_text(row, "%s: %s", is_key ? "Key" : "Value", line.text());
  return row;
}

/// "Record [0] orders-1@703 (aborted) · key k · name=value · value v"
void put_record_label(TextLine& line, const RecordItems& items, std::optional<std::int64_t> offset, const RecordFate& fate) {
  constexpr std::size_t topic_bytes = 80;
  const RecordPlace& place = items.place;
  line.put("Record [");
  line.put(std::int64_t{items.record.index});
  line.put("] ");
  if (place.set.unmatched()) {
    line.put("(topic and partition unknown)");
  } else {
    line.put_escaped(topic_label(place.set, place.pinfo), topic_bytes);
    line.put("-");
    line.put(std::int64_t{place.set.partition});
  }
  line.put("@");
  offset ? line.put(*offset) : line.put("?");
  if (place.set.cut && is_cut(items.batch)) line.put(" (unverified)");
  if (const char* const remark = fate.remark(place.pinfo)) {
    line.put(" (");
    line.put(remark);
    line.put(")");
  }
  put_record_summary(line, items.batch, items.record, items.decoded);
}

void add_place(const ItemWriter& out, const RecordSet& set, int at, std::int64_t offset) {
  out.for_filters().twin(fields.any_offset, at, 0, offset);
  const bool knows_partition = !set.unmatched() && (!set.name.empty() || set.id);
  if (!knows_partition || !out.wants(fields.list.place)) return;
  generated(out.text(fields.list.place, at, 0,
                     wmem_strdup_printf(out.pinfo->pool, "%s-%d@%" PRId64, topic_label(set, out.pinfo), set.partition, offset)));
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
    const ItemWriter one = open_header(out, h, h.name, readable, name_length.at, end - name_length.at, items.wants.list);
    if (one.wants_twin(old.header)) one.twin_text(old.header, name_at, end - name_at, header_pair(h, out.pinfo));
    add_layout(items.wants, one, f.header_key_length, name_length);
    (void)one.text(f.header_name, name_at, name_size, h.name);
    add_layout(items.wants, one, f.header_value_length, in[header_value_length]);
    proto_item* const value = add_header_value(one, h, value_at);
    if (!is_redacted(h)) add_typed_header_items(one, h, read, value_at);
    if (items.wants.subdissect && !is_redacted(h)) dissect_header_value(one, value, h, value_at);
    show_header_value_as_text(one, value);
    one.twin_text(old.header_key, name_at, name_size, h.name);
    one.twin_bytes(old.header_value, value_at, end - value_at, covered);
  }
}

tvbuff_t* tvb_of_copy(const RecordPlace& place, Bytes bytes) {
  const auto* const copy = static_cast<const std::uint8_t*>(wmem_memdup(place.pinfo->pool, bytes.data(), bytes.size()));
  return tvb_new_child_real_data(place.tvb, copy, static_cast<unsigned>(bytes.size()), static_cast<int>(bytes.size()));
}

}  // namespace

ItemWriter open_header(const ItemWriter& out, const RecordHeader& header, std::string_view label, Bytes readable, int at,
                       int size, bool has_row) {
  const ItemWriter inside =
      out.below(has_row ? add_header_row(out, header, label, readable, at, size) : nullptr, subtrees.record_headers);
  if (inside.wants_twin(fields.record.header))
    inside.twin_text(fields.record.header, at, size, header_pair({label, header.value}, out.pinfo));
  return inside;
}

proto_item* add_content(const ItemWriter& out, const RecordContent& c, bool has_row) {
  const Fields::Record& f = fields.record;
  const bool is_key = c.part == RecordPart::key;
  const int size = c.secret ? 0 : static_cast<int>(c.bytes.size());
  proto_item* const row = has_row ? add_content_row(out.for_content(), c) : nullptr;
  const int bytes_field = is_key ? f.key : f.value, text_field = is_key ? f.key_text : f.value_text;
  hidden(c.secret ? out.redacted(bytes_field, c.at) : out.bytes(bytes_field, c.at, c.bytes));
  if (!c.secret) {
    if (c.bytes.data() && out.wants_twin(text_field) && is_text(c.bytes)) out.twin_text(text_field, c.at, size, text(c.bytes));
    out.twin_bytes(is_key ? old_record_names().message_key : old_record_names().message_value, c.at - c.length_size,
                   size + c.length_size, c.bytes);
  }
  if (!c.json.empty()) add_json(out.tvb, c.at, size, c.json, out.pinfo, out.below(row, subtrees.payload).tree);
  add_decoded_items(out, row, c.part, c.by_schema, c.at, static_cast<int>(c.bytes.size()));
  return row;
}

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
      decoded(w.content ? decode_record(b, record, p.set.name, w.schemas) : Decoded{}), out(p.writer(tree, w)), batch_tree(tree),
      is_masked(&record != &r) {
  if (record.key.data() != r.key.data()) masked_key = tvb_of_copy(p, record.key);
  if (record.value.data() != r.value.data()) masked_value = tvb_of_copy(p, record.value);
}

void RecordItems::open_row(const RecordRow& row) {
  const Fields::Record& f = fields.record;
  const std::optional<std::int64_t> offset = log_offset(place.set, place.linked, record);
  const bool assigned = offset && place.set.produced();
  const int at = place.at + static_cast<int>(row.at);
  const int size = is_masked || decoded.key_secret || decoded.value_secret ? 0 : static_cast<int>(row.size);
  const RecordFate fate = place.fate ? place.fate->of(record) : RecordFate{};
  TextLine label;
  if (displayed(out.tree)) put_record_label(label, *this, offset, fate);
  out.tree = add_record_row(out, at, size, label.text());
  if (wants.list && offset) add_place(out.for_content(), place.set, at, *offset);
  if (wants.fate) {
    generated(out.text(f.fate, at, 0, name_of(fate.fate)));
    out.for_filters().twin_text(fields.list.fate, at, 0, name_of(fate.fate));
  }
  if (fate.follower == true) (void)out.made_up(f.follower, at, 0, 1);
  if (fate.follower == false) out.unseen(f.follower, at, 0, 0);
  if (assigned) (void)out.made_up(f.assigned_offset, at, 0, *offset);
  if (place.linked) add_link_items(out, *place.linked, record);
  if (out.wants_twin(f.json)) out.twin_text(f.json, at, 0, record_json(place.set, batch, record, decoded, offset, fate));
}

void RecordItems::add_key(int at) const {
  if (!wants.content) return;
  const ItemWriter to{out.tree, masked_key ? masked_key : out.tvb, out.pinfo, out.all, out.hides};
  const int start = masked_key ? 0 : at, length_size = batch.magic < 2 && !masked_key ? 4 : 0;
  add_content(to, {RecordPart::key, record.key, start, length_size, decoded.key, decoded.schema_key, decoded.key_secret}, wants.list);
  if (batch.control)
    generated(to.text(fields.record.control, start, static_cast<int>(record.key.size()), control_type_name(record.control_type)));
}

void RecordItems::add_value(int at) const {
  if (!wants.content) return;
  const ItemWriter to{out.tree, masked_value ? masked_value : out.tvb, out.pinfo, out.all, out.hides};
  const int start = masked_value ? 0 : at, length_size = batch.magic < 2 && !masked_value ? 4 : 0;
  proto_item* const row = add_content(
      to, {RecordPart::value, record.value, start, length_size, decoded.value, decoded.schema_value, decoded.value_secret}, wants.list);
  if (!wants.subdissect || batch.control || decoded.value_secret) return;
  const Bytes json = dissect_value(to, row, record, place.set.name, start);
  if (!json.empty() && !decoded.schema_value.decoded())
    add_member_items(to, row, json, start + static_cast<int>(record.value.size() - json.size()));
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
  (void)out.made_up(f.offset, offset.at, offset.size, r.offset);
  out.twin(old.offset, offset.at, offset.size, r.offset);
  if (r.sequence >= 0) (void)out.made_up(f.sequence, offset.at, offset.size, r.sequence);
  add_layout(w, out, f.key_length, in[key_length]);
  items.add_key(in[key].at);
  add_layout(w, out, f.value_length, in[value_length]);
  items.add_value(in[value].at);
  if (w.headers) add_headers(items, cursor, in);
  items.add_conventions();
}

}  // namespace kparse::dissector
