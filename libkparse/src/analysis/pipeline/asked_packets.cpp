// SPDX-License-Identifier: MIT
#include "analysis/pipeline/asked_packets.h"

#include <algorithm>
#include <utility>

#include "analysis/render/human.h"
#include "base/support/format.h"
#include "capture/file/source.h"
#include "capture/net/decoder.h"

namespace kparse::analysis {
namespace {

/// Source: RFC 8446, section 5.1.
std::string tls_record_text(Bytes payload) {
  constexpr std::string_view types[] = {"change cipher spec", "alert", "handshake", "application data"};
  if (payload.size() < 5 || payload[0] < 20 || payload[0] > 23 || payload[1] != 3 || payload[2] > 4) return "";
  return format_text(", starting like a TLS record ({})", types[payload[0] - 20]);
}

std::string segment_text(const capture::Segment& s) {
  using S = capture::Segment;
  std::string text = "TCP";
  for (const auto& [flag, name] :
       {std::pair(S::syn, "SYN"), {S::fin, "FIN"}, {S::rst, "RST"}, {S::psh, "PSH"}, {S::ack, "ACK"}})
    if (s.has(flag)) text.append(" ").append(name);
  text += format_text(", seq {}", s.seq);
  if (s.has(S::ack)) text += format_text(", ack {}", s.acknowledged);
  text += format_text(", unscaled window {}, {}", s.window,
                      s.wire_payload == 0 ? "no data" : plural(s.wire_payload, "byte"));
  if (s.payload.size() < s.wire_payload) text += format_text(" ({} captured)", human_count(s.payload.size()));
  return text + tls_record_text(s.payload);
}

AskedPacket asked_packet(const capture::Packet& packet, capture::Decoded decoded, const capture::Segment& s) {
  AskedPacket asked{packet.stamp.file, packet.stamp.packet, "", "", packet.stamp.time_ns};
  if (decoded != capture::Decoded::tcp) {
    asked.has_payload = decoded == capture::Decoded::fragment;
    asked.content = format_text("{}, {}", asked.has_payload ? "IP fragment" : "no readable TCP segment",
                                plural(packet.wire_length, "byte"));
    return asked;
  }
  asked.source = s.source.text();
  asked.destination = s.destination.text();
  asked.content = segment_text(s);
  asked.has_payload = s.wire_payload > 0;
  asked.ends_connection = s.has(capture::Segment::fin) || s.has(capture::Segment::rst);
  return asked;
}

}  // namespace

std::vector<AskedPacket> look_up(const std::vector<PacketRange>& ranges, const std::vector<std::string>& captures,
                                 const DecompressLimits& archive_limits) {
  std::vector<AskedPacket> found;
  for (std::uint32_t file = 0; file < captures.size(); ++file) {
    std::uint64_t last = 0;
    for (const PacketRange& range : ranges)
      if (range.file == file) last = std::max(last, range.last);
    capture::Source source(captures[file], file, nullptr, capture::Window::large_read, archive_limits);
    if (last == 0 || !source.open()) continue;
    capture::Decoder decoder;
    capture::Segment segment;
    for (capture::Packet packet; source.next(packet) && packet.stamp.packet <= last;) {
      const capture::Decoded decoded = decoder.decode(packet, segment);
      const std::uint64_t number = packet.stamp.packet;
      if (std::ranges::any_of(
              ranges, [&](const PacketRange& r) { return r.file == file && r.first <= number && number <= r.last; }))
        found.push_back(asked_packet(packet, decoded, segment));
    }
  }
  return found;
}

bool touches(const std::vector<AskedPacket>& packets, const ConversationInfo& connection, const Frame& frame,
             const std::function<void(const AskedPacket&)>& each) {
  bool any = false;
  const auto place = [](const AskedPacket& p) { return std::pair(p.file, p.number); };
  const std::pair first(frame.first.file, frame.first.packet);
  const std::pair last(frame.last.file, frame.last.packet);
  const bool up = frame.from == Side::client;
  // Segments may have been captured out of order.
  for (auto p = std::ranges::lower_bound(packets, std::min(first, last), {}, place);
       p != packets.end() && place(*p) <= std::max(first, last); ++p) {
    const std::string& client = up ? p->source : p->destination;
    const std::string& server = up ? p->destination : p->source;
    if (client.empty() ? place(*p) == first || place(*p) == last
                       : (client == connection.client || client == connection.translated_client) &&
                             (server == connection.server || server == connection.translated_server)) {
      if (!each) return true;
      each(*p);
      any = true;
    }
  }
  return any;
}

}  // namespace kparse::analysis
