// SPDX-License-Identifier: MIT
// Packets that are analysed while they are being captured.
#pragma once

#include <cstdint>

#include "kparse/analysis/packet.h"

namespace kparse::analysis {

/// Packets that a live capture had to discard.
struct Drops {
  std::uint64_t by_kernel = 0;    ///< The capture buffer was full.
  std::uint64_t by_analysis = 0;  ///< The analysis or its output was too slow.
};

/// See PipelineOptions::live. The functions may throw std::bad_alloc, and nothing else.
class LiveSource {
 public:
  enum class Next : std::uint8_t {
    packet,  ///< Its data is valid until the next call.
    idle,    ///< Only `stamp.time_ns` is set: every packet up to that time has been given.
    end,
  };

  virtual ~LiveSource() = default;
  /// Returns `idle` before it starts to wait, and about every 50 ms while it waits. The source decides when to end:
  /// PipelineOptions::stop does not apply. Packets follow the rules of Pipeline::feed().
  virtual Next next(capture::Packet& packet) = 0;
  /// Totals since the capture began.
  [[nodiscard]] virtual Drops drops() const { return {}; }
};

}  // namespace kparse::analysis
