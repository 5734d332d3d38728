// SPDX-License-Identifier: MIT
// Finds the messages that have bytes in given packets.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/listing.h"
#include "kparse/events.h"

namespace kparse::analysis {

/// The endpoints are "" if it is not a TCP packet of its own, such as an IP fragment.
struct AskedPacket {
  std::uint32_t file = 0;
  std::uint64_t number = 0;
  std::string source, destination;
};

/// Reads the captures up to the last packet. The result is sorted, and lacks the packets that they do not have.
[[nodiscard]] std::vector<AskedPacket> look_up(const std::vector<PacketRange>& ranges,
                                               const std::vector<std::string>& captures,
                                               const DecompressLimits& archive_limits);
[[nodiscard]] bool touches(const std::vector<AskedPacket>& packets, const ConversationInfo& connection,
                           const Frame& frame);

}  // namespace kparse::analysis
