// SPDX-License-Identifier: GPL-2.0-or-later
#include "segment_search.h"

#include <algorithm>

namespace kparse::dissector {
namespace {

constexpr std::uint8_t ip_protocol_tcp = 6;

/// What an IP header carries, counted from the header's start.
struct IpPayload {
  std::size_t begin;
  std::size_t end;  ///< 0 with segmentation offload, which leaves the length out.
};

std::optional<IpPayload> tcp_in_ipv4(Bytes header) noexcept {
  const bool fragment = (load_be<std::uint16_t>(header.data() + 6) & 0x3fff) != 0;
  const std::size_t size = std::size_t{4} * (header[0] & 0x0f);
  if (header[0] >> 4 != 4 || size < 20 || fragment || header[9] != ip_protocol_tcp) return std::nullopt;
  return IpPayload{size, load_be<std::uint16_t>(header.data() + 2)};
}

std::optional<IpPayload> tcp_in_ipv6(Bytes header) noexcept {
  constexpr std::uint8_t hop_by_hop = 0, routing = 43, destination_options = 60;
  if (header[0] >> 4 != 6) return std::nullopt;
  std::size_t size = 40;
  std::uint8_t next = header[6];
  while ((next == hop_by_hop || next == routing || next == destination_options) && size + 2 <= header.size()) {
    next = header[size];
    size += std::size_t{8} * (header[size + 1] + 1U);
  }
  if (next != ip_protocol_tcp) return std::nullopt;
  const std::size_t length = load_be<std::uint16_t>(header.data() + 4);
  return IpPayload{size, length == 0 ? 0 : 40 + length};
}

}  // namespace

std::optional<FoundSegment> read_segment(Bytes captured, std::size_t wire_size, const SegmentEnds& ends) noexcept {
  if (captured.size() < 20 || load_be<std::uint16_t>(captured.data()) != ends.source_port ||
      load_be<std::uint16_t>(captured.data() + 2) != ends.destination_port)
    return std::nullopt;
  const std::size_t header = std::size_t{4} * (captured[12] >> 4);
  if (header < 20 || header > captured.size() || header > wire_size) return std::nullopt;
  return FoundSegment{.payload_at = header,
                      .payload_size = wire_size - header,
                      .seq = load_be<std::uint32_t>(captured.data() + 4),
                      .ack = load_be<std::uint32_t>(captured.data() + 8),
                      .flags = captured[13]};
}

std::optional<FoundSegment> find_segment(Bytes captured, std::size_t wire_size, const SegmentEnds& ends) noexcept {
  // Headers are near the start. The limit also keeps a payload that imitates them from being taken for them.
  constexpr std::size_t search_limit = 512;
  const std::size_t width = ends.source.size();
  if ((width != 4 && width != 16) || ends.destination.size() != width) return std::nullopt;
  const std::size_t source_at = width == 4 ? 12 : 8;
  for (std::size_t at = 0; at < search_limit && at + source_at + 2 * width <= captured.size(); ++at) {
    const Bytes header = captured.subspan(at);
    if (!std::equal(ends.source.begin(), ends.source.end(), header.data() + source_at) ||
        !std::equal(ends.destination.begin(), ends.destination.end(), header.data() + source_at + width))
      continue;
    const std::optional<IpPayload> ip = width == 4 ? tcp_in_ipv4(header) : tcp_in_ipv6(header);
    if (!ip || ip->begin > header.size()) continue;
    const std::size_t end = ip->end == 0 ? wire_size : std::min(wire_size, at + ip->end);
    const std::size_t begin = at + ip->begin;
    if (end < begin) continue;
    if (std::optional<FoundSegment> found = read_segment(captured.subspan(begin), end - begin, ends)) {
      found->payload_at += begin;
      return found;
    }
  }
  return std::nullopt;
}

}  // namespace kparse::dissector
