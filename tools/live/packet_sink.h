// SPDX-License-Identifier: MIT
// Where a thread that captures or forwards traffic puts what it sees.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

#include "kparse/analysis/packet.h"

namespace kparse::cli {

/// One thread at a time may call it. No function waits for a terminal, a disk or the analysis: what finds no room is
/// dropped and counted. All may throw std::bad_alloc.
class PacketSink {
 public:
  virtual ~PacketSink() = default;
  /// Copies the packet. A `comment` is stored with it in the recording.
  virtual void add(const capture::Packet& packet, std::string_view comment) = 0;
  /// A message for the user, which is printed in order with the packets.
  virtual void note(std::string_view message) = 0;
};

/// Nanoseconds since 1970.
[[nodiscard]] inline std::int64_t wall_clock_ns() noexcept {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

}  // namespace kparse::cli
