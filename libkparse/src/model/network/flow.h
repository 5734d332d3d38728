// SPDX-License-Identifier: MIT
// What TCP's segments show about a connection. model/network/tcp.h keeps it up to date.
#pragma once

#include <array>
#include <cstdint>
#include <memory>

#include "kparse/transport_events.h"
#include "model/core/intervals.h"

namespace kparse::model {

/// Bytes that the receiver has not acknowledged, although they were retransmitted or later bytes have arrived.
struct Stall {
  static constexpr std::uint32_t least_retransmissions = 3;  ///< Ordinary loss causes fewer.
  /// By then a sender has retransmitted four times, which repairs ordinary loss.
  static constexpr std::int64_t lasting_ns = 5'000'000'000;

  Stamp first, last;          ///< The first and the last retransmission, or the packet that shows the hole.
  std::uint64_t offset = 0;   ///< In the sender's stream.
  std::uint64_t size = 0;     ///< Of the retransmitted segment, or of the hole.
  std::int64_t since_ns = 0;  ///< When it began, as far as the capture shows.
  std::int64_t quiet_ns = 0;  ///< For how long the receiver had been silent by then.
  std::uint32_t retransmissions = 0;
  std::uint32_t largest_delivered = 0;  ///< Before the stall. 0 if all segments were small.
  std::uint32_t reduced_size = 0;       ///< The sender gave up on `size`, and tried segments of this size.
  std::uint32_t reduced_retransmissions = 0;
  bool hole = false;            ///< The segments are not in the capture: it was made behind the place of the loss.
  bool receiver_alive = false;  ///< It has sent packets meanwhile.
  bool recovered = false;       ///< The segments of reduced size were acknowledged.
};

/// What most flows never have.
/// - A retransmission is a segment with bytes that the capture already has, other than a keep-alive or a packet that
///   was captured twice.
/// - A segment is lost if it is retransmitted to a live receiver after 150 ms without progress or after two duplicate
///   ACKs, or if it arrives at least 1 ms after later bytes.
/// - A retransmission is spurious if it comes sooner and its bytes were already acknowledged, or if it is a single
///   quick repeat of the last segment, which a delayed ACK can cause.
struct Troubles {
  std::uint64_t retransmissions = 0, spurious = 0;
  Stamp first_retransmission;
  std::uint64_t zero_windows = 0;                               ///< Those that the sender of this flow has advertised.
  std::int64_t zero_window_ns = 0, longest_zero_window_ns = 0;  ///< Of those that have ended.
  std::int64_t window_closed_ns = 0;
  std::uint64_t truncated = 0;  ///< Packets that the snapshot length has cut.
  std::uint32_t truncated_to = 0;
  Stamp first_truncated;

  std::uint64_t hole_begin = 0, hole_end = 0;  ///< The newest bytes that were skipped.
  std::int64_t hole_ns = 0;
  Stamp unconfirmed_loss;  ///< A retransmission after which the receiver has sent nothing yet.
  std::int64_t unconfirmed_delay_ns = -1;
  // The newest series of retransmissions between which nothing new was sent or acknowledged.
  Stamp series_first;
  std::uint64_t series = 0, series_segments = 0;
  std::int64_t series_last_ns = 0;

  Intervals recovering;   ///< From a loss to its retransmission.
  Intervals paused;       ///< Within a message, although all earlier bytes were acknowledged.
  Intervals window_full;  ///< Those that have ended. See Flow::window_full.
  std::int64_t window_full_ns = 0;
};

/// One direction of a connection.
struct Flow {
  /// Smaller segments fit the MTU of any tunnel in practical use.
  static constexpr std::uint32_t large = 1'000;
  static constexpr std::uint32_t small = 500;           ///< No maximum segment size is lower.
  static constexpr std::uint32_t full_segment = 1'400;  ///< A full segment on Ethernet has at least this size.

