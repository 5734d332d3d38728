// SPDX-License-Identifier: MIT
// Follows which TCP segments of a connection the peer acknowledges, and finds the place where a direction got stuck.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>

#include "kparse/transport_events.h"

namespace kparse::model {

/// Bytes that the receiver has not acknowledged, although they were retransmitted or later bytes have arrived.
struct Stall {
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

class Delivery {
 public:
  /// Smaller segments fit the MTU of any tunnel in practical use.
  static constexpr std::uint32_t large = 1'000;
  static constexpr std::uint32_t least_retransmissions = 3;

  /// One direction.
  struct Flow {
    std::uint64_t next = 0, acknowledged = 0;      ///< Offsets in the stream.
    std::uint64_t probe_begin = 0, probe_end = 0;  ///< The oldest unacknowledged segment above largest_delivered.
    std::int64_t last_ns = 0;                      ///< Of its newest packet.
    std::int64_t progress_ns = 0;                  ///< When the receiver last acknowledged something new.
    std::uint32_t largest_sent = 0, largest_delivered = 0;  ///< Only large segments count.
    bool seen = false;                                      ///< The capture has a packet of it.
    bool placed = false;  ///< Its segments have offsets. Without a SYN, the first ones have none.
    bool syn = false, progress = false, retransmitted = false;
    std::uint8_t acknowledgements = 0;          ///< Distinct ones from the receiver, counted up to 2.
    std::uint8_t unplaced_retransmissions = 0;  ///< Of a large segment, in a row, before segments had offsets.
    Stamp first_unplaced;
    std::unique_ptr<Stall> stall;
  };

  [[nodiscard]] const Flow& flow(int direction) const noexcept { return flows_[direction != 0 ? 1 : 0]; }

  void add(const SegmentSeen& s) {
    if (s.duplicate) return;
    Flow &mine = flows_[s.direction != 0 ? 1 : 0], &theirs = flows_[s.direction != 0 ? 0 : 1];
    if (theirs.stall) [[unlikely]]
      hear_receiver(theirs, s);
    if (s.acknowledges && (s.acknowledged > theirs.acknowledged || theirs.acknowledgements == 0))
      acknowledge(theirs, s);
    if (!mine.placed || s.again || s.offset != mine.next) [[unlikely]]
      irregular(mine, theirs, s);
    mine.last_ns = s.at.time_ns;
    if (!s.placed || s.length == 0) return;
    mine.next = std::max(mine.next, s.offset + s.length);
    if (s.length < large || s.length <= mine.largest_delivered) return;
    mine.largest_sent = std::max(mine.largest_sent, s.length);
    if (mine.probe_end != 0 || s.offset < mine.acknowledged) return;
    mine.probe_begin = s.offset;
    mine.probe_end = s.offset + s.length;
  }

 private:
  static void acknowledge(Flow& flow, const SegmentSeen& s) noexcept {
    if (flow.acknowledgements < 2) ++flow.acknowledgements;
    flow.acknowledged = s.acknowledged;
    flow.progress = flow.syn || s.acknowledged > 0;
    flow.progress_ns = s.at.time_ns;
    if (flow.probe_end == 0 || s.acknowledged <= flow.probe_begin) return;
    // With segmentation offload, a captured segment is several on the wire and may be acknowledged in part.
    const std::uint64_t delivered = std::min<std::uint64_t>(flow.largest_sent, s.acknowledged - flow.probe_begin);
    flow.largest_delivered = std::max(flow.largest_delivered, static_cast<std::uint32_t>(delivered));
    if (s.acknowledged >= flow.probe_end) flow.probe_end = 0;
  }

  [[gnu::noinline]] static void hear_receiver(Flow& flow, const SegmentSeen& s) noexcept {
    constexpr std::int64_t reply_ns = 500'000'000;
    Stall& stall = *flow.stall;
    if (stall.recovered) return;
    if (s.has(SegmentSeen::rst)) {
      // A reset in reply to the retransmission shows that it has arrived.
      if (!stall.hole && s.at.time_ns - stall.last.time_ns < reply_ns) flow.stall.reset();
    } else if (s.acknowledges && s.acknowledged > stall.offset) {
      stall.recovered = stall.reduced_size > 0 && stall.reduced_retransmissions < least_retransmissions;
      if (!stall.recovered) flow.stall.reset();
    } else if (s.window == 0 || stall.size == 0) {
      flow.stall.reset();  // The receiver has no room, or has replied to the SYN.
    } else if (s.acknowledges && s.acknowledged == stall.offset) {
      stall.receiver_alive = true;
    }
  }

