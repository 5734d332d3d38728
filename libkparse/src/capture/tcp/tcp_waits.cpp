// SPDX-License-Identifier: MIT
// Registers the connections that hold data back with Waits, and ends their waits when the time is up.
//
// If the receiver has not acknowledged the missing bytes, the network lost them. The connection then waits for their
// retransmission without delaying other connections, and the messages behind the gap get the retransmission's time.
//
// A message can still be emitted late if the capture lacks some of its packets, or if it is recognised only after the
// wait. StreamFacts::steps_back counts those that are over a second late.
#include <algorithm>

#include "capture/elapsed.h"
#include "capture/tcp/tcp.h"

namespace kparse::capture {
namespace {

// Linux stops retransmitting after about this long (tcp_retries2 in tcp(7)).
constexpr std::int64_t retransmission_limit_ns = 930'000'000'000;

bool has_marks(const Direction& d) noexcept { return d.backlog && d.backlog->first_mark < d.backlog->marks.size(); }
bool has_waiting_segments(const Direction& d) noexcept { return d.holding() && !d.backlog->stalled; }

/// Calls `visit(moment, position)` for each segment and acknowledgement that a direction waits with. The position of an
/// acknowledgement is 0.
void each_waiting(const Direction& d, const auto& visit) {
  if (has_waiting_segments(d))
    for (const auto& [position, held] : d.backlog->held) visit(held.when, position);
  if (has_marks(d))
    for (const Backlog::Mark& mark : std::span(d.backlog->marks).subspan(d.backlog->first_mark)) visit(mark.when, 0);
}

}  // namespace

void TcpTable::advance(std::int64_t time_ns) {
  if (time_ns <= now_.time_ns) return;
  now_.time_ns = time_ns;
  expire_stalled();
  const auto idle = [this](const Conn& c) {
    const std::int64_t last_ns = std::max(c.directions_[0].last_packet_ns(), c.directions_[1].last_packet_ns());
    return elapsed_ns(last_ns, now_.time_ns) >= options_.idle_timeout_ns;
  };
  while (options_.idle_timeout_ns > 0 && oldest_ != nullptr && idle(*oldest_)) evict(*oldest_);
  if (!waits_.active()) return;
  release_events();
  waits_.finish_tick();
}

void TcpTable::pause() {
  if (!waits_.active()) return;
  while (waits_.oldest_may_end()) waits_.end_oldest(true);
  release_events();
  waits_.finish_tick();
}

bool TcpTable::needs_more_time(void* subject) {
  const Conn& c = *static_cast<Conn*>(subject);
  const auto acknowledged_hole = [](const Direction& d) {
    return d.based && d.acked_known && d.acked > d.next && d.next < d.fin;
  };
  return std::ranges::any_of(c.directions_, acknowledged_hole) &&
         elapsed_ns(c.wait_.since().time_ns, now_.time_ns) < options_.wait_ns;
}

void TcpTable::update_wait(Conn& c) {
  const auto waiting = [](const Direction& d) { return has_waiting_segments(d) || has_marks(d); };
  if (c.closed_ || !(c.lingers_ || std::ranges::any_of(c.directions_, waiting))) return waits_.release(c.wait_);
  if (!c.wait_) waits_.hold(c.wait_, *this, &c, now_);
}

Moment TcpTable::oldest_waiting(const Conn& c) {
  Moment oldest = c.lingers_ ? c.ending_ : Moment{};
  for (const Direction& d : c.directions_) {
    each_waiting(d, [&](const Moment& m, std::uint64_t) {
      if (oldest.arrival == 0 || m.arrival < oldest.arrival) oldest = m;
    });
  }
  return oldest;
}

void TcpTable::end_wait(void* subject, bool early) {
  Conn& c = *static_cast<Conn*>(subject);
  Moment oldest = oldest_waiting(c);
  // The ticket is not moved with every packet: what it was taken for may have been delivered long ago.
  if (oldest.arrival != 0 && oldest.stamp == c.wait_.since()) {
    const std::uint64_t lost_before = stats_.lost_bytes;
    give_up_overdue(c, oldest, early);
    const bool too_soon = early && elapsed_ns(oldest.stamp.time_ns, now_.time_ns) < options_.wait_ns;
    if (too_soon && stats_.lost_bytes != lost_before) ++stats_.order_limit;
    oldest = c.closed_ ? Moment{} : oldest_waiting(c);
  }
  oldest.arrival == 0 ? waits_.release(c.wait_) : waits_.hold(c.wait_, *this, &c, oldest.stamp);
}

void TcpTable::give_up_overdue(Conn& c, const Moment& oldest, bool early) {
  // The older half goes at once: finding the oldest segment takes a pass over all of them.
  const std::int64_t half_ns = elapsed_ns(oldest.stamp.time_ns, now_.time_ns) / 2;
  const auto overdue = [&](const Moment& m) { return elapsed_ns(m.stamp.time_ns, now_.time_ns) >= half_ns; };
  if (c.lingers_ && overdue(c.ending_)) return close_ended(c);
  std::uint64_t last_overdue[2] = {0, 0};
  for (const int d : {0, 1}) {
    each_waiting(c.directions_[d], [&](const Moment& m, std::uint64_t position) {
      if (!overdue(m)) return;
      last_overdue[d] = std::max(last_overdue[d], position);
      c.overdue_ = std::max(c.overdue_, m.arrival);
    });
  }
  const auto due = [&](int d) {
    return has_waiting_segments(c.directions_[d]) && c.directions_[d].backlog->held.begin()->first <= last_overdue[d];
  };
  for (drain(c); due(0) || due(1); drain(c)) {
    const int d = due(0) ? 0 : 1;
    Direction& me = c.directions_[d];
    const auto& [position, first] = *me.backlog->held.begin();
    const bool hole = me.based && position > me.next;
    const bool acknowledged = me.acked_known && me.acked > me.next;
    const bool receiver_seen = c.directions_[1 - d].last_arrival > first.when.arrival;
    if (hole && acknowledged) {
      lose(c, d, std::min(position, me.acked));
    } else if (hole && (receiver_seen || early)) {
      me.backlog->stalled = true;
      stalled_.push_back({static_cast<std::uint64_t>(now_.time_ns), &c, c.number_});
      me.backlog->stalled_ns = now_.time_ns;
    } else if (me.based) {
      give_up(c, d);
    } else {
      start_stream(c, d);
    }
  }
}

void TcpTable::expire_stalled() {
  for (; !stalled_.empty(); stalled_.pop_front()) {
    const Reference& r = stalled_.front();
    const auto since_ns = static_cast<std::int64_t>(r.due);
    const auto still_stalled = [&](const Direction& d) {
      return d.holding() && d.backlog->stalled && d.backlog->stalled_ns == since_ns;
    };
    Conn& c = *r.conn;
    if (c.number_ != r.number || !std::ranges::any_of(c.directions_, still_stalled)) continue;
    if (elapsed_ns(since_ns, now_.time_ns) < retransmission_limit_ns) return;
    while (give_up(c)) drain(c);
  }
}

void TcpTable::release_events() {
  while (waits_.end_oldest(handler_.on_horizon(waits_.horizon()))) {
  }
}

}  // namespace kparse::capture
