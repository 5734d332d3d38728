// SPDX-License-Identifier: MIT
// Recognises a capture filter that has removed packets without data, from the packets that TCP must have sent.
#pragma once

#include <array>
#include <cstdint>

#include "capture/tcp/conn.h"
#include "kparse/transport_events.h"

namespace kparse::capture {

class FilterSigns {
 public:
  /// False once further packets are unlikely to change the result.
  [[nodiscard]] bool wants_packets() const noexcept { return wants_packets_; }
  /// Call it before the segment changes `sender` and `receiver`.
  [[nodiscard]] FilteredPackets add(const Direction& sender, const Direction& receiver, const Segment& segment,
                                    std::int64_t now_ns) noexcept;

 private:
  void look_for_real_stack(const Segment& segment) noexcept;

  bool wants_packets_ = true;
  bool real_stack_ = false;                 ///< Generated captures leave such packets out although nothing is missing.
  std::array<std::uint16_t, 8> windows_{};  ///< The first distinct ones.
  std::size_t window_count_ = 0;
  std::uint64_t packets_ = 0;
  std::int64_t start_ns_ = 0;
  std::uint64_t acks_ = 0, missing_acks_ = 0, syns_ = 0, missing_syns_ = 0, fins_ = 0, missing_fins_ = 0;
};

}  // namespace kparse::capture
