// SPDX-License-Identifier: MIT
#include "pipeline/asked_packets.h"

#include <algorithm>
#include <utility>

#include "capture/file/source.h"
#include "capture/net/decoder.h"

namespace kparse::analysis {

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
      const bool tcp = decoder.decode(packet, segment) == capture::Decoded::tcp;
      const std::uint64_t number = packet.stamp.packet;
      if (std::ranges::any_of(
              ranges, [&](const PacketRange& r) { return r.file == file && r.first <= number && number <= r.last; }))
        found.push_back({file, number, tcp ? segment.source.text() : "", tcp ? segment.destination.text() : ""});
    }
  }
  return found;
}

bool touches(const std::vector<AskedPacket>& packets, const ConversationInfo& connection, const Frame& frame) {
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
                             (server == connection.server || server == connection.translated_server))
      return true;
  }
  return false;
}

}  // namespace kparse::analysis
