// SPDX-License-Identifier: MIT
// Finds the segments that were acknowledged before they were captured, as when each direction has its own clock.
//
// An acknowledgement leads its segment by the difference of the clocks, less the time that the receiver took. So each
// lead is a lower bound, and the longest ones are nearest to the difference. None of this depends on reassembly, which
// stops waiting for a segment long before a large difference has passed.
#include <algorithm>
#include <functional>

#include "capture/elapsed.h"
#include "capture/tcp/tcp.h"

namespace kparse::capture {

void TcpTable::note_early_ack(Conn& c, int d, std::uint64_t position) const {
  const std::uint64_t sent = c.directions_[d].own_high;
  if (position > sent && c.early_acks_[d].position <= sent) c.early_acks_[d] = {position, now_.time_ns};
}

void TcpTable::check_segment_time(Conn& c, int d, const Segment& s) {
  const Direction& me = c.directions_[d];
  const bool syn = s.has(Segment::syn);
  const bool new_fin = s.has(Segment::fin) && me.fin == Direction::none;
  // A single byte may be a keep-alive.
  if (!me.acked_known || s.has(Segment::rst) || (!syn && !new_fin && s.wire_payload <= 1)) return;
  const std::uint64_t end = me.position(s.seq) + (syn ? 1 : s.wire_payload) + (new_fin ? 1 : 0);
  const bool is_new =
      syn ? me.packets == 0 && end == (me.based ? me.origin : me.next) : !c.closed_ && end > me.own_high;
  if (!is_new) return;
  Conn::EarlyAck& ack = c.early_acks_[d];
  if (end > me.acked || end + far < ack.position) {
    c.was_early_[d] = false;
    return;
  }
  // Only the oldest acknowledgement is kept. The others came with the peer's last packet at the latest.
  if (end > ack.position) ack = {me.acked, c.directions_[1 - d].last_packet_ns()};
  // Nobody repeats a SYN after sending data.
  if (syn && me.acked > end) c.was_early_[d] = true;
  count_lead(c.was_early_[d], ack.time_ns, now_.time_ns);
  c.troubled_ = true;  // The fast path would hide the next segments.
}

void TcpTable::check_ack_time(Conn& c, int d, const Segment& s) {
  const Direction& peer = c.directions_[1 - d];
  if (!s.has(Segment::ack) || peer.packets == 0 || !peer.acked_known) return;
  const Direction::Print& last = peer.last_print();
  const bool is_first_ack =
      last.length > 1 && s.acknowledged == last.seq + last.length && peer.position(s.acknowledged) > peer.acked;
  if (is_first_ack) count_lead(c.was_ack_early_[d], now_.time_ns, last.time_ns);
}

void TcpTable::count_lead(bool& was_early, std::int64_t ack_ns, std::int64_t segment_ns) {
  constexpr std::int64_t least_lead_ns = 500'000;  // The processors of one host swap packets by less.
  const std::int64_t lead_ns = segment_ns > ack_ns ? elapsed_ns(ack_ns, segment_ns) : 0;
  const bool is_early = lead_ns >= least_lead_ns;
  // One alone may be a needless retransmission of a packet that the capture dropped.
  if (!std::exchange(was_early, is_early) || !is_early) return;
  ++stats_.early_acks;
  longest_leads_ns_.back() = std::max(longest_leads_ns_.back(), static_cast<std::uint64_t>(lead_ns));
  std::ranges::sort(longest_leads_ns_, std::greater());
  // Every segment counts with the same lead, so that the total survives the merging of summaries.
  constexpr std::uint64_t largest_total = std::uint64_t{1} << 62;
  stats_.early_ack_ns = stats_.early_acks * std::min(longest_leads_ns_.back(), largest_total / stats_.early_acks);
}

}  // namespace kparse::capture
