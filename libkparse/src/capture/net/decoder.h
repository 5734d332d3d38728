// SPDX-License-Identifier: MIT
// From a packet of any link type, through tunnels, to the TCP segment inside.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "capture/net/fragments.h"
#include "kparse/analysis/packet.h"
#include "capture/net/segment.h"
#include "kparse/analysis/encapsulation.h"

namespace kparse::capture {

enum class Decoded : std::uint8_t {
  tcp,
  other,        ///< whole, but not TCP: ARP, UDP, ...
  fragment,     ///< kept until the rest of its datagram comes
  undecodable,  ///< a header is cut off or contradicts itself, or the link type is unknown
};

/// Where IP begins behind Ethernet and the two kinds of Linux cooked header, without tags. 0: another link type.
constexpr std::size_t usual_ip_offset(std::uint16_t link_type) noexcept {
  return link_type == 1 ? 14 : link_type == 113 ? 16 : link_type == 276 ? 20 : 0;
}

/// Link types: Ethernet, Linux cooked v1 and v2, raw IP, PPP (also pppd's, with HDLC framing and over Ethernet), Cisco
/// HDLC, 802.11, radiotap, and those of pseudo_header.h. Inside them VLAN tags of any kind, MPLS, PPPoE, PBB, LLC/SNAP,
/// IPv4, IPv6 with extension headers, fragments of both, GRE (also NVGRE, PPTP), ERSPAN I to III, VXLAN (also GPE),
/// GENEVE, GTP-U, L2TPv2, TZSP, GRE and MPLS in UDP, EtherIP, IP in IP, 6in4.
/// Checksums aren't looked at: with offload they are often not there yet. Lengths that lie (0 with TSO and BIG TCP, or
/// beyond the packet) are replaced by what the packet has. Only fragments and unread() allocate.
class Decoder {
 public:
  /// `out` is set for Decoded::tcp only; its views live until the next call, or until the packet's data ends.
  Decoded decode(const Packet&, Segment& out);
  [[nodiscard]] const Fragments& fragments() const noexcept { return fragments_; }
  /// Packets so far that may hold TCP inside something that is not read. decode() returned `undecodable` for those of
  /// an unknown link type, and `other` for the rest.
  [[nodiscard]] const UnreadPackets& unread() const noexcept { return unread_; }

 private:
  struct Span {
    Bytes data;            // present
    std::size_t wire = 0;  // at least data.size()
  };
  bool plain_tcp(const Packet&);
  [[gnu::noinline]] Decoded any_packet(const Packet&);
  Decoded link(Span, std::uint16_t link_type);
  Decoded ethernet(Span);
  /// `tunnel`: what to count the packet as if the type is unknown.
  Decoded ether_type(std::uint16_t type, Span, std::optional<Encapsulation::Kind> tunnel = {});
  Decoded radiotap(Span);
  Decoded wifi(Span, bool padded);
  static bool is_plain_wifi(Bytes frame) noexcept;
  Decoded mpls(Span);
  Decoded ppp(Span);
  Decoded ip(Span);
  Decoded ipv4(Span);
  Decoded ipv6(Span);
  Decoded payload(std::uint8_t protocol, Span);
  Decoded gre(Span);
  Decoded udp(Span);
  Decoded vxlan(Span);
  Decoded vxlan_gpe(Span);
  Decoded geneve(Span);
  Decoded gtp_u(Span);
  Decoded l2tp(Span);
  Decoded tzsp(Span);
  Decoded unread(Encapsulation);
  Decoded tcp(Span);
  bool tcp_header(Bytes, std::size_t wire);
  Decoded fragment(const Fragment&, std::uint8_t protocol);

  static std::uint16_t u16(Bytes b, std::size_t at) noexcept { return load_be<std::uint16_t>(b.data() + at); }
  static bool drop(Span& s, std::size_t n) noexcept;
  bool deeper() noexcept { return ++depth_ <= 24; }

  Segment* out_ = nullptr;
  FragmentKey key_;  // addresses of the innermost IP header
  std::int64_t time_ns_ = 0;
  int depth_ = 0;
  Fragments fragments_;
  std::deque<Fragments::Whole> whole_;  // datagrams of this packet; a deque, because inner views point into them
  std::size_t whole_used_ = 0;
  UnreadPackets unread_;
};

}  // namespace kparse::capture