  [[gnu::noinline]] static void irregular(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
    if (!mine.seen) {
      mine.seen = true;
      mine.syn = s.has(SegmentSeen::syn);
    }
    mine.retransmitted = mine.retransmitted || s.again;
    if (!mine.placed) place(mine, theirs, s);
    if (s.keepalive || (mine.stall && mine.stall->recovered)) return;
    if (s.has(SegmentSeen::syn)) {
      if (s.again && mine.acknowledgements == 0) retransmit(mine, theirs, s);
      return;
    }
    if (!s.placed) return;
    const auto covers = [&s](std::uint64_t offset) { return s.offset <= offset && offset < s.offset + s.length; };
    if (mine.stall && mine.stall->hole && covers(mine.stall->offset)) mine.stall.reset();
    if (s.again && theirs.seen && covers(mine.acknowledged)) {
      retransmit(mine, theirs, s);
    } else if (!mine.stall && s.offset >= mine.next + large && mine.acknowledged <= mine.next) {
      Stall& stall = begin_stall(mine, theirs, s);
      stall.hole = true;
      stall.offset = mine.next;
      stall.size = s.offset - mine.next;
      // A sender that gives up has tried since some time after its previous packet.
      if (s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst)) stall.since_ns = mine.last_ns;
    }
  }

  static void place(Flow& mine, const Flow& theirs, const SegmentSeen& s) noexcept {
    if (!s.placed) {
      if (s.length >= large) mine.largest_sent = std::max(mine.largest_sent, s.length);
      if (!s.again || s.length < large) {
        mine.unplaced_retransmissions = 0;
      } else if (mine.unplaced_retransmissions++ == 0) {
        mine.first_unplaced = s.at;
      }
      return;
    }
    mine.placed = true;
    mine.next = s.offset;
    if (!theirs.seen || s.offset == 0) return;
    // The acknowledgement that fixed the start of the stream was itself reported without an offset.
    if (mine.acknowledgements == 0) {
      mine.acknowledged = s.offset;
      mine.progress = true;
      mine.progress_ns = theirs.last_ns;
    }
    if (mine.acknowledged >= mine.largest_sent) mine.largest_delivered = mine.largest_sent;
  }

  static Stall& begin_stall(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
    mine.stall = std::make_unique<Stall>();
    Stall& stall = *mine.stall;
    stall.first = stall.last = s.at;
    stall.offset = mine.acknowledged;
    stall.size = s.length;
    stall.since_ns = s.at.time_ns;
    stall.quiet_ns = theirs.seen ? s.at.time_ns - theirs.last_ns : 0;
    stall.largest_delivered = mine.largest_delivered;
    return stall;
  }

  static void retransmit(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
    const bool smaller = mine.stall && s.length < mine.stall->size;
    // A sender reduces its segments at once after an ICMP message, and only after several timeouts without one.
    if (!mine.stall || mine.stall->hole || (smaller && mine.stall->retransmissions < least_retransmissions)) {
      Stall& stall = begin_stall(mine, theirs, s);
      stall.retransmissions = 1;
      // They were of this segment if the receiver has been silent since.
      const std::uint8_t earlier = std::exchange(mine.unplaced_retransmissions, 0);
      if (earlier == 0 || theirs.last_ns > mine.first_unplaced.time_ns) return;
      stall.retransmissions += earlier;
      stall.first = mine.first_unplaced;
      stall.quiet_ns = stall.first.time_ns - theirs.last_ns;
      return;
    }
    Stall& stall = *mine.stall;
    stall.last = s.at;
    if (!smaller) {
      ++stall.retransmissions;
      return;
    }
    stall.reduced_retransmissions = s.length == stall.reduced_size ? stall.reduced_retransmissions + 1 : 1;
    stall.reduced_size = s.length;
  }

  std::array<Flow, 2> flows_;
};

}  // namespace kparse::model
