// SPDX-License-Identifier: MIT
// Segments one by one, for those who ask how the network behaves.
#include <algorithm>

#include "capture/tcp/tcp.h"
#include "capture/tcp/tcp_options.h"

namespace kparse::capture {
namespace {

struct SynOptions {
  std::uint16_t mss = 0;
  std::int8_t window_shift = -1;
};

/// RFC 9293, 3.1; window scale: RFC 7323, 2.2, at most 14.
SynOptions read_options(Bytes b) noexcept {
  SynOptions o;
  if (const Bytes mss = find_option(b, TcpOption::mss); mss.size() == 2) o.mss = load_be<std::uint16_t>(mss.data());
  if (const Bytes shift = find_option(b, TcpOption::window_scale); shift.size() == 1)
    o.window_shift = static_cast<std::int8_t>(std::min<std::uint8_t>(shift[0], 14));
  return o;
}

}  // namespace

/// Are any of these bytes there already, passed on or waiting? What was given up as lost isn't.
bool TcpTable::sent_before(const Direction& me, std::uint64_t from, std::uint64_t to) {
  if (me.based && from < me.next) {
    const std::uint64_t end = std::min(to, me.next);
    std::uint64_t lost = 0;
    if (me.backlog) {
      for (const auto& [a, b] : me.backlog->lost) {
        if (std::max(a, from) < std::min(b, end)) lost += std::min(b, end) - std::max(a, from);
      }
    }
    if (lost < end - from) return true;
  }
  if (!me.holding()) return false;
  auto after = me.backlog->held.lower_bound(to);
  if (after == me.backlog->held.begin()) return false;
  const auto before = std::prev(after);
  return before->first + before->second.wire > from;
}

void TcpTable::tell(Conn& c, int d, const Segment& s, bool duplicate) {
  Direction& me = c.directions_[d];
  const Direction& peer = c.directions_[1 - d];
  const bool syn = s.has(Segment::syn);
  duplicate = duplicate || novelty_ == Novelty::copy;
  SegmentSeen e;
  e.at = now_;
  e.direction = d;
  e.flags = s.flags;
  e.duplicate = duplicate;
  e.filtered = stats_.filtered;
  e.reset_ignored = std::exchange(c.resumed_, false);
  e.length = s.wire_payload;
  e.captured = static_cast<std::uint32_t>(s.payload.size());
  e.stored = s.stored;
  e.missing = std::max(s.missing, e.length - std::min(e.length, e.captured));
  if (syn) {
    const SynOptions o = read_options(s.options);
    e.mss = o.mss;
    e.again = me.own_syn && !duplicate;
    me.own_syn = true;
    me.window_shift = o.window_shift;
  }
  // The scale holds where both SYNs offer one, and never in a SYN itself.
  const bool both = me.own_syn && peer.own_syn;
  const int shift = both && !syn && me.window_shift >= 0 && peer.window_shift >= 0 ? me.window_shift : 0;
  e.window_scaled = syn || both;
  e.window = std::uint32_t{s.window} << shift;
  if (me.known) {
    const std::uint64_t at = me.position(s.seq + (syn ? 1 : 0));
    e.placed = me.based && at >= me.origin;
    if (e.placed) e.offset = at - me.origin;
    const bool plain = (s.flags & (Segment::syn | Segment::fin | Segment::rst)) == 0;
    // A keep-alive takes the number before the next one, with or without a byte (RFC 9293, 3.8.4). One byte that was a
    // segment by itself and isn't acknowledged is sent again.
    const bool acked = me.acked_known && me.acked >= me.next;
    e.keepalive = plain && me.based && e.length <= 1 && at + 1 == me.next && (acked || at != me.told_from);
    if (e.length != 0 && !e.keepalive && !duplicate) me.told_from = at;
    if (!duplicate && !e.keepalive && novelty_ == Novelty::retransmitted) {
      if (e.length != 0) e.again = e.again || sent_before(me, at, at + e.length);
      if (s.has(Segment::fin)) e.again = e.again || me.fin == at + e.length;
    }
  }
  if (s.has(Segment::ack) && peer.based && peer.distance(s.acknowledged) <= far) {
    const std::uint64_t at = peer.position(s.acknowledged);
    e.acknowledges = at >= peer.origin;
    if (e.acknowledges) e.acknowledged = std::min(at, peer.fin) - peer.origin;
  }
  handler_.on_segment(c, e);
  if (!s.comment.empty() && !duplicate) handler_.on_comment(c, {now_, s.comment});
}

/// What tell() comes to for a segment that is in_turn().
void TcpTable::tell_in_turn(Conn& c, int d, const Segment& s) {
  Direction& me = c.directions_[d];
  const Direction& peer = c.directions_[1 - d];
  const std::uint64_t acknowledged = peer.position(s.acknowledged);
  if (!me.known || me.holding() || novelty_ == Novelty::copy || acknowledged < peer.origin || !s.comment.empty())
    return tell(c, d, s, false);
  SegmentSeen e;
  e.at = now_;
  e.direction = d;
  e.flags = s.flags;
  e.filtered = stats_.filtered;
  e.length = e.captured = s.wire_payload;
  e.stored = s.stored;
  e.missing = s.missing;
  e.window_scaled = me.own_syn && peer.own_syn;
  e.window =
      std::uint32_t{s.window} << (e.window_scaled && (me.window_shift | peer.window_shift) >= 0 ? me.window_shift : 0);
  e.placed = e.acknowledges = true;
  e.offset = me.next - me.origin;
  e.acknowledged = std::min(acknowledged, peer.fin) - peer.origin;
  if (e.length != 0) me.told_from = me.next;
  handler_.on_segment(c, e);
}

}  // namespace kparse::capture
