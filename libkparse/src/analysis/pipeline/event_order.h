// SPDX-License-Identifier: MIT
// Where in the capture each event of one connection belongs.
#pragma once

#include <cstddef>
#include <cstdint>

#include "analysis/pipeline/connection_event.h"
#include "capture/tcp/waits.h"

namespace kparse::analysis {

/// Messages that wait for another connection's earlier ones may take this much memory. Past it, waits are ended.
inline constexpr std::size_t most_queued_bytes = 8U << 20;
/// Ending waits turns held segments into further messages. Past this size they are emitted without regard to order.
/// That happens briefly when a busy capture begins with 4,000 open connections.
inline constexpr std::size_t most_queued_bytes_ever = 96U << 20;

/// An event belongs at the packet that completed it, but never before what it depends on: the earlier events of its
/// side, or the request of a response.
class EventOrder {
 public:
  /// The event's position in the Dispatcher's queue. Call in the order in which the connection emits its events.
  [[nodiscard]] std::uint64_t place(const ConnectionEvent&, const capture::Waits&);
  /// While true, a stream is being ended. Truncated frames and unanswered requests then follow the FIN or RST.
  void set_ending(bool ending) noexcept { ending_ = ending; }

 private:
  struct Placer;

  std::uint64_t side_[2] = {0, 0};   // of each side's last event
  std::uint64_t moved_request_ = 0;  // of the last request that was put behind its own packet
  /// Of each side's last gap. A search that it ends may still find whole frames in front of it.
  struct {
    std::uint64_t offset = 0, position_before = 0;
  } gap_[2];
  std::uint64_t last_ = 0;  // the highest of all, TCP segments included
  bool ending_ = false;
};

}  // namespace kparse::analysis
