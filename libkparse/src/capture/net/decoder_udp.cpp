// SPDX-License-Identifier: MIT
// Tunnels over UDP: those that are read, and those that are only recognised so that they can be named.
#include "capture/net/decoder.h"

namespace kparse::capture {
namespace {

using Kind = Encapsulation::Kind;

std::uint32_t u32(Bytes b, std::size_t at) noexcept { return load_be<std::uint32_t>(b.data() + at); }

/// VXLAN on a port of its own: the reserved bits are zero, and the IP packet inside fills the datagram exactly.
bool looks_like_vxlan(Bytes b, std::size_t wire) noexcept {
  constexpr std::size_t ip_at = 8 + 14;
  if (b.size() < ip_at + 20 || u32(b, 0) != 0x08000000 || b[7] != 0) return false;
  const auto u16 = [b](std::size_t at) -> std::size_t { return load_be<std::uint16_t>(b.data() + at); };
  const int version = b[ip_at] >> 4U;
  if (u16(ip_at - 2) == 0x0800) return version == 4 && ip_at + u16(ip_at + 2) == wire;
  return u16(ip_at - 2) == 0x86dd && version == 6 && ip_at + 40 + u16(ip_at + 4) == wire;
}

/// A transport data message (WireGuard whitepaper, 5.4.6) that is not a keepalive. WireGuard has no fixed port. The
/// high half of the little-endian counter is zero, because keys change every two minutes.
bool looks_like_wireguard(Bytes b, std::size_t wire) noexcept {
  return b.size() >= 16 && wire > 32 && u32(b, 0) == 0x04000000 && u32(b, 12) == 0;
}

}  // namespace

Decoded Decoder::udp(Span s) {
  const Bytes header = s.data;
  if (!drop(s, 8)) return Decoded::undecodable;
  const std::uint16_t to = u16(header, 2);
  switch (to) {
    case 4789:
    case 8472:  // Linux's old default, used by flannel and Cilium
      return vxlan(s);
    case 4790:
      return vxlan_gpe(s);
    case 6081:
      return geneve(s);
    case 2152:
      return gtp_u(s);
    case 37008:
      return tzsp(s);
    default:
      break;
  }
  const Bytes b = s.data;
  const auto either_port = [&](std::uint16_t port) { return to == port || u16(header, 0) == port; };
  // A DNS or NTP reply may go to any port, including those of the tunnels below.
  if (b.size() < 8 || either_port(53) || either_port(123)) return Decoded::other;
  if (to == 4754) return gre(s);   // RFC 8086
  if (to == 6635) return mpls(s);  // RFC 7510
  if (either_port(1701)) return l2tp(s);
  if (looks_like_vxlan(b, s.wire)) return vxlan(s);
  if (looks_like_wireguard(b, s.wire)) return unread({Kind::wireguard});
  if (either_port(4500) && u32(b, 0) != 0) return unread({Kind::esp});  // RFC 3948; IKE starts with four zeros
  if (either_port(1194)) return unread({Kind::openvpn});
  if (either_port(5247)) return unread({Kind::capwap});
  return Decoded::other;
}

/// RFC 7348.
Decoded Decoder::vxlan(Span s) {
  const Bytes b = s.data;
  if (!drop(s, 8)) return Decoded::undecodable;
  return (b[0] & 0x08U) != 0 ? ethernet(s) : Decoded::other;
}

/// draft-ietf-nvo3-vxlan-gpe. Without the P flag the payload is Ethernet.
Decoded Decoder::vxlan_gpe(Span s) {
  const Bytes b = s.data;
  if (!drop(s, 8) || (b[0] & 0x38U) != 0x08) return Decoded::other;
  switch ((b[0] & 0x04U) != 0 ? b[3] : 3) {
    case 1:
    case 2:
      return ip(s);
    case 3:
      return ethernet(s);
    case 4:
      return unread({Kind::nsh});
    case 5:
      return mpls(s);
    default:
      return Decoded::other;
  }
}

/// RFC 8926.
Decoded Decoder::geneve(Span s) {
  const Bytes b = s.data;
  if (b.size() < 8) return Decoded::undecodable;
  if ((b[0] & 0xc0U) != 0) return Decoded::other;
  if (!drop(s, 8 + std::size_t{b[0] & 0x3fU} * 4) || !deeper()) return Decoded::undecodable;
  return ether_type(u16(b, 2), s, Kind::geneve);
}

/// 3GPP TS 29.281, section 5. Only message type 255 (G-PDU) carries a user's packet.
Decoded Decoder::gtp_u(Span s) {
  const Bytes b = s.data;
  if (b.size() < 8 || (b[0] & 0xf0U) != 0x30 || b[1] != 255) return Decoded::other;
  if (!drop(s, (b[0] & 7U) != 0 ? 12 : 8)) return Decoded::undecodable;
  // An extension header starts with its length in words and ends with the type of the next one.
  for (bool more = (b[0] & 4U) != 0 && b[11] != 0; more;) {
    const Bytes extension = s.data;
    const std::size_t length = extension.empty() ? 0 : std::size_t{extension[0]} * 4;
    if (length == 0 || !drop(s, length)) return Decoded::undecodable;
    more = extension[length - 1] != 0;
  }
  return ip(s);
}

/// RFC 2661, section 3.1. The layout of a version 3 payload is negotiated, so it cannot be read from a packet alone.
Decoded Decoder::l2tp(Span s) {
  const Bytes b = s.data;
  const bool control = (b[0] & 0x80U) != 0;
  const unsigned version = b[1] & 0x0fU;
  if (control || (version != 2 && version != 3)) return Decoded::other;
  if (version == 3) return unread({Kind::l2tp_v3});
  const std::size_t length_field = (b[0] & 0x40U) != 0 ? 2 : 0;
  const std::size_t sequence_fields = (b[0] & 0x08U) != 0 ? 4 : 0;
  if (!drop(s, 6 + length_field + sequence_fields)) return Decoded::undecodable;
  const bool offset_field = (b[0] & 0x02U) != 0;
  if (offset_field && (s.data.size() < 2 || !drop(s, 2 + std::size_t{u16(s.data, 0)}))) return Decoded::undecodable;
  return ppp(s);
}

/// The TaZmen Sniffer Protocol, in which MikroTik routers stream captures: version, type, encapsulation, then tags.
Decoded Decoder::tzsp(Span s) {
  constexpr std::uint8_t tag_padding = 0;
  constexpr std::uint8_t tag_end = 1;
  const Bytes b = s.data;
  if (b.size() < 5 || b[0] != 1 || b[1] > 1) return Decoded::other;
  std::size_t at = 4;
  while (at + 1 < b.size() && b[at] != tag_end) at += b[at] == tag_padding ? 1 : 2 + std::size_t{b[at + 1]};
  if (!drop(s, at + 1)) return Decoded::undecodable;
  const std::uint16_t encapsulation = u16(b, 2);
  if (encapsulation == 1) return ethernet(s);
  return encapsulation == 18 ? wifi(s, false) : Decoded::other;
}

}  // namespace kparse::capture
