// SPDX-License-Identifier: GPL-2.0-or-later
// Statistics > Flow Graph > Kafka Messages, `-z flow,kparse,network`: one arrow for each message.
#include <utility>

#include "listeners.h"
#include "message_text.h"
#include "no_memory.h"

namespace kparse::dissector {
namespace {

// Wireshark exports these functions but does not install their header, epan/sequence_analysis.h. The structs mirror the
// leading members of its seq_analysis_item_t and seq_analysis_info_t, which Wireshark allocates.
struct FlowArrow {
  std::uint32_t packet;
  address source;
  std::uint16_t source_port;
  address destination;
  std::uint16_t destination_port;
  char* label;
  char* time;
  char* comment;
  std::uint16_t connection;
  unsigned foreground, background;
  Flag coloured, displayed;
  unsigned source_node, destination_node;
  std::uint16_t line_width;
};

struct FlowGraph {
  const char* name;
  Flag any_address;
  int connections;
  GQueue* arrows;
};

}  // namespace

extern "C" {
void register_seq_analysis(const char* name, const char* title, int protocol, const char* tap, unsigned flags,
                           tap_packet_cb callback);
void* sequence_analysis_create_sai_with_addresses(packet_info*, void* graph);
}

namespace {

tap_packet_status add_arrow(void* graph, packet_info* pinfo, epan_dissect_t*, const void* data, tap_flags_t) {
  const auto& tap = *static_cast<const FrameTap*>(data);
  const Pdu& message = *tap.pdu;
  const char* const summary = tap.body.message ? summary_of(decoded(tap), pinfo) : "";
  auto* const arrow = static_cast<FlowArrow*>(sequence_analysis_create_sai_with_addresses(pinfo, graph));
  if (!arrow) return TAP_PACKET_DONT_REDRAW;
  arrow->packet = pinfo->num;
  arrow->source_port = static_cast<std::uint16_t>(pinfo->srcport);
  arrow->destination_port = static_cast<std::uint16_t>(pinfo->destport);
  if (message.from != tap.sender) {
    std::swap(arrow->source, arrow->destination);
    std::swap(arrow->source_port, arrow->destination_port);
  }
  arrow->label = g_strdup(title_of(message, pinfo));
  arrow->comment = g_strconcat(title_with_id(message, pinfo), summary, nullptr);
  arrow->connection = static_cast<std::uint16_t>(stream_of(pinfo));
  arrow->line_width = 1;
  arrow->displayed = TRUE;
  g_queue_push_tail(static_cast<FlowGraph*>(graph)->arrows, arrow);
  return TAP_PACKET_REDRAW;
}

}  // namespace

void register_flow_graph(int proto) {
  // A later version may lay the structs out differently.
#if KPARSE_WIRESHARK_AT_LEAST(4, 7)
  (void)proto;
  (void)add_arrow;
#else
  register_seq_analysis("kparse", "Kafka Messages", proto, "kparse", TL_REQUIRES_NOTHING, guarded<add_arrow>);
#endif
}

}  // namespace kparse::dissector
