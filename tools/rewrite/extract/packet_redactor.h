// SPDX-License-Identifier: MIT
// Rebuilds a captured packet from the header fields that may stay, around another payload.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "capture/net/segment.h"
#include "kparse/analysis/packet.h"
#include "rewrite/extract/names.h"

namespace kparse::cli {

/// The packet's own link type if plain IP and TCP follow a common link header. For a tunnel or anything else it is raw
/// IP: only the innermost packet is copied, and padded to the captured length.
[[nodiscard]] std::uint16_t link_type_of_copy(const capture::Packet& packet, const capture::Segment& segment);

/// Replaces `to` with the copy. `segment` is what Decoder has found in `packet`, and `payload` is as long as its own.
/// Checksums are recomputed, and padding is zeros. `names` is null if addresses stay.
void redact_packet(const capture::Packet& packet, const capture::Segment& segment, Bytes payload, Pseudonyms* names,
                   std::vector<std::uint8_t>& to);

/// The lines of a packet's comment that `kparse proxy` wrote.
[[nodiscard]] std::string redact_comment(std::string_view comment, Pseudonyms* names);

}  // namespace kparse::cli
