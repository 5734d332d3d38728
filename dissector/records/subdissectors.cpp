// SPDX-License-Identifier: GPL-2.0-or-later
#include "subdissectors.h"

#include <algorithm>
#include <array>

extern "C" {
#include <epan/exceptions.h>
#include <epan/show_exception.h>
}

#include "content_type.h"
#include "experts.h"
#include "fields.h"
#include "json_check.h"
#include "preferences.h"
#include "topic_formats.h"

namespace kparse::dissector {
namespace {

struct Subdissectors {
  dissector_table_t by_topic = nullptr, by_content_type = nullptr, by_header = nullptr;
  heur_dissector_list_t heuristics = nullptr;
  std::array<dissector_handle_t, 4> by_format{};  ///< By ValueFormat.
  /// Fields and protocols that come with Wireshark's own three.
  std::array<const header_field_info*, 8> added{};
  bool registered = false;  ///< The tables or the list have an entry, which may add any field.
  bool running = false;
} subdissectors;

/// A call of one dissector, or of the heuristics if `handle` is null.
struct SubdissectorCall {
  dissector_handle_t handle = nullptr;
  const char* match = nullptr;  ///< For pinfo->match_string.
  void* data = nullptr;
};

/// A packet can have thousands of records, and Wireshark allows it 500 layers. Each protocol stays in the list once.
void drop_repeated_layers(wmem_list_t* layers, unsigned before) {
  while (wmem_list_count(layers) > before) {
    wmem_list_frame_t* const last = wmem_list_tail(layers);
    if (wmem_list_find(layers, wmem_list_frame_data(last)) == last) return;
    wmem_list_remove_frame(layers, last);
  }
}

/// A malformed value must not end the dissection of the records after it.
bool call_and_catch(const SubdissectorCall& call, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  volatile bool accepted = true;
  // NOLINTBEGIN: Wireshark's macros.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wpragmas"
#pragma GCC diagnostic ignored "-Wunknown-warning-option"
#pragma GCC diagnostic ignored "-Wvolatile"
#pragma GCC diagnostic ignored "-Wdeprecated-volatile"
  TRY {
    heur_dtbl_entry_t* entry = nullptr;
    if (call.handle)
      (void)call_dissector_only(call.handle, tvb, pinfo, tree, call.data);
    else
      accepted = dissector_try_heuristic(subdissectors.heuristics, tvb, pinfo, tree, &entry, nullptr);
  }
  CATCH_ALL {
    subdissectors.running = false;  // Showing the error can fail too.
    show_exception(tvb, pinfo, tree, EXCEPT_CODE, GET_MESSAGE);
  }
  ENDTRY;
#pragma GCC diagnostic pop
  // NOLINTEND
  return accepted;
}

/// A value may use the room that the records after it do not need.
bool has_room_for_value(const SubdissectorCall& call, const ItemWriter& out, int at, std::size_t size) {
  // Only for JSON can the items be counted in advance.
  std::int64_t items = std::min<std::int64_t>(3 * static_cast<std::int64_t>(size), prefs.gui_max_tree_items / 2);
  if (call.handle == subdissectors.by_format[static_cast<std::size_t>(ValueFormat::json)]) {
    constexpr int items_per_member = 9;
    const std::uint8_t* const bytes = tvb_get_ptr(out.tvb, at, static_cast<int>(size));
    items =
        items_per_member * std::count_if(bytes, bytes + size, [](int c) { return c == ',' || c == '{' || c == '['; });
    items += std::count(bytes, bytes + size, '\n');  // What is not JSON is shown line by line.
  }
  if (budget.has_spare_room(out.tree, items + 1)) return true;
  ++budget.omitted.undissected_values;
  return false;
}

/// An exception leaves the depth raised. Early releases of Wireshark 4.0 and 4.2 have no such member.
template <class PacketInfo>
void restore_depth(PacketInfo& now, const PacketInfo& before) noexcept {
  if constexpr (requires { now.dissection_depth; }) now.dissection_depth = before.dissection_depth;
}

/// Returns false if the heuristics declined the value.
bool run_subdissector(const SubdissectorCall& call, const ItemWriter& out, proto_item* item, int at, std::size_t size) {
  if (size == 0 || !has_room_for_value(call, out, at, size)) return true;
  packet_info* const pinfo = out.pinfo;
  const packet_info before = *pinfo;
  const unsigned layers = wmem_list_count(pinfo->layers);
  const bool writable = col_get_writable(pinfo->cinfo, -1);
  col_set_writable(pinfo->cinfo, -1, FALSE);
  pinfo->match_string = call.match;
  pinfo->can_desegment = 0;
  pinfo->fragmented = FALSE;
  subdissectors.running = true;
  const bool accepted = call_and_catch(call, tvb_new_subset_length(out.tvb, at, static_cast<int>(size)), pinfo,
                                       out.below(item, subtrees.value).tree);
  subdissectors.running = false;
  col_set_writable(pinfo->cinfo, -1, writable);
  drop_repeated_layers(pinfo->layers, layers);
  restore_depth(*pinfo, before);
  // The next message of this packet is found by the addresses and ports, and inside TLS by the layer.
  pinfo->curr_layer_num = before.curr_layer_num;
  pinfo->src = before.src;
  pinfo->dst = before.dst;
  pinfo->ptype = before.ptype;
  pinfo->srcport = before.srcport;
  pinfo->destport = before.destport;
  pinfo->current_proto = before.current_proto;
  pinfo->match_string = before.match_string;
  pinfo->can_desegment = before.can_desegment;
  pinfo->desegment_len = before.desegment_len;
  pinfo->fragmented = before.fragmented;
  return accepted;
}

Bytes dissect_format(ValueFormat format, std::string_view message_type, const ItemWriter& out, proto_item* item,
                     Bytes value, int at) {
  SubdissectorCall call{subdissectors.by_format[static_cast<std::size_t>(format)]};
  if (!call.handle) return {};
  if (format == ValueFormat::protobuf && !message_type.empty())
    call.data = wmem_strdup_printf(out.pinfo->pool, "message,%s", text_to_copy(message_type, out.pinfo));
  const Bytes content = without_schema_prefix(value, format);
  const proto_item* const before = item ? item->last_child : nullptr;
  run_subdissector(call, out, item, at + static_cast<int>(value.size() - content.size()), content.size());
  if (format != ValueFormat::json || !is_dissectable_json(content)) return {};
  for (proto_item* added = before ? before->next : item ? item->first_child : nullptr; added; added = added->next)
    hidden(added);
  return content;
}

/// The last one counts, as in Kafka's Headers.lastHeader().
std::string_view content_type_of(const Record& record) {
  std::string_view found;
  HeaderReader reader(record);
  for (RecordHeader h; reader.next(h);)
    for (const std::string_view name : {"content-type", "content_type", "contenttype"})
      if (h.name.size() == name.size() && g_ascii_strncasecmp(h.name.data(), name.data(), name.size()) == 0)
        found = text(h.value);
  return found;
}

/// `-T fields` names one of these fields, or a field of one of these protocols.
bool added_field_named() {
  if (!prints_named_fields_only()) return false;
  for (int id = 0; static_cast<std::size_t>(id) < named_fields.size; ++id) {
    if (!is_named(id)) continue;
    for (const header_field_info* added : subdissectors.added)
      if (added && (added->id == id || added->id == proto_registrar_get_parent(id))) return true;
  }
  return false;
}

}  // namespace

void register_subdissector_tables(int proto) {
  constexpr int case_sensitive = 0;
  Subdissectors& s = subdissectors;
  s.by_topic = register_dissector_table("kparse.topic", "Kafka topic", proto, FT_STRING, case_sensitive);
  s.by_content_type =
      register_dissector_table("kparse.content_type", "Kafka content type", proto, FT_STRING, case_sensitive);
  s.by_header = register_dissector_table("kparse.header", "Kafka record header", proto, FT_STRING, case_sensitive);
  s.heuristics = register_heur_dissector_list("kparse", proto);
}

void find_subdissectors() {
  Subdissectors& s = subdissectors;
  s.by_format = {nullptr, find_dissector("json"), find_dissector("xml"), find_dissector("protobuf")};
  std::size_t i = 0;
  for (const char* name : {"json", "xml", "protobuf", "data-text-lines", "frame.protocols", "_ws.malformed",
                           "_ws.expert", "kparse.record.value.field"})
    s.added[i++] = proto_registrar_get_byname(name);
  s.registered = s.running = false;
  for (const char* table : {"kparse.topic", "kparse.content_type", "kparse.header"})
    dissector_table_foreach(
        table, [](const char*, ftenum_t, void*, void*, void*) { subdissectors.registered = true; }, nullptr);
  heur_dissector_table_foreach(
      "kparse", [](const char*, heur_dtbl_entry_t*, void*) { subdissectors.registered = true; }, nullptr);
}

bool subdissectors_filtered() {
  if (!preferences.dissect_values) return false;
  static const int expert_tap = find_tap_id("expert");
  return subdissectors.registered || have_tap_listener(expert_tap) ||
         std::any_of(subdissectors.added.begin(), subdissectors.added.end(),
                     [](const header_field_info* f) { return f && f->ref_type != HF_REF_TYPE_NONE; });
}

bool subdissectors_wanted() {
  static const bool named = added_field_named();
  return subdissectors_filtered() || (named && preferences.dissect_values);
}

bool inside_subdissector() noexcept { return subdissectors.running; }

Bytes dissect_value(const ItemWriter& out, proto_item* item, const Record& record, std::string_view topic, int at) {
  if (record.value.empty()) return {};
  const auto run_registered = [&](dissector_table_t table, const char* key) {
    dissector_handle_t handle = subdissectors.registered && *key ? dissector_get_string_handle(table, key) : nullptr;
    if (handle) run_subdissector({handle, wmem_strdup(out.pinfo->pool, key)}, out, item, at, record.value.size());
    return handle != nullptr;
  };
  const char* const topic_name = text_to_copy(topic, out.pinfo);
  if (const TopicFormat* const row = find_topic_format(topic_name))
    return dissect_format(static_cast<ValueFormat>(row->format), row->message_type ? row->message_type : "", out, item,
                          record.value, at);
  if (run_registered(subdissectors.by_topic, topic_name)) return {};
  const ContentType type = parse_content_type(content_type_of(record));
  if (run_registered(subdissectors.by_content_type, type.media_type.data())) return {};
  if (type.format != ValueFormat::bytes)
    return dissect_format(type.format, type.message_type, out, item, record.value, at);
  if (subdissectors.registered && run_subdissector({}, out, item, at, record.value.size())) return {};
  if (type.media_type[0] == 0 && is_dissectable_json(without_schema_prefix(record.value, ValueFormat::json)))
    return dissect_format(ValueFormat::json, "", out, item, record.value, at);
  return {};
}

void dissect_header_value(const ItemWriter& out, proto_item* item, const RecordHeader& header, int at) {
  if (!subdissectors.registered || header.name.empty()) return;
  const char* const name = text_for_item(header.name, out.pinfo);
  if (dissector_handle_t handle = dissector_get_string_handle(subdissectors.by_header, name))
    run_subdissector({handle, name}, out, item, at, header.value.size());
}

}  // namespace kparse::dissector
