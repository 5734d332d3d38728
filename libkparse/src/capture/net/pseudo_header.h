// SPDX-License-Identifier: MIT
// Link types that only put a header of the capturing system in front of a packet of another link type. The decoder and
// the packet filter both remove it, so they agree on where the packet starts.
#pragma once

#include <cstdint>

#include "kparse/analysis/packet.h"

namespace kparse::capture {

enum class Unwrapped : std::uint8_t {
  packet,     ///< the packet is ready to be decoded
  no_packet,  ///< the header is valid, but what follows cannot hold TCP
  malformed,  ///< the header is truncated or contradicts itself
};

/// Removes BSD loopback, NFLOG, PKTAP, PPI, IPoIB and PPP direction headers, and sets `data`, `wire_length` and
/// `link_type` to those of the packet behind them. A bare IP packet that claims to be Ethernet gets its true link type.
/// Other packets are left as they are.
[[nodiscard]] Unwrapped remove_pseudo_headers(Packet& packet) noexcept;

}  // namespace kparse::capture
