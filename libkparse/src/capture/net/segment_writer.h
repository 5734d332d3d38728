// SPDX-License-Identifier: MIT
// A TCP segment as a packet: the counterpart of Decoder.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <vector>

#include "capture/file/pcapng_writer.h"
#include "capture/net/segment.h"

namespace kparse::capture {

inline constexpr std::uint16_t raw_ip = 101;  ///< LINKTYPE_RAW: the interface that write_segment's packets belong to

/// Largest payload of one packet that write_segment writes without losing any of it.
inline constexpr std::size_t max_payload = 65535 - 40 - 40;

/// RFC 1071, over `words` (a sum of 16-bit words) and `parts`. Only the last part may have an odd size.
[[nodiscard]] std::uint16_t internet_checksum(std::uint64_t words, std::initializer_list<Bytes> parts) noexcept;

/// Writes a raw IP packet to interface 0, with right checksums (RFC 791, 8200, 9293). Both ends are of one IP version.
/// `wire_payload` above the payload's size: the packet is cut there, as by a snapshot length; its checksum is then that
/// of a payload which goes on with zeros. `options` are padded to whole words by the caller.
void write_segment(PcapngWriter&, std::int64_t time_ns, const Segment&);
/// Replaces `packet` with the same raw IP packet.
void build_packet(const Segment&, std::vector<std::uint8_t>& packet);

}  // namespace kparse::capture
