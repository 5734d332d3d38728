// SPDX-License-Identifier: GPL-2.0-or-later
// Follow > Kafka (kparse) Stream, `-z follow,kparse,ascii,0`: the transcript of a connection. With `hex`, `raw` and the
// like, tshark gets the frames themselves, without what TCP and TLS put around them. And the conversation filter.
// Wireshark 4.0 has no menu item for following the stream. The window shows text outside ASCII as dots until the user
// chooses UTF-8.
#include <epan/addr_resolv.h>

#include "listeners.h"
#include "named_fields.h"
#include "no_memory.h"
#include "protocol.h"
#include "transcript.h"
#include "tshark_options.h"

namespace kparse::dissector {

namespace {

/// Wireshark does not tell a follower the format. Scripts read bytes from tshark, so it must be known to want text.
bool follows_transcript() {
  static const bool as_text = !may_be_tshark() || parse_tshark_options(command_line()).follows_only_as_text();
  return as_text;
}

tap_packet_status follow_message(void* stream, packet_info* pinfo, epan_dissect_t* edt, const void* data, tap_flags_t flags) {
  const auto& tap = *static_cast<const FrameTap*>(data);
  if (!follows_transcript()) return tap.frame ? follow_tvb_tap_listener(stream, pinfo, edt, tap.frame, flags) : TAP_PACKET_DONT_REDRAW;
  const auto& written = static_cast<const follow_info_t*>(stream)->bytes_written;
  const std::string_view lines = transcript_of_message(tap, std::size_t{written[0]} + written[1], pinfo);
  if (lines.empty()) return TAP_PACKET_DONT_REDRAW;
  tvbuff_t* const tvb = tvb_new_real_data(reinterpret_cast<const guint8*>(lines.data()), static_cast<guint>(lines.size()),
                                          static_cast<gint>(lines.size()));
  const tap_packet_status status = follow_tvb_tap_listener(stream, pinfo, edt, tvb, flags);
  tvb_free(tvb);
  return status;
}

char* stream_filter(unsigned stream, unsigned /*sub_stream*/) noexcept {
  return g_strdup_printf("tcp.stream eq %u", stream);
}

char* packet_filter(epan_dissect_t*, packet_info* pinfo, unsigned* stream, unsigned* /*sub_stream*/) noexcept {
  if (!pinfo || pinfo->ptype != PT_TCP) return nullptr;
  *stream = stream_of(pinfo);
  return stream_filter(*stream, 0);
}

char* address_filter(address* from, address* to, int from_port, int to_port) noexcept {
  const char* const ip = from->type == AT_IPv6 ? "ipv6" : "ip";
  char* const a = address_to_str(nullptr, from);
  char* const b = address_to_str(nullptr, to);
  char* const filter = g_strdup_printf(
      "((%s.src eq %s and tcp.srcport eq %d) and (%s.dst eq %s and tcp.dstport eq %d)) or "
      "((%s.src eq %s and tcp.srcport eq %d) and (%s.dst eq %s and tcp.dstport eq %d))",
      ip, a, from_port, ip, b, to_port, ip, b, to_port, ip, a, from_port);
  wmem_free(nullptr, a);
  wmem_free(nullptr, b);
  return filter;
}

#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
Flag has_filter(packet_info* pinfo, void*) noexcept { return proto_is_frame_protocol(pinfo->layers, "kparse"); }
char* conversation_filter(packet_info* pinfo, void*) noexcept { return stream_filter(stream_of(pinfo), 0); }
#else
Flag has_filter(packet_info* pinfo) noexcept { return proto_is_frame_protocol(pinfo->layers, "kparse"); }
char* conversation_filter(packet_info* pinfo) noexcept { return stream_filter(stream_of(pinfo), 0); }
#endif

}  // namespace

void register_follow(int proto) {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  register_follow_stream(proto, "kparse_follow", packet_filter, stream_filter, address_filter, tcp_port_to_display,
                         guarded<follow_message>, get_tcp_stream_count, nullptr);
#else
  register_follow_stream(proto, "kparse_follow", packet_filter, stream_filter, address_filter, tcp_port_to_display,
                         guarded<follow_message>);
#endif
}

void register_conversation_filters() {
#if KPARSE_WIRESHARK_AT_LEAST(4, 2)
  register_conversation_filter("kparse", "Kafka (kparse)", has_filter, conversation_filter, nullptr);
#else
  register_conversation_filter("kparse", "Kafka (kparse)", has_filter, conversation_filter);
#endif
}

}  // namespace kparse::dissector
