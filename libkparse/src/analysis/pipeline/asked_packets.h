// SPDX-License-Identifier: MIT
// Finds the messages that have bytes in given packets.
#pragma once

#include <cstdint>
#include <functional>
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
  std::int64_t time_ns = 0;
  std::string content = {};  ///< In words, and without any data of its payload.
  bool has_payload = false;
  bool ends_connection = false;
};

/// Reads the captures up to the last packet. The result is sorted, and lacks the packets that they do not have.
[[nodiscard]] std::vector<AskedPacket> look_up(const std::vector<PacketRange>& ranges,
                                               const std::vector<std::string>& captures,
                                               const DecompressLimits& archive_limits);
/// Whether the message spans any of the packets. `each` gets all of these, if it is given.
[[nodiscard]] bool touches(const std::vector<AskedPacket>& packets, const ConversationInfo& connection,
                           const Frame& frame, const std::function<void(const AskedPacket&)>& each = {});

}  // namespace kparse::analysis
