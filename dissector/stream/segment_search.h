// SPDX-License-Identifier: GPL-2.0-or-later
// Finds the TCP segment in a packet that Wireshark has already dissected. A postdissector gets the addresses and ports
// but not the position of the payload. This code calls nothing of Wireshark's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "kparse/bytes.h"

namespace kparse::dissector {

struct SegmentEnds {
  Bytes source, destination;  ///< IP addresses of 4 or 16 bytes.
  std::uint16_t source_port = 0, destination_port = 0;
};

struct FoundSegment {
  static constexpr std::uint8_t syn = 0x02, reset = 0x04;

  std::size_t payload_at = 0;    ///< Never beyond the captured bytes.
  std::size_t payload_size = 0;  ///< On the wire, so it may exceed the captured bytes.
  std::uint32_t seq = 0, ack = 0;
  std::uint8_t flags = 0;
};

/// Searches `captured` for the IP header and the TCP header of `ends`, under any link layer or tunnel. `wire_size` is
/// the packet's size before a snapshot length cut it.
[[nodiscard]] std::optional<FoundSegment> find_segment(Bytes captured, std::size_t wire_size,
                                                       const SegmentEnds& ends) noexcept;

/// The same for bytes that start with the TCP header, as reassembled IP fragments do.
[[nodiscard]] std::optional<FoundSegment> read_segment(Bytes captured, std::size_t wire_size,
                                                       const SegmentEnds& ends) noexcept;

}  // namespace kparse::dissector
