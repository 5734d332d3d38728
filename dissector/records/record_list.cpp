// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_list.h"

#include <array>
#include <cinttypes>

#include "body_records.h"
#include "link_items.h"
#include "listed_header_fields.h"
#include "no_memory.h"
#include "preferences.h"
#include "record_filter.h"
#include "typed_header_items.h"

namespace kparse::dissector {
namespace {

struct ListFields {
  int root = -1, record = -1, place = -1, fate = -1, key = -1, header = -1, value = -1, omitted = -1;
  LinkFields links;
  int root_subtree = -1, record_subtree = -1;
} list_fields;

/// Of the current message. Wireshark's errors skip destructors, so only begin_record_list() resets it.
struct RecordList {
  proto_tree* message = nullptr;
  tvbuff_t* tvb = nullptr;
  bool begun = false;
  proto_tree* rows = nullptr;  ///< Null unless the list is displayed.
  proto_tree* row = nullptr;   ///< Of the current record. Null if it is not listed.
  std::uint64_t records = 0, listed = 0, filtered = 0, unreadable_batches = 0, omitted_headers = 0;
} record_list;

/// Where an item of a record goes that has no row, but that a filter or a column names.
proto_tree* place_of_unlisted() noexcept { return record_list.rows ? record_list.rows : record_list.message; }

/// The value for filters and columns: what a schema or Kafka's own layout makes of the bytes, or else these.
std::string_view content_text(Bytes bytes, const DecodedValue& by_schema, std::string_view by_kafka,
                              packet_info* pinfo) {
  if (by_schema.decoded()) return text_or_hex(by_schema.bytes(), pinfo);
  return by_kafka.empty() ? text_or_hex(bytes, pinfo) : by_kafka;
}

void list_content(const ItemWriter& out, int field, int at, Bytes bytes, bool secret, const DecodedValue& by_schema,
                  std::string_view by_kafka) {
  proto_tree* const row = record_list.row;
  if (!row && !asked_for(field)) return;
  const std::string_view value = secret ? "(redacted)" : content_text(bytes, by_schema, by_kafka, out.pinfo);
  const int size = secret ? 0 : static_cast<int>(bytes.size());
  proto_item* const item =
      proto_tree_add_string(row ? row : place_of_unlisted(), field, out.tvb, at, size, text_to_copy(value, out.pinfo));
  if (!row) return proto_item_set_hidden(item);
  budget.add_list_item();
  if (secret || by_schema.decoded() || !by_kafka.empty()) return;
  TextLine line;
  put_content(line, bytes, out.pinfo);
  proto_item_set_text(item, "%s: %s", proto_registrar_get_name(field), line.text());
}

/// If not, the record gets only the items that are asked for.
bool is_next_listed(const RecordPlace& place, int at, int size) {
  RecordList& list = record_list;
  list.row = nullptr;
  if (list.rows && list.listed < preferences.max_listed_records && budget.has_room_for_list()) return true;
  if (asked_for(list_fields.record))
    hidden(proto_tree_add_item(place_of_unlisted(), list_fields.record, place.tvb, at, size, ENC_NA));
  return false;
}

TextLine start_of_label(const RecordPlace& place, std::optional<std::int64_t> offset) {
  constexpr std::size_t topic_bytes = 80;
  TextLine line;
  if (place.set.unmatched()) {
    line.put("(topic and partition unknown)");
  } else {
    line.put_escaped(topic_label(place.set, place.pinfo), topic_bytes);
    line.put("-");
    line.put(std::int64_t{place.set.partition});
  }
  line.put("@");
  offset ? line.put(*offset) : line.put("?");
  return line;
}

void open_list_row(const RecordPlace& place, int at, int size, TextLine& label) {
  RecordList& list = record_list;
  list.row = generated(
      add_branch(list.rows, list_fields.record, list_fields.record_subtree, place.tvb, at, size, label.text()));
  budget.add_list_item();
  ++list.listed;
}

/// Writes below the current record's row. For a record without one, it makes only the items that are asked for.
ItemWriter row_writer(const RecordPlace& place) noexcept {
  proto_tree* const row = record_list.row;
  return {row ? row : place_of_unlisted(), place.tvb, place.pinfo, row != nullptr};
}

/// For each item of row_writer(), which may be null.
void count_or_hide(proto_item* item) {
  if (!item) return;
  record_list.row ? budget.add_list_item() : proto_item_set_hidden(item);
}

void list_place(const RecordPlace& place, int at, std::optional<std::int64_t> offset) {
  const ItemWriter out = row_writer(place);
  const RecordSet& set = place.set;
  const bool knows_partition = !set.unmatched() && (!set.name.empty() || set.id);
  if (!offset || !knows_partition || !out.wants(list_fields.place)) return;
  const char* const value =
      wmem_strdup_printf(out.pinfo->pool, "%s-%d@%" PRId64, topic_label(set, out.pinfo), set.partition, *offset);
  count_or_hide(generated(proto_tree_add_string(out.tree, list_fields.place, out.tvb, at, 0, value)));
}

void list_links(const RecordPlace& place, const Record& record) {
  if (!place.linked) return;
  const ItemWriter out = row_writer(place);
  const RecordLinks links = wanted_links(out, list_fields.links, *place.linked, record);
  for (const LinkedBatch* other : std::span(links.batches).first(links.count)) {
    const LinkItems items = add_link(out, list_fields.links, *place.linked, *other);
    count_or_hide(items.packet);
    count_or_hide(items.delay);
  }
  if (links.complete || !out.all) return;
  count_or_hide(generated(proto_tree_add_uint64_format(out.tree, list_fields.omitted, out.tvb, 0, 0, 1,
                                                       "Only the first %zu links are listed", links.count)));
}

void say_omitted(std::uint64_t count, const char* what, const char* why, const char* more = "") {
  if (count == 0) return;
  generated(proto_tree_add_uint64_format(record_list.rows, list_fields.omitted, record_list.tvb, 0, 0, count,
                                         "%s: %" PRIu64 ". %s%s", what, count, why, more));
}

}  // namespace

void register_record_list(int proto) {
  const auto row = [](int& id, const char* name, const char* filter, ftenum type, const char* help) {
    return hf_register_info{&id,
                            {name, filter, type, type == FT_UINT64 ? BASE_DEC : BASE_NONE, nullptr, 0, help, HFILL}};
  };
  ListFields& f = list_fields;
  static std::array rows{
      row(f.root, "Records", "kparse.list", FT_NONE, "The list of the message's records"),
      row(f.record, "Record", "kparse.list.record", FT_NONE, "A record in the list"),
      row(f.place, "Place", "kparse.list.place", FT_STRING,
          "Topic, partition and offset of a produced or fetched record, as in orders-1@703"),
      row(f.fate, "Fate", "kparse.list.fate", FT_STRING, "The same as kparse.record.fate"),
      row(f.links.produced_in, "Produced In", "kparse.list.produced_in", FT_FRAMENUM,
          "Packet that produced this record"),
      row(f.links.fetched_in, "Fetched In", "kparse.list.fetched_in", FT_FRAMENUM, "Packet that fetched this record"),
      row(f.links.delay, "Produce-to-Fetch Delay", "kparse.list.delay", FT_RELATIVE_TIME,
          "From the end of the Produce request to the end of the Fetch response"),
      row(f.key, "Key", "kparse.list.key", FT_STRING, "A key that is not null: decoded, as text or in hexadecimal"),
      row(f.header, "Header", "kparse.list.header", FT_STRING, "A header as \"name: value\""),
      row(f.value, "Value", "kparse.list.value", FT_STRING, "A value: decoded, as text or in hexadecimal"),
      row(f.omitted, "Not Listed", "kparse.list.omitted", FT_UINT64, "What a displayed list leaves out")};
  proto_register_field_array(proto, rows.data(), static_cast<int>(rows.size()));
  static std::array trees{&f.root_subtree, &f.record_subtree};
  proto_register_subtree_array(trees.data(), static_cast<int>(trees.size()));
  guarded<register_mentioned_header_fields, void>();
}

bool list_content_asked_for() { return asked_for(list_fields.key) || asked_for(list_fields.value); }

int list_record_fields_asked_for() {
  const ListFields& f = list_fields;
  return asked_for(f.root) + asked_for(f.record) + asked_for(f.place) + asked_for(f.fate) + asked_for(f.key) +
         asked_for(f.value);
}

int list_link_fields_asked_for() {
  const LinkFields& f = list_fields.links;
  return asked_for(f.produced_in) + asked_for(f.fetched_in) + asked_for(f.delay);
}

bool list_place_asked_for() { return asked_for(list_fields.place); }

bool list_fate_asked_for() { return asked_for(list_fields.fate); }

int list_header_fields_asked_for() { return asked_for(list_fields.header) + (listed_header_fields_asked_for() > 0); }

void begin_record_list(proto_tree* message, tvbuff_t* tvb) { record_list = {.message = message, .tvb = tvb}; }

void list_record_set() {
  RecordList& list = record_list;
  if (std::exchange(list.begun, true) || !list.message) return;
  if (!displayed(list.message) || preferences.max_listed_records == 0) {
    if (asked_for(list_fields.root))
      hidden(proto_tree_add_item(list.message, list_fields.root, list.tvb, 0, 0, ENC_NA));
    return;
  }
  proto_item* const first = list.message->first_child;
  proto_item* const root = generated(proto_tree_add_item(list.message, list_fields.root, list.tvb, 0, 0, ENC_NA));
  list.rows = proto_item_add_subtree(root, list_fields.root_subtree);
  if (!first) return;
  // An item can only be moved behind another.
  if (first->next != root) proto_tree_move_item(list.message, first, root);
  proto_tree_move_item(list.message, root, first);
}

void list_batch(const OpenedBatch& batch) {
  record_list.records += batch.records.size() + batch.left_out;
  record_list.filtered += batch.filtered;
  if (batch.error) ++record_list.unreadable_batches;
}

void list_incomplete_batch() noexcept { ++record_list.unreadable_batches; }

void list_record(const RecordItems& items, int at, int size, std::optional<std::int64_t> offset,
                 const RecordFate& fate) {
  const RecordPlace& place = items.place;
  if (is_next_listed(place, at, size)) {
    TextLine line = start_of_label(place, offset);
    if (place.set.cut && is_cut(items.batch)) line.put(" (unverified)");
    if (const char* const remark = fate.remark(place.pinfo)) {
      line.put(" (");
      line.put(remark);
      line.put(")");
    }
    put_listed_summary(line, items.batch, items.record, items.decoded);
    open_list_row(place, at, size, line);
  }
  list_place(place, at, offset);
  if (const ItemWriter out = row_writer(place); out.wants(list_fields.fate))
    count_or_hide(generated(out.text(list_fields.fate, at, 0, name_of(fate.fate))));
  list_links(place, items.record);
}

void list_broken_record(const RecordPlace& place, int at, int size) {
  ++record_list.records;
  if (!is_next_listed(place, at, size)) return;
  TextLine line = start_of_label(place, std::nullopt);
  line.put(" (malformed)");
  open_list_row(place, at, size, line);
}

void list_broken_part(const ItemWriter& out, RecordPart part, int at, Bytes bytes) {
  if (part == RecordPart::key && !bytes.data()) return;
  list_content(out, part == RecordPart::key ? list_fields.key : list_fields.value, at, bytes, false, {}, {});
}

void list_key(const RecordItems& items, int at) {
  const Decoded& d = items.decoded;
  if (items.record.key.data())
    list_content(items.out, list_fields.key, at, items.record.key, d.key_secret, d.schema_key, d.key);
}

void list_value(const RecordItems& items, int at) {
  const Decoded& d = items.decoded;
  const auto [out, start] = items.value_writer(at);
  list_content(out, list_fields.value, start, items.record.value, d.value_secret, d.schema_value, d.value);
}

void list_header(const ItemWriter& out, const RecordHeader& header, std::string_view label, int at, int size) {
  proto_tree* const row = budget.has_room_for_list() ? record_list.row : nullptr;
  if (record_list.row && !row) ++record_list.omitted_headers;
  const int own_field = row ? make_listed_header_field(header.name) : find_listed_header_field(header.name);
  const int row_field = own_field >= 0 ? own_field : list_fields.header;
  for (const int field : {own_field, list_fields.header}) {
    const bool is_row = row && field == row_field;
    if (!is_row && !asked_for(field)) continue;
    const std::string_view value =
        field == own_field ? text_or_hex(header.value, out.pinfo) : header_pair({label, header.value}, out.pinfo);
    proto_item* const item = proto_tree_add_string(row ? row : place_of_unlisted(), field, out.tvb, at, size,
                                                   text_to_copy(value, out.pinfo));
    if (!is_row) {
      proto_item_set_hidden(item);
      continue;
    }
    budget.add_list_item();
    label_header(item, "Header ", label, header.value, out.pinfo);
  }
}

void end_record_list(bool is_whole) {
  const RecordList& list = record_list;
  if (!list.rows) return;
  if (list.listed == list.records + list.filtered)
    proto_item_set_text(list.rows, "Records: %" PRIu64, list.listed);
  else
    proto_item_set_text(list.rows, "Records: %" PRIu64 " of %" PRIu64, list.listed, list.records + list.filtered);
  if (list.unreadable_batches > 0 || !is_whole) proto_item_append_text(list.rows, ", and perhaps more");
  say_omitted(list.records - list.listed, "Records not listed",
              "Select records with kparse.only_topic, kparse.only_key or kparse.only_header, or raise ",
              list.listed < preferences.max_listed_records ? "the limit that the message names, or gui.max_tree_items"
                                                           : "kparse.max_listed_records");
  say_omitted(list.omitted_headers, "Headers not listed", "Raise gui.max_tree_items");
  say_omitted(list.filtered, "Records not listed", "They do not match ", list.filtered > 0 ? record_filter_text() : "");
  say_omitted(list.unreadable_batches, "Batches that cannot be read to their end", "The message's body says why");
  if (!is_whole)
    generated(proto_tree_add_uint64_format(list.rows, list_fields.omitted, list.tvb, 0, 0, 1,
                                           "The rest of the message is malformed or was not captured"));
}

}  // namespace kparse::dissector
