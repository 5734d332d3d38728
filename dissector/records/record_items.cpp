// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_items.h"

#include <algorithm>

#include "convention_items.h"
#include "decoded_values.h"
#include "fields.h"
#include "item_writer.h"
#include "kparse/payload.h"
#include "kparse/text.h"
#include "kparse/varint.h"
#include "payload_tree.h"
#include "preferences.h"
#include "record_names.h"
#include "subdissectors.h"
#include "text_line.h"

namespace kparse::dissector {
namespace {

constexpr std::size_t label_text = 40;  // bytes of a key or value in a record's label

/// A key or value, in short.
void put_short(TextLine& line, Bytes v, bool secret, packet_info* pinfo) {
  if (!v.data()) return line.put("null");
  if (v.empty()) return line.put("(empty)");
  if (secret) return line.put("(redacted)");
  const std::string_view all = text(v);
  std::size_t end = std::min(all.size(), label_text);
  while (end < all.size() && end > 0 && (all[end] & 0xc0) == 0x80) --end;
  if (!printable_utf8(all.substr(0, end))) {
    line.put(static_cast<std::int64_t>(v.size()));
    return line.put(v.size() == 1 ? " byte" : " bytes");
  }
  line.put(text_to_copy(all.substr(0, end), pinfo));
  if (end < all.size()) line.put("…");
}

Decoded decode(const Batch& b, const Record& r, std::string_view topic, bool schemas) {
  Decoded d;
  if (schemas) {
    d.schema_key = decode_part(value_decoder(), topic, b, r, RecordPart::key);
    d.schema_value = decode_part(value_decoder(), topic, b, r, RecordPart::value);
  }
  if (!b.control && !is_internal_topic(topic)) return d;
  const PayloadWriter w = payload_writer();
  if (b.control) {
    Error error;
    if (w.dump.payload(w.json, "control-value", 0, r.control_type, r.value, error)) d.value = w.json.view();
    throw_if_no_memory(error);
    return d;
  }
  const InternalDecoded value = decode_internal_value(w.dump, w.json, topic, r.key, r.value);
  const std::size_t value_size = w.json.size();
  const InternalDecoded key = decode_internal_key(w.dump, w.json, topic, r.key);
  if (!w.json.ok()) throw_no_memory();
  const std::string_view all = w.json.view();
  if (value.done) d.value = all.substr(0, value_size);
  if (key.done) d.key = all.substr(value_size);
  if (d.key.starts_with(',')) d.key.remove_prefix(1);
  const bool show = preferences.show_secrets != 0;
  d.key_secret = key.secret && r.key.data() && !show;
  d.value_secret = value.secret && r.value.data() && !show;
  return d;
}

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
    item = out.redacted(p.field, p.at);
  } else {
    item = out.bytes(p.field, p.at, p.bytes);
    if (p.bytes.data() && out.wants_twin(p.text_field) && printable_utf8(text(p.bytes)))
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
    if (out.wants(f.header) || out.wants_twin(old.header)) {
      const auto pair = header_pair(h, out.pinfo);
      one = out.below(out.text(f.header, name_length.at, in.at() - name_length.at, pair), subtrees.record_headers);
      one.twin_text(old.header, name_at, in.at() - name_at, pair);
    }
    add_layout(items.wants, one, f.header_key_length, name_length);
    (void)one.text(f.header_name, name_at, name_size, h.name);
    add_layout(items.wants, one, f.header_value_length, value_length);
    proto_item* const value = one.bytes(f.header_value, value_at, h.value);
    if (items.wants.subdissect) dissect_header_value(one, value, h, value_at);
    one.twin_text(old.header_key, name_at, name_size, h.name);
    one.twin_bytes(old.header_value, value_at, static_cast<int>(h.value.size()), h.value);
  }
}

/// Of {"message":"OffsetCommitValue",...}.
std::string_view message_name(std::string_view json) noexcept {
  constexpr std::string_view begin = R"({"message":")";
  if (!json.starts_with(begin)) return {};
  json.remove_prefix(begin.size());
  return json.substr(0, json.find('"'));
}

