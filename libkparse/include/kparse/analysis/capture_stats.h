// SPDX-License-Identifier: MIT
// What TCP reassembly and the comparison of clocks found.
#pragma once

#include <compare>
#include <cstdint>

#include "kparse/transport_events.h"

namespace kparse::capture {

struct TcpStats {
  std::uint64_t packets = 0;
  std::uint64_t duplicate_packets = 0;    ///< the same packet once more (seen on two interfaces or ports)
  std::uint64_t late_copies = 0;          ///< of these: captured over 100 ms after the first copy
  std::uint64_t retransmitted_bytes = 0;  ///< came again, other than in duplicate packets
  std::uint64_t keepalives = 0;
  std::uint64_t conflicting_bytes = 0;  ///< of retransmissions that differ from the first copy, where that is known
  std::uint64_t late_bytes = 0;         ///< came after they had been given up as lost
  std::uint64_t lost_bytes = 0;
  std::uint64_t cut_bytes = 0;
  std::uint64_t stray_packets = 0;   ///< fit no connection's sequence numbers; ignored
  std::uint64_t evicted = 0;         ///< connections closed because the table was full
  std::uint64_t silent_evicted = 0;  ///< because too many had carried no data
  /// Connections that began without a client's SYN after the table of closed connections was full. They may be late
  /// packets of a closed one.
  std::uint64_t maybe_old = 0;
  std::uint64_t held_limit = 0;            ///< times that a hole was given up because too much was held in all
  std::uint64_t held_direction_limit = 0;  ///< likewise in one direction
  std::uint64_t order_limit = 0;           ///< likewise because too many events of other connections waited for it
  std::uint64_t ignored_resets = 0;        ///< RSTs after which the connection went on
  std::uint64_t conversations = 0;
  FilteredPackets filtered = {};
  /// Segments that were acknowledged well before their own time, as when each direction has its own clock.
  std::uint64_t early_acks = 0;
  std::uint64_t early_ack_ns = 0;  ///< `early_acks` times the least difference of the clocks.
};

/// One interface of one file. A pcap file has interface 0 only.
struct CapturePoint {
  std::uint32_t file = 0;
  std::uint32_t interface = 0;
  auto operator<=>(const CapturePoint&) const = default;
};

/// A capture point that has packets in common with another.
struct ClockOffset {
  CapturePoint point;
  CapturePoint series;         ///< the same for all files of a rotated capture: that of the one given first
  CapturePoint reference;      ///< the series whose clock counts; `series` itself for that one
  std::int64_t offset_ns = 0;  ///< how far this clock is ahead of the reference. 0 below 1 ms or the network's delay
};

}  // namespace kparse::capture
