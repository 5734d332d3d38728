// SPDX-License-Identifier: MIT
// Tells a copy from a retransmission on a connection that is captured at several points. The points may be far apart
// and cut the stream into different segments, so comparing packets is not enough: bytes are a copy if they are new at
// their own point, and a retransmission if that point has seen them before.
#include <algorithm>

#include "capture/elapsed.h"
#include "capture/tcp/tcp.h"
#include "capture/tcp/tcp_options.h"

namespace kparse::capture {
namespace {

constexpr std::size_t most_points = 8;

}  // namespace

bool TcpTable::is_same_syn(const Conn& c, const Segment& s) noexcept {
  return timestamp_of(s) == c.syn_timestamp_ && s.ip_id == c.syn_ip_id_;
}

bool TcpTable::is_late_copy(const Direction& me, const Segment& s) {
  // Timestamps count milliseconds on most systems. Packets that overtake one another are a few apart.
  constexpr std::int32_t reordered = 5, late = late_copy_ns / 1'000'000;
  if (me.timestamp == 0 || !me.known) return false;
  const auto age = static_cast<std::int32_t>(me.timestamp - timestamp_of(s).value_or(me.timestamp));
  const std::uint64_t begin = me.position(s.seq), end = begin + s.wire_payload;
  if (age <= reordered || me.distance(s.seq) > far) return false;
  if (s.wire_payload != 0 ? end > me.own_high || !sent_before(me, begin, end) : age <= late) return false;
  if (age > late) ++stats_.late_copies;
  return true;
}

bool TcpTable::is_prompt_copy(const Direction& me, const Segment& s) const {
  // A queue between two interfaces takes milliseconds, but so does a fast retransmission. Only the IP identification
  // tells them apart: offload counts it up for each piece, and a retransmission has a later one than all of those.
  constexpr std::int64_t with_id_ns = 10'000'000, without_id_ns = 100'000;
  constexpr std::uint32_t least_piece = 536;
  if (s.wire_payload == 0 || !me.known || me.position(s.seq) + s.wire_payload > me.own_high) return false;
  const std::optional<std::uint32_t> timestamp = timestamp_of(s);
  if ((!timestamp && s.ip_id == 0) || conflicts(me, s)) return false;
  for (std::size_t age = 1; age < sent_.size(); ++age) {  // age 0 is this segment
    const Sent& first = sent_[static_cast<std::uint8_t>(newest_sent_ - age)];
    const std::int64_t delay_ns = elapsed_ns(first.time_ns, now_.time_ns);
    if (delay_ns > (s.ip_id != 0 ? with_id_ns : without_id_ns)) break;
    const std::uint32_t offset = s.seq - first.seq;
    if (first.by != &me || offset >= first.length || (timestamp && *timestamp != first.timestamp)) continue;
    const bool last_piece = offset + s.wire_payload == first.length;
    const std::uint32_t piece = last_piece ? std::max(s.wire_payload, least_piece) : s.wire_payload;
    if (static_cast<std::uint16_t>(s.ip_id - first.ip_id) <= offset / piece) return true;
  }
  return false;
}

bool TcpTable::may_come_whole(const Conn& c, const Segment& s) noexcept {
  return s.payload.size() < s.wire_payload && !s.has(Segment::syn) &&
         std::ranges::any_of(c.copies_->points, [&](const Copies::Point& p) { return p.view != s.view && !p.cuts; });
}

Copies& TcpTable::copies_of(Conn& c) {
  if (c.copies_) return *c.copies_;
  c.copies_ = std::make_unique<Copies>();
  c.copies_->shown = c.ends_;
  Copies::Point& first = c.copies_->points.emplace_back(Copies::Point{.view = c.view_, .ends = c.ends_});
  for (const int d : {0, 1}) {
    first.syn[d] = c.directions_[d].syn && c.directions_[d].packets != 0;
    first.sent[d] = c.directions_[d].own_high;
    first.acknowledged[d] = c.directions_[1 - d].acked;
  }
  c.view_ = Conn::several_views;
  return *c.copies_;
}

TcpTable::Novelty TcpTable::novelty(Conn& c, int d, const Segment& s) {
  auto& points = copies_of(c).points;
  auto point = std::ranges::find_if(points, [&](const Copies::Point& p) {
    return p.view == s.view && p.ends[d] == s.source && p.ends[1 - d] == s.destination;
  });
  if (point == points.end()) {
    if (points.size() == most_points) points.erase(points.begin());
    point = points.insert(points.end(), {.view = s.view});
    point->ends[d] = s.source;
    point->ends[1 - d] = s.destination;
  }
  const Direction &me = c.directions_[d], &peer = c.directions_[1 - d];
  point->cuts = point->cuts || s.payload.size() < s.wire_payload;
  if (s.has(Segment::syn))
    return !std::exchange(point->syn[d], true) && me.packets != 0 ? Novelty::copy : Novelty::new_here;
  if (!me.known) return Novelty::new_here;

  const std::uint64_t begin = me.position(s.seq), end = begin + s.wire_payload;
  const std::uint64_t acknowledged = s.has(Segment::ack) && peer.known ? peer.position(s.acknowledged) : 0;
  const bool lagging = point->sent[d] < me.own_high || point->acknowledged[d] < peer.acked;
  const std::uint64_t next = end + (s.has(Segment::fin) ? 1 : 0);
  const bool repeated = next != begin && next <= point->sent[d];
  point->sent[d] = std::max(point->sent[d], next);
  point->acknowledged[d] = std::max(point->acknowledged[d], acknowledged);
  if (repeated) return Novelty::retransmitted;
  bool known = end <= me.own_high && acknowledged <= peer.acked;
  if (s.has(Segment::rst)) {
    known = c.reset_;
  } else if (s.has(Segment::fin)) {
    known = known && me.fin == end;
  } else {
    known = known && (s.wire_payload != 0 ? sent_before(me, begin, end) : lagging);
  }
  return known ? Novelty::copy : Novelty::new_here;
}

}  // namespace kparse::capture