void put_label(TextLine& line, const Batch& b, const Record& r, const Decoded& d, packet_info* pinfo) {
  line.put("Record [");
  line.put(std::int64_t{r.index});
  line.put("] offset ");
  line.put(r.offset);
  line.put(": ");
  if (b.control) return line.put(control_type_name(r.control_type));
  // What is in records of internal topics tells more than their bytes.
  const std::string_view key = message_name(d.key), value = message_name(d.value);
  if (!key.empty() || !value.empty()) {
    line.put(value.empty() ? key : value);
    if (!r.value.data()) line.put(" = null");
    return;
  }
  if (r.key.data()) {
    put_short(line, d.schema_key.decoded() ? d.schema_key.bytes() : r.key, d.key_secret, pinfo);
    line.put(" = ");
  }
  put_short(line, d.schema_value.decoded() ? d.schema_value.bytes() : r.value, d.value_secret, pinfo);
}

}  // namespace

std::string_view header_pair(const RecordHeader& h, packet_info* pinfo) {
  const std::string_view value = h.value.data() ? text(h.value) : std::string_view("null");
  const bool hex = !printable_utf8(value);
  auto* const all = static_cast<char*>(wmem_alloc(pinfo->pool, h.name.size() + 2 + 2 * value.size()));
  char* out = std::copy(h.name.begin(), h.name.end(), all);
  *out++ = ':';
  *out++ = ' ';
  out = hex ? write_hex(h.value, out) : std::copy(value.begin(), value.end(), out);
  return {all, static_cast<std::size_t>(out - all)};
}

ItemWriter RecordPlace::writer(proto_tree* tree, const RecordWants& wants) const {
  return {tree, tvb, pinfo, wants.all, !preferences.show_secrets && is_internal_topic(topic)};
}

RecordItems::RecordItems(const RecordWants& w, const Batch& b, const Record& r, const RecordPlace& p, proto_tree* tree)
    : wants(w), batch(b), record(r), place(p), decoded(w.content ? decode(b, r, p.topic, w.schemas) : Decoded{}),
      out(p.writer(tree, w)) {}

void RecordItems::open_row(const RecordRow& row) {
  if (!wants.all) return;
  const bool secret = decoded.key_secret || decoded.value_secret;
  TextLine line;
  put_label(line, batch, record, decoded, place.pinfo);
  out.tree = proto_tree_add_subtree(out.tree, place.tvb, place.at + static_cast<int>(row.at),
                                    secret ? 0 : static_cast<int>(row.size), subtrees.record, nullptr, line.text());
}

void RecordItems::add_key(int at) const {
  if (!wants.content) return;
  const Fields::Record& f = fields.record;
  proto_item* const item = add_part(out, {f.key, f.key_text, old_record_names().message_key, record.key, at,
                                          batch.magic < 2 ? 4 : 0, decoded.key, decoded.key_secret});
  add_decoded_items(out, item, RecordPart::key, decoded.schema_key, at, static_cast<int>(record.key.size()));
  if (batch.control)
    generated(out.text(f.control, at, static_cast<int>(record.key.size()), control_type_name(record.control_type)));
}

void RecordItems::add_value(int at) const {
  if (!wants.content) return;
  const Fields::Record& f = fields.record;
  proto_item* const item = add_part(out, {f.value, f.value_text, old_record_names().message_value, record.value, at,
                                          batch.magic < 2 ? 4 : 0, decoded.value, decoded.value_secret});
  add_decoded_items(out, item, RecordPart::value, decoded.schema_value, at, static_cast<int>(record.value.size()));
  if (wants.subdissect && !batch.control && !decoded.value_secret) dissect_value(out, item, record, place.topic, at);
}

void RecordItems::add_conventions() const {
  if (wants.conventions && !batch.control && !is_internal_topic(place.topic)) add_convention_items(out, record);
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
  (void)out.made_up(f.offset, offset.at, offset.size, r.offset);
  out.twin(old.offset, offset.at, offset.size, r.offset);
  if (r.sequence >= 0) (void)out.made_up(f.sequence, offset.at, offset.size, r.sequence);
  add_layout(w, out, f.key_length, in.varint());
  items.add_key(in.at());
  in.next += r.key.size();
  add_layout(w, out, f.value_length, in.varint());
  items.add_value(in.at());
  in.next += r.value.size();
  if (w.headers) add_headers(items, in);
  items.add_conventions();
}

}  // namespace kparse::dissector