  std::uint64_t next = 0, acknowledged = 0;      ///< Offsets in the stream.
  std::uint64_t message_end = 0;                 ///< The offset after the newest Kafka message.
  std::uint64_t small_end = 0;                   ///< The offset after the newest small segment.
  std::uint64_t probe_begin = 0, probe_end = 0;  ///< The oldest unacknowledged segment above largest_delivered.
  std::uint64_t timed_end = 0;                   ///< Of the segment whose round trip is being timed, or 0.
  std::int64_t timed_ns = 0;                     ///< When it, or the SYN, was sent.
  std::int64_t round_trip_ns = 0;  ///< The newest one, from the capture point to the receiver. 0 if it is not known.
  std::int64_t least_round_trip_ns = INT64_MAX;
  std::int64_t distance_ns = 0;       ///< The round trip, if no delayed or missing acknowledgement explains it.
  std::int64_t full_segment_ns = 0;   ///< When the newest one was captured.
  std::uint64_t segments = 0;         ///< With data. Duplicates and keep-alives do not count.
  Stamp sent;                         ///< The packet with the newest bytes.
  std::int64_t last_ns = 0;           ///< Of its newest packet.
  std::int64_t acknowledged_ns = 0;   ///< When the receiver last acknowledged something new.
  std::int64_t timer_ns = 0;          ///< When the sender last restarted its retransmission timer.
  std::int64_t window_opened_ns = 0;  ///< Since when a full segment fits `window` again.
  std::uint32_t window = UINT32_MAX;  ///< As its sender advertises it.
  /// The bytes in flight and the receiver's window, just before the newest acknowledgement.
  std::uint32_t flight_before = 0, window_before = 0;
  std::uint32_t largest_flight = 0;
  std::uint32_t largest_sent = 0, largest_delivered = 0;  ///< Only large segments count.
  std::uint16_t mss = 0;                                  ///< As its sender advertises it. 0 if it is not known.
  bool seen = false;                                      ///< The capture has a packet of it.
  bool placed = false;  ///< Its segments have offsets. Without a SYN, the first ones have none.
  bool syn = false, progress = false, retransmitted = false;
  bool connecting = false;     ///< Its SYN has had no reply.
  bool without_nagle = false;  ///< A small segment has followed another one that was not yet acknowledged.
  bool window_closed = false;
  bool window_full = false;                   ///< `window` is closed, or too small for a large segment.
  bool probed = false;                        ///< Something was retransmitted since `sent`.
  std::uint8_t attempts = 0;                  ///< SYNs without ACK, counted up to 3, with duplicates.
  std::uint8_t acknowledgements = 0;          ///< Distinct ones from the receiver, counted up to 2.
  std::uint8_t duplicate_acks = 0;            ///< Counted up to 2.
  std::uint8_t unplaced_retransmissions = 0;  ///< Of a large segment, in a row, before segments had offsets.
  std::unique_ptr<Stall> stall;
  std::unique_ptr<Troubles> troubles;
  Stamp first_unplaced;

  /// For how long the receiver's acknowledgements have stayed before bytes that the capture lacks too, or 0.
  [[nodiscard]] std::int64_t stuck_ns(std::int64_t now_ns) const noexcept {
    return stall && stall->hole && stall->receiver_alive ? std::max<std::int64_t>(0, now_ns - stall->since_ns) : 0;
  }
};

/// Data to which the peer has not reacted. After a long idle time, that shows that a middlebox has dropped the
/// connection.
struct Wake {
  Stamp at;
  std::int64_t idle_ns = 0;   ///< The time without data before it.
  std::int64_t quiet_ns = 0;  ///< The time without any segment before it.
  std::uint32_t retransmissions = 0;
  std::int8_t direction = -1;  ///< -1 if there is no such data.
  bool reset = false;          ///< The peer has replied with a RST.
};

/// How a connection began, before any Kafka message. A flight is what one side sends before the other sends again.
struct Opening {
  std::array<std::uint64_t, 2> end{};      ///< By direction: how far the stream has come.
  std::array<std::uint64_t, 4> flights{};  ///< The sizes of the first ones.
  std::size_t flight_count = 0;
  int sender = -1;
  std::uint32_t last_of_third = 0;  ///< The size of the last segment of the third flight.
  std::int64_t third_ns = 0, fourth_ns = 0;
};

}  // namespace kparse::model
