// SPDX-License-Identifier: MIT
#include "capture/tcp/filter_signs.h"

#include <algorithm>

#include "capture/tcp/tcp_options.h"

namespace kparse::capture {
namespace {

/// Common systems delay an acknowledgement by 200 ms at most.
constexpr std::int64_t longest_ack_delay_ns = 250'000'000;
/// A receiver acknowledges every second segment, and offload joins no more than this into one.
constexpr std::uint64_t most_unacknowledged = std::uint64_t{2} * 65'536;
constexpr std::uint64_t least_missing_acks = 2;   ///< The capture may have dropped one,
constexpr std::uint64_t least_missing_flags = 3;  ///< or both FINs of one connection.
/// A filter on the length keeps the few acknowledgements that have SACK blocks.
constexpr std::uint64_t missing_for_each_kept = 4;
/// After this time, a connection's first packet cannot acknowledge data from before the capture.
constexpr std::int64_t settled_ns = 1'000'000'000;
constexpr std::uint64_t packets_to_find_a_stack = 1'000;

/// Whether the segment acknowledges data for which its sender must have sent an acknowledgement of its own.
bool follows_missing_ack(const Direction& receiver, const Segment& segment, std::int64_t now_ns) noexcept {
  if (receiver.packets == 0 || !receiver.acked_known) return false;
  const Direction::Print& newest = receiver.last_print();
  const std::uint64_t acknowledged = receiver.position(segment.acknowledged);
  return acknowledged == receiver.own_high && newest.length != 0 && acknowledged > receiver.acked &&
         (now_ns - newest.time_ns > longest_ack_delay_ns || acknowledged - receiver.acked > most_unacknowledged);
}

/// A FIN takes one sequence number.
bool follows_missing_fin(const Direction& receiver, const Segment& segment) noexcept {
  return (receiver.based || receiver.holding()) && receiver.acked <= receiver.own_high &&
         segment.acknowledged == static_cast<std::uint32_t>(receiver.own_high + 1);
}

}  // namespace

// Windows sends no timestamps, but its receive window keeps changing.
void FilterSigns::look_for_real_stack(const Segment& segment) noexcept {
  if (std::ranges::find(windows_, segment.window) == windows_.end()) windows_[window_count_++] = segment.window;
  real_stack_ = window_count_ == windows_.size() || timestamp_of(segment).has_value();
}

FilteredPackets FilterSigns::add(const Direction& sender, const Direction& receiver, const Segment& segment,
                                 std::int64_t now_ns) noexcept {
  if (packets_++ == 0) start_ns_ = now_ns;
  if (!real_stack_) look_for_real_stack(segment);
  const bool empty = segment.wire_payload == 0;
  if (segment.has(Segment::syn)) {
    ++syns_;
  } else if (segment.has(Segment::fin)) {
    fins_ += empty ? 1 : 0;
  } else if (segment.has(Segment::rst)) {
    // Only the refusal of a SYN has an acknowledgement and the sequence number 0 (RFC 9293, 3.10.7.1).
    if (segment.has(Segment::ack) && segment.seq == 0) ++missing_syns_;
  } else if (segment.has(Segment::ack)) {
    acks_ += empty ? 1 : 0;
    // A connection that was idle or not yet open will soon acknowledge at once, or pause again.
    const bool begins_late = sender.packets == 0 && receiver.packets != 0 && receiver.packets <= Direction::recent &&
                             receiver.prints[0].time_ns - start_ns_ >= settled_ns;
    if (!empty && (begins_late || follows_missing_ack(receiver, segment, now_ns))) ++missing_acks_;
    // The last packet of a handshake is followed by the first request. A keep-alive has an earlier number.
    const bool opens = !empty && sender.packets == 1 && receiver.packets == 0 && !sender.holding() &&
                       segment.seq == static_cast<std::uint32_t>(sender.own_high) &&
                       sender.prints[0].time_ns - start_ns_ >= settled_ns;
    if (opens) ++missing_syns_;
    if (follows_missing_fin(receiver, segment)) ++missing_fins_;
  }
  if (!real_stack_) {
    wants_packets_ = packets_ < packets_to_find_a_stack;
    return {};
  }
  const bool acks = missing_acks_ >= least_missing_acks && missing_acks_ > missing_for_each_kept * acks_;
  constexpr std::uint64_t enough_acks = 100;
  wants_packets_ = acks || acks_ < enough_acks || syns_ == 0 || fins_ == 0;
  // Most filters remove both kinds, so their signs add up if the capture has neither.
  const bool both = syns_ + fins_ == 0 && (acks || missing_syns_ + missing_fins_ >= least_missing_flags);
  return {.acks = acks,
          .syns = both || (syns_ == 0 && missing_syns_ >= least_missing_flags),
          .fins = both || (fins_ == 0 && missing_fins_ >= least_missing_flags)};
}

}  // namespace kparse::capture
