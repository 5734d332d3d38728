// SPDX-License-Identifier: MIT
// 802.11 data frames (IEEE 802.11-2020, 9.2 and 9.3.2) and the radiotap header (https://www.radiotap.org).
#include <algorithm>
#include <array>

#include "capture/net/decoder.h"

namespace kparse::capture {
namespace {

constexpr std::size_t shortest_header = 24;

bool is_data_frame(Bytes frame) noexcept { return (frame[0] & 0x0fU) == 0x08; }
bool has_qos(Bytes frame) noexcept { return (frame[0] & 0x80U) != 0; }
std::size_t addresses_end(Bytes frame) noexcept { return shortest_header + ((frame[1] & 3U) == 3 ? 6 : 0); }

std::size_t header_size(Bytes frame) noexcept {
  const bool ht_control = (frame[1] & 0x80U) != 0;
  return addresses_end(frame) + (has_qos(frame) ? 2 + (ht_control ? 4 : 0) : 0);
}

/// Whether an LLC/SNAP header with an EtherType (RFC 1042) starts at `at`.
bool snap_at(Bytes frame, std::size_t at) noexcept {
  constexpr std::array<std::uint8_t, 6> snap = {0xaa, 0xaa, 3, 0, 0, 0};
  return frame.size() >= at + 8 && std::ranges::equal(frame.subspan(at, snap.size()), snap);
}

/// The Flags field, or 0 if there is none. Only the 8-byte TSFT field can precede it.
std::uint8_t radiotap_flags(Bytes header) noexcept {
  if ((header[4] & 2U) == 0) return 0;
  std::size_t at = 8;
  while (at + 4 <= header.size() && (header[at - 1] & 0x80U) != 0) at += 4;  // more presence words
  if ((header[4] & 1U) != 0) at = (at + 7) / 8 * 8 + 8;
  return at < header.size() ? header[at] : 0;
}

}  // namespace

bool Decoder::is_plain_wifi(Bytes frame) noexcept {
  return frame.size() >= shortest_header && is_data_frame(frame) && snap_at(frame, header_size(frame));
}

Decoded Decoder::radiotap(Span s) {
  constexpr unsigned fcs_at_end = 0x10;
  constexpr unsigned padded = 0x20;
  constexpr unsigned bad_fcs = 0x40;
  const Bytes b = s.data;
  if (b.size() < 8 || b[0] != 0) return Decoded::undecodable;
  const std::size_t length = b[2] + std::size_t{b[3]} * 256;
  if (length < 8 || !drop(s, length)) return Decoded::undecodable;
  const std::uint8_t flags = radiotap_flags(b.first(length));
  if ((flags & bad_fcs) != 0) return Decoded::undecodable;
  if ((flags & fcs_at_end) != 0 && s.wire >= 4) {
    s.wire -= 4;
    s.data = s.data.first(std::min(s.data.size(), s.wire));
  }
  return wifi(s, (flags & padded) != 0);
}

Decoded Decoder::wifi(Span s, bool padded) {
  const Bytes b = s.data;
  if (b.size() < 2) return Decoded::undecodable;
  const bool no_body = (b[0] & 0x40U) != 0;
  if (!is_data_frame(b) || no_body) return Decoded::other;
  std::size_t body = header_size(b);
  if (padded) body = (body + 3) / 4 * 4;
  if (b.size() < body + 8) return Decoded::undecodable;

  // Drivers that decrypt a frame may leave the Protected bit set, and the 8-byte CCMP header in place.
  const bool is_protected = (b[1] & 0x40U) != 0;
  if (is_protected && !snap_at(b, body)) {
    body += 8;
    if (!snap_at(b, body)) return unread({Encapsulation::Kind::wifi_protected});
  }
  const bool fragment = (b[1] & 4U) != 0 || (b[22] & 0x0fU) != 0;
  if (fragment) return unread({Encapsulation::Kind::wifi_other});
  if (!snap_at(b, body)) {
    // The low byte of QoS Control marks an A-MSDU, the high byte a Mesh Control field.
    const std::size_t qos = addresses_end(b);
    const bool wrapped = has_qos(b) && ((b[qos] & 0x80U) != 0 || (b[qos + 1] & 1U) != 0);
    return wrapped ? unread({Encapsulation::Kind::wifi_other}) : Decoded::other;
  }
  drop(s, body + 8);
  return ether_type(u16(b, body + 6), s);
}

}  // namespace kparse::capture
