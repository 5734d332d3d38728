// SPDX-License-Identifier: GPL-2.0-or-later
#include "transcript.h"

#include <epan/funnel.h>

#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string>

#include "base/wire/text.h"
#include "broken_items.h"
#include "experts.h"
#include "hidden_credentials.h"
#include "kparse/record_walk.h"
#include "link_items.h"
#include "listeners.h"
#include "message_text.h"
#include "no_memory.h"
#include "record_fate.h"
#include "record_filter.h"
#include "typed_header_items.h"

namespace kparse::dissector {
namespace {

constexpr std::string_view transcript_command = "kparse,transcript";
constexpr std::size_t max_window_bytes = 8U << 20;

std::optional<unsigned> selected_stream;

struct Transcript {
  bool in_window = false;  ///< Otherwise each line is printed at once.
  bool empty = true;
  std::string text;
  std::size_t earlier_bytes = 0;  ///< That the window has before `text`.

  [[nodiscard]] bool full() const noexcept { return earlier_bytes + text.size() > max_window_bytes; }

  /// Later lines of a value are indented, so that none can pass for a message or a header.
  void line(std::string_view start, std::string_view value = {}) {
    if (full()) return;
    empty = false;
    text += start;
    for (const char c : value) {
      if (c == '\n')
        text += "\n        | ";
      else if (c == '\r')
        text += "\\r";
      else
        text += c;
    }
    text += '\n';
    if (in_window) return;
    std::fwrite(text.data(), 1, text.size(), stdout);
    text.clear();
  }
};

/// Names from a capture may hold control characters.
std::string without_controls(std::string_view name) {
  std::string result(name);
  if (printable_utf8(name)) return result;
  for (char& c : result)
    if (!g_ascii_isprint(c)) c = '?';
  return result;
}

struct TranscriptRecords : RecordSink {
  Transcript& out;
  packet_info* pinfo;
  const RecordSet* set = nullptr;
  std::optional<BatchFate> fate = {};

  bool begin_batch(const Batch& batch) {
    fate.emplace(*set, batch, batch.position, false, pinfo);
    return true;
  }

  void part(const std::string& name, Bytes bytes, std::string_view json = {}, bool secret = false) const {
    const std::string start = "      " + name + ": ";
    if (!json.empty())
      bytes = {reinterpret_cast<const std::uint8_t*>(json.data()), json.size()};
    else if (secret)
      return out.line(start, "(redacted)");
    out.line(start, content_label(bytes, bytes.size(), pinfo));
  }

  [[nodiscard]] std::string place() const {
    return "    " + without_controls(topic_label(*set, pinfo)) + "-" + std::to_string(set->partition);
  }

  void record(const Batch& batch, const Record& original) const {
    if (out.full() || !record_selected(*set, batch, original)) return;
    const Record& record = shown_record(original);
    const auto offset = log_offset(*set, linked_batch(*set, set->bytes.data() + batch.position), record);
    const std::string title = place() + "@" + (offset ? std::to_string(*offset) : "?");
    if (batch.control) return out.line(title + " ", control_type_name(record.control_type));
    const char* const remark = fate ? fate->of(record).remark(pinfo) : nullptr;
    out.line(remark ? title + " [" + remark + "]" : title);
    const Decoded d = decode_record(batch, record, set->name, true);
    part("key", record.key, d.key.empty() ? d.schema_key.json : d.key, d.key_secret);
    TypedHeaders typed(record, &header_types());
    HeaderReader headers(record);
    for (RecordHeader header; headers.next(header);)
      part("header " + without_controls(header.name), readable_value(header, typed.read(header)));
    part("value", record.value, d.value.empty() ? d.schema_value.json : d.value, d.value_secret);
  }

