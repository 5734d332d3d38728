// SPDX-License-Identifier: MIT
// Source of the layouts: https://www.tcpdump.org/linktypes.html and the pages it links to.
#include "capture/net/pseudo_header.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace kparse::capture {
namespace {

constexpr std::uint16_t link_ppp = 9;
constexpr std::uint16_t link_raw_ip = 101;

/// Several of these headers are in the byte order of the machine that wrote them.
std::uint32_t number(Bytes bytes, std::size_t at, std::size_t size, bool big_endian) noexcept {
  std::uint32_t value = 0;
  for (std::size_t i = 0; i < size; ++i) value = value << 8U | bytes[at + (big_endian ? i : size - 1 - i)];
  return value;
}

Unwrapped skip(Packet& packet, std::size_t size, std::uint32_t link_type) noexcept {
  if (packet.data.size() < size || link_type > UINT16_MAX) return Unwrapped::malformed;
  packet.data = packet.data.subspan(size);
  packet.wire_length -= static_cast<std::uint32_t>(size);
  packet.link_type = static_cast<std::uint16_t>(link_type);
  return Unwrapped::packet;
}

Unwrapped bsd_loopback(Packet& packet) noexcept {
  const Bytes b = packet.data;
  if (b.size() < 4) return Unwrapped::malformed;
  const std::uint32_t family = number(b, 0, 4, b[0] == 0 && b[1] == 0);
  // AF_INET is 2. AF_INET6 is 10 on Linux, 23 on Windows, 26 on Solaris, and 24, 28 or 30 on the BSDs and macOS.
  for (const std::uint32_t ip : {2U, 10U, 23U, 24U, 26U, 28U, 30U}) {
    if (family == ip) return skip(packet, 4, link_raw_ip);
  }
  return Unwrapped::no_packet;
}

/// Four bytes, then netlink attributes (length, type, value, padding to four bytes), one of which is the packet.
Unwrapped nflog(Packet& packet) noexcept {
  constexpr std::uint32_t nfula_payload = 9;
  const Bytes b = packet.data;
  if (b.size() < 8 || b[1] != 0) return Unwrapped::malformed;
  const bool big_endian = b[6] == 0;  // The type of the first attribute is between 1 and 255.
  std::size_t at = 4;
  while (at + 4 <= b.size()) {
    const std::uint32_t length = number(b, at, 2, big_endian);
    if (length < 4) return Unwrapped::malformed;
    if (number(b, at + 2, 2, big_endian) == nfula_payload) {
      packet.data = b.subspan(at + 4, std::min<std::size_t>(length - 4, b.size() - at - 4));
      packet.wire_length = length - 4;
      packet.link_type = link_raw_ip;
      // The bridge, ARP and netdev families also log packets that are not IP.
      const bool ip_family = b[0] == 2 || b[0] == 10;
      const int version = packet.data.empty() ? 0 : packet.data[0] >> 4U;
      return ip_family || version == 4 || version == 6 ? Unwrapped::packet : Unwrapped::no_packet;
    }
    at += (std::size_t{length} + 3) / 4 * 4;
  }
  return Unwrapped::malformed;
}

/// The header starts with its length, the record type (1: a packet follows) and the packet's link type.
Unwrapped pktap(Packet& packet) noexcept {
  constexpr std::uint32_t shortest = 108;
  const Bytes b = packet.data;
  if (b.size() < 12) return Unwrapped::malformed;
  const bool big_endian = b[0] == 0 && b[1] == 0;
  const std::uint32_t length = number(b, 0, 4, big_endian);
  const std::uint32_t record_type = number(b, 4, 4, big_endian);
  if (length < shortest || length > UINT16_MAX || record_type > 1) {
    // Only macOS uses 149 for PKTAP. Elsewhere it is a private link type, which the decoder reports as not read.
    return packet.link_type == 149 ? Unwrapped::packet : Unwrapped::malformed;
  }
  return record_type == 1 ? skip(packet, length, number(b, 8, 4, big_endian)) : Unwrapped::no_packet;
}

/// Version, flags, header length and the packet's link type, always little-endian.
Unwrapped ppi(Packet& packet) noexcept {
  const Bytes b = packet.data;
  if (b.size() < 8 || b[0] != 0) return Unwrapped::malformed;
  const std::uint32_t length = number(b, 2, 2, false);
  return length < 8 ? Unwrapped::malformed : skip(packet, length, number(b, 4, 4, false));
}

/// 40 bytes of addresses, then the header of RFC 4391 section 6: an EtherType and two reserved bytes.
Unwrapped ipoib(Packet& packet) noexcept {
  if (packet.data.size() < 44) return Unwrapped::malformed;
  const std::uint32_t type = number(packet.data, 40, 2, true);
  return type == 0x0800 || type == 0x86dd ? skip(packet, 44, link_raw_ip) : Unwrapped::no_packet;
}

/// Whether an IP header stands at `at` that can lead to TCP, and whose length leaves at most `padding` bytes over.
bool has_ip_header(const Packet& packet, std::size_t at, std::size_t padding) noexcept {
  constexpr std::uint8_t tcp = 6;
  constexpr std::array<std::uint8_t, 9> carriers = {tcp, 17, 47, 4, 41, 0, 43, 44, 60};
  constexpr std::size_t least_offloaded = 1280;
  if (packet.data.size() < at + 20) return false;
  const Bytes ip = packet.data.subspan(at);
  const bool v6 = ip[0] >> 4 == 6;
  if (!v6 && (ip[0] < 0x45 || ip[0] > 0x4f)) return false;
  const std::uint8_t protocol = ip[v6 ? 6 : 9];
  const std::size_t stated = number(ip, v6 ? 4 : 2, 2, true);
  // Segmentation offload leaves the length to the adapter.
  if (stated == 0) return protocol == tcp && packet.wire_length > least_offloaded;
  const std::size_t end = at + stated + (v6 ? 40 : 0);
  return end <= packet.wire_length && packet.wire_length - end <= padding && std::ranges::count(carriers, protocol) > 0;
}

/// Windows labels the packets of VPN and mobile adapters as Ethernet, although they begin with their IP header.
/// An IP address can look like an EtherType, and a MAC address like an IP header, so both readings are tried.
bool is_bare_ip(const Packet& packet) noexcept {
  constexpr std::size_t most_padding = 64;
  if (!has_ip_header(packet, 0, 0)) return false;
  for (std::size_t at = 12; at + 2 <= packet.data.size(); at += 4) {
    const std::uint32_t type = number(packet.data, at, 2, true);
    if (type == 0x0800 || type == 0x86dd) return !has_ip_header(packet, at + 2, most_padding);
    if (type != 0x8100 && type != 0x88a8 && type != 0x9100) break;
  }
  return true;
}

Unwrapped remove_one(Packet& packet) noexcept {
  switch (packet.link_type) {
    case 1:
      return is_bare_ip(packet) ? skip(packet, 0, link_raw_ip) : Unwrapped::packet;
    case 0:
    case 108:
      return bsd_loopback(packet);
    case 149:
    case 258:
      return pktap(packet);
    case 192:
      return ppi(packet);
    case 204:
      return skip(packet, 1, link_ppp);
    case 239:
      return nflog(packet);
    case 242:
      return ipoib(packet);
    default:
      return Unwrapped::packet;
  }
}

}  // namespace

Unwrapped remove_pseudo_headers(Packet& packet) noexcept {
  // Headers nest, such as PKTAP around BSD loopback. Each one shortens the packet, so the loop ends.
  for (;;) {
    const std::size_t before = packet.data.size();
    const Unwrapped result = remove_one(packet);
    if (result != Unwrapped::packet || packet.data.size() == before) return result;
  }
}

}  // namespace kparse::capture
