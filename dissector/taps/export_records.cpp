// SPDX-License-Identifier: GPL-2.0-or-later
// File > Export Objects > Kafka (kparse), `--export-objects kparse,FOLDER`: the values of records, a file each.
// A file cannot show a fate, so the copies that do not count are left out. One more object says how many those are.
// Wireshark keeps all of them in memory until they are saved, so there is a limit; the last object says if it was met.
#include <cstring>
#include <map>
#include <optional>
#include <string>

#include "kparse/api_key.h"
#include "base/support/ascii.h"
#include "hidden_credentials.h"
#include "kparse/record_walk.h"
#include "listeners.h"
#include "no_memory.h"
#include "protocol/schema/credentials.h"
#include "record_text.h"
#include "value_kind.h"

namespace kparse::dissector {

namespace {

constexpr std::uint64_t max_bytes = 1u << 30;
constexpr std::uint64_t max_objects = 1'000'000;
constexpr std::uint64_t entry_cost = 256;  // names and list, besides the value

struct LeftOut {
  export_object_entry_t* notice = nullptr;
  std::map<Fate, std::uint64_t> counts;
};

struct Progress {
  std::uint64_t bytes = 0, objects = 0;
  bool full = false;
  std::map<const export_object_list_t*, LeftOut> left_out;  // Each window has its own list.
} progress;

void reset() noexcept { progress = {}; }

struct Exporter : RecordSink {
  export_object_list_t* list;
  std::uint32_t packet;
  packet_info* pinfo;
  char topic[256];
  std::int32_t partition = -1;
  bool produced;
  std::uint64_t index = 0;  // in the record set
  const RecordSet* set = nullptr;
  std::optional<BatchFate> fate;

  bool begin_batch(const Batch& batch) {
    fate.emplace(*set, batch, batch.position, false, pinfo);
    return true;
  }
  void record(const Batch&, const Record&);
  void leave_out(Fate why);
  export_object_entry_t* add(char* file, const char* type, Bytes value);
};

void set_payload(export_object_entry_t& entry, Bytes value) {
  entry.payload_len = value.size();
  entry.payload_data = static_cast<decltype(entry.payload_data)>(g_realloc(entry.payload_data, value.size() + 1));
  if (!value.empty()) std::memcpy(entry.payload_data, value.data(), value.size());
}

export_object_entry_t* Exporter::add(char* file, const char* type, Bytes value) {
  auto* const entry = g_new0(export_object_entry_t, 1);
  entry->pkt_num = packet;
  entry->hostname = g_strdup_printf("%s-%d", topic, partition);
  entry->content_type = g_strdup(type);
  entry->filename = file;
  set_payload(*entry, value);
  list->add_entry(list->gui_data, entry);
  return entry;
}

// Wireshark does not say which packet is the last, so the notice is rewritten for each copy.
void Exporter::leave_out(Fate why) {
  LeftOut& left_out = progress.left_out[list];
  ++left_out.counts[why];
  if (!left_out.notice) {
    left_out.notice = add(g_strdup("left-out-records.txt"), "text/plain", {});
    ++progress.objects;
  }
  std::string notice = "These copies of records were left out, because they reached no log and no application:\n";
  for (const auto& [one, count] : left_out.counts) notice += std::to_string(count) + " " + name_of(one).data() + "\n";
  set_payload(*left_out.notice, bytes_of(notice));
}

void Exporter::record(const Batch& batch, const Record& r) {
  const std::uint64_t place = index++;
  if (batch.control || !r.value.data() || progress.full) return;
  if (const Fate own = fate->of(r).fate; !counts(own)) return leave_out(own);
  progress.bytes += r.value.size() + entry_cost;
  if (progress.bytes > max_bytes || progress.objects >= max_objects) {
    progress.full = true;
    static constexpr char text[] =
        "The values of later records are not here: there were too many to keep them in memory. Filter the capture, or\n"
        "use `kparse records`.\n";
    add(g_strdup("not-all-records.txt"), "text/plain", {reinterpret_cast<const std::uint8_t*>(text), sizeof text - 1});
    return;
  }
  ++progress.objects;
  const Bytes value = decode_record(batch, r, topic, false).value_secret ? bytes_of(redacted_text) : shown_record(r).value;
  const ValueKind kind = kind_of(value);
  const char* const ending = ending_of(kind);
  // The broker gives a produced record its offset; the request doesn't know it.
  char* const file = produced ? g_strdup_printf("%s-%d-packet%u-%" G_GUINT64_FORMAT "%s", topic, partition, packet,
                                                static_cast<guint64>(place), ending)
                              : g_strdup_printf("%s-%d-%" G_GINT64_FORMAT "%s", topic, partition,
                                                static_cast<gint64>(r.offset), ending);
  add(file, content_type(kind), value);
}

/// What Kafka allows in a topic's name; everything else could mean something in a file's name.
void set_topic(Exporter& e, std::string_view name) noexcept {
  std::size_t n = 0;
  for (const char c : name) {
    if (n + 1 == sizeof e.topic) break;
    e.topic[n++] = g_ascii_isalnum(c) || c == '.' || c == '_' || c == '-' ? c : '_';
  }
  e.topic[n] = '\0';
}

void export_records(void* exporter, const RecordSet& set) {
  auto& e = *static_cast<Exporter*>(exporter);
  set_topic(e, topic_label(set, e.pinfo));
  e.partition = set.partition;
  e.index = 0;
  e.set = &set;
  read_records(set.bytes, record_options(), listener_scratch(), e);
}

tap_packet_status packet(void* with, packet_info* pinfo, epan_dissect_t*, const void* data, tap_flags_t) {
  const auto& tap = *static_cast<const FrameTap*>(data);
  if (!tap.body.message || !carries_record_sets(tap.pdu->api_key)) return TAP_PACKET_DONT_REDRAW;
  const Body body = decoded(tap);
  if (!body.tree) return TAP_PACKET_DONT_REDRAW;
  Exporter exporter;
  exporter.list = static_cast<export_object_list_t*>(with);
  exporter.pinfo = pinfo;
  exporter.packet = pinfo->num;
  exporter.produced = tap.pdu->api_key == api_key::produce;
  const std::uint64_t before = progress.objects;
  visit_record_sets(body, &exporter, export_records);
  return progress.objects > before ? TAP_PACKET_REDRAW : TAP_PACKET_DONT_REDRAW;
}

}  // namespace

void register_export(int proto) { object_tap = register_export_object(proto, guarded<packet>, reset); }

}  // namespace kparse::dissector