  void end_batch(const Batch& batch, const Error& error) const {
    if (!error) return;
    const Bytes entry = set->bytes.subspan(
        batch.position, batch.readable ? log_overhead + static_cast<std::size_t>(batch.batch_length) : 0);
    const BrokenRecord* const broken = find_broken_record(read_batch(*set, entry, record_options(), 1), entry);
    out.line(place() + ": unreadable batch: ", broken ? broken->description.c_str() : text_of(error, pinfo));
  }
};

tap_packet_status transcribe(void* with, packet_info* pinfo, epan_dissect_t*, const void* data, tap_flags_t) {
  auto& out = *static_cast<Transcript*>(with);
  const auto& tap = *static_cast<const FrameTap*>(data);
  if (out.full()) return TAP_PACKET_DONT_REDRAW;
  const Body body = decoded(tap);
  const char* const title = wmem_strdup_printf(
      pinfo->pool, "packet %u  %s s  stream %u  %s  %s%s", pinfo->num,
      rel_time_to_secs_str(pinfo->pool, &pinfo->rel_ts), stream_of(pinfo), tap.pdu->from == Side::client ? "->" : "<-",
      title_with_id(*tap.pdu, pinfo), body.message ? summary_of(body, pinfo) : "");
  out.line(without_controls(title));
  TranscriptRecords records{{}, out, pinfo};
  visit_record_sets(body, &records, [](void* sink, const RecordSet& set) {
    auto& writer = *static_cast<TranscriptRecords*>(sink);
    writer.set = &set;
    read_records(set.bytes, record_options(), listener_scratch(), writer);
  });
  return TAP_PACKET_REDRAW;
}

std::string notice_of_limit(const std::string& stream) {
  return "Only the first 8 MiB are shown. For all, run: tshark -2 -q -r FILE -z kparse,transcript," + stream + "\n";
}

void end_transcript(void* with) {
  auto& out = *static_cast<Transcript*>(with);
  if (out.empty) out.line("No Kafka messages were decoded in the selected packets. For TLS, set tls.keylog_file.");
}

/// `selection` is a TCP stream's number, a display filter, or empty.
bool listen_for_transcript(Transcript& out, std::string selection) {
  if (!selection.empty() && selection.find_first_not_of("0123456789") == selection.npos)
    selection.insert(0, "tcp.stream eq ");
  const tap_draw_cb draw = guarded<end_transcript>;
  GString* const error =
      register_tap_listener("kparse", &out, selection.empty() ? nullptr : selection.c_str(), TL_REQUIRES_NOTHING,
                            nullptr, guarded<transcribe>, out.in_window ? nullptr : draw, nullptr);
  if (!error) return true;
  std::fprintf(stderr, "%s: %s\n", transcript_command.data(), error->str);
  g_string_free(error, TRUE);
  return false;
}

auto start_transcript(const char* argument, void*) {
  const char* const rest = argument + transcript_command.size();
  const bool listening = listen_for_transcript(*new Transcript, *rest == ',' ? rest + 1 : rest);
#if KPARSE_WIRESHARK_AT_LEAST(4, 6)
  return listening;
#else
  if (!listening) std::exit(1);
#endif
}

void show_transcript_window(void*) {
  const funnel_ops_t* const gui = funnel_get_funnel_ops();
  if (!gui || !gui->retap_packets) return;
  Transcript out;
  out.in_window = true;
  if (!selected_stream) {
    out.line("Select a packet of a TCP connection first.");
  } else if (const std::string stream = std::to_string(*selected_stream); listen_for_transcript(out, stream)) {
    // Qt takes the text for HTML if its first line has a tag, so that line has nothing from the capture.
    out.text = "TCP stream " + stream + "\n\n";
    gui->retap_packets(gui->ops_id);
    remove_tap_listener(&out);
    end_transcript(&out);
    if (out.full()) {
      out.text.resize(out.text.rfind('\n', max_window_bytes) + 1);
      out.text.insert(0, notice_of_limit(stream) + "\n");
    }
  }
  gui->set_text(gui->new_text_window(gui->ops_id, "Kafka Transcript"), out.text.c_str());
}

}  // namespace

void register_transcript() {
  static stat_tap_ui ui = {REGISTER_STAT_GROUP_GENERIC,
                           "Kafka Transcript",
                           transcript_command.data(),
                           guarded<start_transcript>,
                           0,
                           nullptr};
  register_stat_tap_ui(&ui, nullptr);
  funnel_register_menu("Kafka Transcript", REGISTER_TOOLS_GROUP_UNSORTED, guarded<show_transcript_window>, nullptr,
                       nullptr, FALSE);
}

std::string_view transcript_of_message(const FrameTap& tap, std::size_t shown_bytes, packet_info* pinfo) {
  Transcript out{.in_window = true, .text = {}, .earlier_bytes = shown_bytes};
  if (out.full()) return {};
  transcribe(&out, pinfo, nullptr, &tap, 0);
  if (out.full()) out.text += notice_of_limit(std::to_string(stream_of(pinfo)));
  return {static_cast<const char*>(wmem_memdup(pinfo->pool, out.text.data(), out.text.size())), out.text.size()};
}

void note_selected_packet(packet_info* pinfo, const proto_tree* tree) {
  if (!displayed(tree) || !PINFO_FD_VISITED(pinfo)) return;
  selected_stream = pinfo->ptype == PT_TCP ? std::optional(stream_of(pinfo)) : std::nullopt;
}

void forget_selected_packet() noexcept { selected_stream.reset(); }

}  // namespace kparse::dissector
