// SPDX-License-Identifier: GPL-2.0-or-later
#include "dissect.h"

#include <utility>

#include "capture_end.h"
#include "compat.h"
#include "conversation.h"
#include "frame_tree.h"
#include "kept_diagnoses.h"
#include "lint.h"
#include "lint_items.h"
#include "no_memory.h"
#include "notices.h"
#include "packet_route.h"
#include "preferences.h"
#include "protocol.h"
#include "recognise.h"
#include "subdissectors.h"
#include "topics.h"
#include "transcript.h"

namespace kparse::dissector {

namespace {

// Of Wireshark's TCP, which has no header for them.
constexpr unsigned saw_syn = 0x02, saw_synack = 0x04, base_seq_set = 0x01;  // tcp_flow_t::static_flags
pref_t *tcp_relative, *tcp_analyses, *tcp_reassembles, *tcp_checks_sums;

dissector_handle_t builtin;
const heur_dtbl_entry_t* tcp_heuristic;
std::uint32_t seen_packet = 0;  // The current packet, once TCP has passed its payload to the plugin.

Stamp stamp_of(const packet_info* pinfo) noexcept {
  return {.time_ns = static_cast<std::int64_t>(pinfo->abs_ts.secs) * 1'000'000'000 + pinfo->abs_ts.nsecs,
          .packet = pinfo->num};
}

Bytes bytes_of(tvbuff_t* tvb) {
  const int length = static_cast<int>(tvb_captured_length(tvb));
  return {tvb_get_ptr(tvb, 0, length), static_cast<std::size_t>(length)};
}

Conversation* find(conversation_t* c) noexcept {
  return static_cast<Conversation*>(conversation_get_proto_data(c, proto_kparse));
}

/// The TCP connection. Dissectors that packets pass before us (PROXY headers, since 4.4) may have given the packet another
/// conversation, which only one direction has.
conversation_t* connection_of(packet_info* pinfo) {
  conversation_t* const tcp = find_conversation(pinfo->num, &pinfo->src, &pinfo->dst,
                                                conversation_pt_to_conversation_type(pinfo->ptype), pinfo->srcport,
                                                pinfo->destport, 0);
  return tcp ? tcp : find_or_create_conversation(pinfo);
}

int direction_of(const tcp_analysis* tcp) noexcept { return tcp && tcp->fwd == &tcp->flow2 ? 1 : 0; }

/// TCP numbers its bytes as the user likes it: from the SYN, or as on the wire.
bool counts_from_syn() {
  return prefs_get_bool_value(tcp_relative, pref_current) && prefs_get_bool_value(tcp_analyses, pref_current);
}

/// What TCP knows of the connection before its first bytes of Kafka.
void prepare(Conversation& c, const tcp_analysis& tcp, const packet_info* pinfo, int direction) noexcept {
  const tcp_flow_t* const flows[2] = {&tcp.flow1, &tcp.flow2};
  if (pinfo->srcport != pinfo->destport)
    c.set_higher_port(pinfo->srcport > pinfo->destport ? direction : 1 - direction);
  int client = -1;
  for (int d : {0, 1}) {
    if (flows[d]->static_flags & saw_syn) client = d;
    if (flows[d]->static_flags & saw_synack) client = 1 - d;
  }
  if (client < 0) {
    const bool to_broker = is_broker(pinfo->dst, pinfo->destport);
    if (to_broker != is_broker(pinfo->src, pinfo->srcport)) c.set_to_broker(to_broker ? direction : 1 - direction);
    return;
  }
  const unsigned both = saw_syn | saw_synack, seen = tcp.flow1.static_flags | tcp.flow2.static_flags;
  c.saw_handshake = (seen & both) == both;
  c.syn_from(client);
  for (int d : {0, 1}) {
    if (flows[d]->static_flags & base_seq_set)
      c.order().begin_at(d, counts_from_syn() ? 1 : flows[d]->base_seq + 1);
    if (flows[d]->static_flags & (saw_syn | saw_synack)) c.order().heard(d);
  }
}

/// "address:port", "[ipv6]:port".
const char* end_of(const address& a, std::uint32_t port, packet_info* pinfo) {
  return wmem_strdup_printf(pinfo->pool, a.type == AT_IPv6 ? "[%s]:%u" : "%s:%u", address_to_str(pinfo->pool, &a), port);
}

void name(Conversation& c, const tcp_analysis& tcp, packet_info* pinfo, int direction) {
  const char* ends[2];
  ends[direction] = end_of(pinfo->src, pinfo->srcport, pinfo);
  ends[1 - direction] = end_of(pinfo->dst, pinfo->destport, pinfo);
  c.set_name(tcp.stream, ends);
  if (c.saw_handshake) c.tell_begin(tcp.flow1.static_flags & saw_syn ? 0 : 1, stamp_of(pinfo));
}

/// The conversation's state, made at its first bytes. nullptr: no memory.
Conversation* find_or_open(conversation_t* c, packet_info* pinfo, bool decrypted = false) noexcept try {
  // On a Kafka port, the TLS handshake came here first. The decrypted bytes are a new stream.
  if (Conversation* known = find(c); known && (!decrypted || known->inside_tls())) return known;
  refresh_preferences();
  Conversation& made = new_conversation();
  conversation_add_proto_data(c, proto_kparse, &made);
  if (const tcp_analysis* tcp = get_tcp_conversation_data(c, pinfo)) {
    prepare(made, *tcp, pinfo, direction_of(tcp));
    name(made, *tcp, pinfo, direction_of(tcp));
  }
  return &made;
} catch (const std::exception&) {
  note_no_memory();
  return nullptr;
}

/// What each side has acknowledged of the other's bytes, in the numbers that segments have.
Conversation::Acks acks_of(const tcp_analysis& tcp) noexcept {
  Conversation::Acks acks;
  const tcp_flow_t* const flows[2] = {&tcp.flow1, &tcp.flow2};
  for (int d : {0, 1}) {
    const std::uint32_t base = counts_from_syn() ? flows[d]->base_seq : 0;
    const auto* own = flows[d]->tcp_analyze_seq_info;
    if (own && flows[d]->closing_initiator) {  // of two FINs TCP remembers the first one
      acks.ended[d] = true;
      acks.fin[d] = own->nextseq - 1 - base;
    }
    const auto* peer = flows[1 - d]->tcp_analyze_seq_info;
    if (!peer || peer->lastack == 0) continue;
    acks.known[d] = true;
    acks.acked[d] = peer->lastack - base;
  }
  return acks;
}

/// A segment with the sequence numbers that Wireshark's TCP passes to dissectors.
struct TcpPayload {
  tvbuff_t* tvb;
  std::uint32_t seq, ack;
};

const Shown* first_pass_tcp(Conversation& c, const TcpPayload& payload, packet_info* pinfo, const tcp_analysis* tcp) {
  const int direction = direction_of(tcp);
  const SegmentOrder::Segment s{payload.seq, payload.ack, bytes_of(payload.tvb), tvb_reported_length(payload.tvb),
                                stamp_of(pinfo)};
  if (tcp) {
    const bool relative = counts_from_syn();
    note_for_nat(pinfo, tcp->stream, s.seq + (relative ? tcp->fwd->base_seq : 0), s.ack + (relative ? tcp->rev->base_seq : 0), s.bytes);
  }
  const bool was_kafka = c.has_request();
  const Shown* const shown = c.tcp(direction, s, payload.seq, tcp ? acks_of(*tcp) : Conversation::Acks{});
  if (!was_kafka && c.has_request()) {
    const bool to_server = c.sender(direction) == Side::client;
    remember_server(to_server ? pinfo->dst : pinfo->src, to_server ? pinfo->destport : pinfo->srcport);
  }
  return shown;
}

int show(const Shown* shown, Conversation& c, int direction, tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree) {
  if (!shown || shown->foreign) return 0;
  PacketContent content{.shown = *shown};
  refresh_preferences();
  if (PINFO_FD_VISITED(pinfo)) {
    follow_pass(pinfo);
    content.late = c.late_frames(*shown);
  }
  // TCP describes retransmissions and keep-alives itself.
  if (shown->rest == Shown::Rest::old && !shown->first && content.late.empty()) return static_cast<int>(tvb_captured_length(tvb));
  content.sender = c.sender(direction);
  content.foreign = c.foreign_name();
  content.not_kafka = c.foreign();
  show_frames(content, tvb, pinfo, tree);
  return static_cast<int>(tvb_captured_length(tvb));
}

int dissect_payload(const TcpPayload& payload, conversation_t* conversation, packet_info* pinfo, proto_tree* tree) {
  const bool first_pass = !PINFO_FD_VISITED(pinfo);
  Conversation* const c = first_pass ? find_or_open(conversation, pinfo) : find(conversation);
  if (!c || c->inside_tls()) return 0;
  const tcp_analysis* const tcp = get_tcp_conversation_data(conversation, pinfo);
  const Shown* const shown = first_pass ? first_pass_tcp(*c, payload, pinfo, tcp) : c->find(pinfo->num, payload.seq);
  if (shown) seen_packet = pinfo->num;
  return show(shown, *c, direction_of(tcp), payload.tvb, pinfo, tree);
}

int dissect_tcp(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, void* data) {
  if (!data || pinfo->flags.in_error_pkt || inside_subdissector()) return 0;
  const auto& segment = *static_cast<const tcpinfo*>(data);
  conversation_t* const conversation = connection_of(pinfo);
  const Conversation* const c = find(conversation);
  if (preferences.give_way && builtin && !(c && c->recognised) && on_kafka_port(pinfo))
    return call_dissector_with_data(builtin, tvb, pinfo, tree, data);
  return dissect_payload({tvb, segment.seq, segment.lastackseq}, conversation, pinfo, tree);
}

int dissect_tls(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, void*) {
  if (inside_subdissector()) return 0;
  conversation_t* const conversation = connection_of(pinfo);
  tcp_analysis* const tcp = get_tcp_conversation_data(conversation, pinfo);
  const int direction = direction_of(tcp);
  Conversation* c = find(conversation);
  const auto key = static_cast<std::uint32_t>(pinfo->curr_layer_num);
  if (PINFO_FD_VISITED(pinfo)) {
    if (!c) return 0;
    return show(c->find(pinfo->num, key), *c, direction, tvb, pinfo, tree);
  }
  c = find_or_open(conversation, pinfo, true);
  if (!c) return 0;
  c->set_inside_tls();
  // TCP does not reassemble a segment with a bad checksum either, and offloading leaves many of those.
  if (!prefs_get_bool_value(tcp_reassembles, pref_current) || prefs_get_bool_value(tcp_checks_sums, pref_current))
    report_loss(Loss::tls_unassembled, pinfo->num);
  if (const std::optional<PacketSegment> segment = segment_of(pinfo); segment && tcp)
    note_for_nat(pinfo, tcp->stream, segment->header.seq, segment->header.ack, bytes_of(segment->payload));
  return show(c->tls(direction, bytes_of(tvb), key, stamp_of(pinfo)), *c, direction, tvb, pinfo, tree);
}

bool has_earlier_bytes(const TcpPayload& payload, const tcp_analysis& tcp) {
  return payload.seq - (counts_from_syn() ? 0 : tcp.fwd->base_seq) > 1;
}

/// Takes over a connection whose earlier bytes, if any, went to other dissectors.
int take_over(const TcpPayload& payload, Recognised found, conversation_t* conversation, packet_info* pinfo, proto_tree* tree) {
  const bool first_pass = !PINFO_FD_VISITED(pinfo);
  if (!first_pass && !find(conversation)) return 0;
  if (first_pass && found == Recognised::request) remember_server(pinfo->dst, pinfo->destport);
  if (first_pass && found == Recognised::response) remember_server(pinfo->src, pinfo->srcport);
  Conversation* const c = find_or_open(conversation, pinfo);
  if (!c) return 0;
  if (!std::exchange(c->recognised, true)) {
    const tcp_analysis* const tcp = get_tcp_conversation_data(conversation, pinfo);
    c->order().join_late(direction_of(tcp), payload.seq, payload.ack);
    if (tcp && found != Recognised::nothing && has_earlier_bytes(payload, *tcp) && !is_first_request(bytes_of(payload.tvb)))
      report_loss(Loss::late_start, pinfo->num);
  }
  col_clear_fence(pinfo->cinfo, COL_INFO);
  const int used = dissect_payload(payload, conversation, pinfo, tree);
  if (used > 0) conversation_set_dissector(conversation, tcp_handle);
  return used;
}

Flag recognise_tcp(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, void* data) {
  if (!preferences.heuristic || !data || pinfo->flags.in_error_pkt || inside_subdissector()) return FALSE;
  const Recognised found = recognise(bytes_of(tvb));
  const auto& segment = *static_cast<const tcpinfo*>(data);
  return found != Recognised::nothing &&
         take_over({tvb, segment.seq, segment.lastackseq}, found, connection_of(pinfo), pinfo, tree) > 0;
}

Flag recognise_tls(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, void* data) {
  if (!preferences.heuristic || recognise(bytes_of(tvb)) == Recognised::nothing) return FALSE;
  if (dissect_tls(tvb, pinfo, tree, nullptr) == 0) return FALSE;
  call_from_now_on(data, tls_handle);
  return TRUE;
}

TcpPayload as_tcp_numbers_it(const PacketSegment& segment, const tcp_analysis& tcp) {
  const bool relative = counts_from_syn();
  const std::uint32_t syn = (segment.header.flags & FoundSegment::syn) != 0 ? 1 : 0;
  return {segment.payload, segment.header.seq + syn - (relative ? tcp.fwd->base_seq : 0),
          segment.header.ack - (relative ? tcp.rev->base_seq : 0)};
}

/// Dissects a segment of a Kafka connection that TCP did not pass to the plugin. TCP withholds out-of-order and
/// retransmitted segments, and gives a connection to whichever protocol has registered one of its ports, or whose
/// heuristic came first.
int dissect_missed_segment(packet_info* pinfo, proto_tree* tree) {
  const bool first_pass = !PINFO_FD_VISITED(pinfo);
  const bool kafka_port = on_kafka_port(pinfo);
  if (kafka_port && preferences.give_way) return 0;
  const bool known_server = !kafka_port && has_known_server(pinfo);
  const bool may_search = first_pass && preferences.heuristic && tcp_heuristic && tcp_heuristic->enabled;
  conversation_t* const conversation = find_conversation(pinfo->num, &pinfo->src, &pinfo->dst, CONVERSATION_TCP,
                                                         pinfo->srcport, pinfo->destport, 0);
  if (!conversation) return 0;
  Conversation* const c = find(conversation);
  if (c ? c->foreign() || c->inside_tls() : !first_pass || !(kafka_port || known_server || may_search)) return 0;
  // A rival's heuristic takes the connection again whenever it sees the packets from before it was recognised.
  if (c && c->recognised) conversation_set_dissector(conversation, tcp_handle);

  const std::optional<PacketSegment> segment = segment_of(pinfo);
  if (!segment || (segment->header.flags & FoundSegment::reset) != 0 || (!c && port_given_away(pinfo))) return 0;
  const tcp_analysis* const tcp = get_tcp_conversation_data(conversation, pinfo);
  if (!tcp) return 0;
  const TcpPayload payload = as_tcp_numbers_it(*segment, *tcp);
  if (segment->header.payload_size == 0) {
    if (!c && known_server) conversation_set_dissector(conversation, tcp_handle);
    if (c && first_pass && (segment->header.flags & FoundSegment::syn) == 0)
      c->order().acknowledged(1 - direction_of(tcp), payload.ack, stamp_of(pinfo));
    return 0;
  }
  if (c || ((kafka_port || known_server) && kept_by_tcp(pinfo))) {
    if (first_pass && !preferences.every_segment && kept_by_tcp(pinfo)) return 0;
    return dissect_payload(payload, conversation, pinfo, tree);
  }
  if (known_server) return take_over(payload, Recognised::nothing, conversation, pinfo, tree);
  const Recognised found = recognise(bytes_of(payload.tvb));
  if (found == Recognised::nothing) return 0;
  const bool has_rival = kept_by_tcp(pinfo) ? conversation_get_dissector(conversation, pinfo->num) != nullptr
                                            : !only_source_port_registered(pinfo);
  if (has_rival && (found == Recognised::likely_request || preferences.give_way)) return 0;
  // A connection that began in the protocol of its server's port may only carry a message, as in an HTTP body.
  if (has_rival && (tcp->fwd->static_flags & saw_syn) != 0 && has_earlier_bytes(payload, *tcp) && destination_port_registered(pinfo))
    return 0;
  return take_over(payload, found, conversation, pinfo, tree);
}

/// Of any packet, after all that is in it.
int look_at_packet(tvbuff_t* tvb, packet_info* pinfo, proto_tree* tree, void*) {
  follow_pass(pinfo);
  int used = 0;
  if (std::exchange(seen_packet, 0) != pinfo->num && pinfo->ptype == PT_TCP &&
      (preferences.give_way || !warn_of_builtin(tvb, pinfo, tree)))
    used = dissect_missed_segment(pinfo, tree);
  seen_packet = 0;
  if (Lint* const l = lint()) {
    if (!PINFO_FD_VISITED(pinfo)) l->now(stamp_of(pinfo));
    add_packet_lint(tvb, pinfo, tree);
  }
  note_selected_packet(pinfo, tree);
  show_no_memory(tvb, pinfo, tree);
  return used;
}

void open_capture() {
  report_unfinished();
  forget_no_memory();
  forget_selected_packet();
  forget_conversations();
  forget_diagnoses();
  find_subdissectors();
}

}  // namespace

void register_dissectors(int proto) {
  tcp_handle = register_dissector("kparse", guarded<dissect_tcp>, proto);
  tls_handle = register_dissector("kparse.tls", guarded<dissect_tls>, proto);
  register_postdissector(create_dissector_handle(guarded<look_at_packet>, proto));
  register_init_routine(guarded<open_capture>);
  register_postseq_cleanup_routine(guarded<finish_capture>);
  register_cleanup_routine(guarded<open_capture>);
}

void hand_off() {
  module_t* const tcp = prefs_find_module("tcp");
  tcp_relative = prefs_find_preference(tcp, "relative_sequence_numbers");
  tcp_analyses = prefs_find_preference(tcp, "analyze_sequence_numbers");
  tcp_reassembles = prefs_find_preference(tcp, "desegment_tcp_streams");
  tcp_checks_sums = prefs_find_preference(tcp, "check_checksum");
  builtin = find_dissector("kafka");
  dissector_add_uint_range_with_preference("tcp.port", "9092", tcp_handle);
  heur_dissector_add("tcp", guarded<recognise_tcp>, "Kafka (kparse) on any TCP port", "kparse_tcp", proto_kparse,
                     HEURISTIC_ENABLE);
  heur_dissector_add("tls", guarded<recognise_tls>, "Kafka (kparse) inside TLS", "kparse_tls", proto_kparse,
                     HEURISTIC_ENABLE);
  tcp_heuristic = find_heur_dissector_by_unique_short_name("kparse_tcp");
  prepare_routes();
  ssl_dissector_add(0, tls_handle);
  set_builtin_protocol(proto_get_id_by_filter_name("kafka"));
}

}  // namespace kparse::dissector
