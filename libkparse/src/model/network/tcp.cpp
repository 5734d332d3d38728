// SPDX-License-Identifier: MIT
#include "model/network/tcp.h"

#include <algorithm>

#include "base/support/saturate.h"

namespace kparse::model {
namespace {

/// A sender's timer waits at least 200 ms. Earlier retransmissions are mostly tail loss probes (RFC 8985), which a
/// delayed acknowledgement is enough to cause.
constexpr std::int64_t least_timeout_ns = 150'000'000;
/// A network card may reorder packets by less.
constexpr std::int64_t least_hole_ns = 1'000'000;

bool has_data(const SegmentSeen& s) noexcept { return s.length > 0 && !s.keepalive; }
bool is_closing(const SegmentSeen& s) noexcept { return s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst); }

Troubles& troubles_of(Flow& flow) {
  if (!flow.troubles) flow.troubles = std::make_unique<Troubles>();
  return *flow.troubles;
}

void follow_receiver(Flow& flow, const SegmentSeen& s) noexcept {
  constexpr std::int64_t reply_ns = 500'000'000;
  Stall& stall = *flow.stall;
  if (stall.recovered) return;
  if (s.has(SegmentSeen::rst)) {
    // A reset in reply to the retransmission shows that it has arrived.
    if (!stall.hole && s.at.time_ns - stall.last.time_ns < reply_ns) flow.stall.reset();
  } else if (s.acknowledges && s.acknowledged > stall.offset) {
    stall.recovered = stall.reduced_size > 0 && stall.reduced_retransmissions < Stall::least_retransmissions;
    if (!stall.recovered) flow.stall.reset();
  } else if (s.window == 0 || stall.size == 0) {
    flow.stall.reset();  // The receiver has no room, or has replied to the SYN.
  } else if (s.acknowledges && s.acknowledged == stall.offset) {
    // The acknowledgement of the bytes before a hole may have been on its way when the hole showed.
    if (!stall.hole || flow.acknowledged >= s.acknowledged) stall.receiver_alive = true;
  }
}

void place(Flow& mine, const Flow& theirs, const SegmentSeen& s) noexcept {
  if (!s.placed) {
    if (s.length >= Flow::large) mine.largest_sent = std::max(mine.largest_sent, s.length);
    if (!s.again || s.length < Flow::large) {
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
    mine.acknowledged_ns = theirs.last_ns;
  }
  if (mine.acknowledged >= mine.largest_sent) mine.largest_delivered = mine.largest_sent;
}

Stall& begin_stall(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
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

void retransmit(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
  const bool smaller = mine.stall && s.length < mine.stall->size;
  // A sender reduces its segments at once after an ICMP message, and only after several timeouts without one.
  if (!mine.stall || mine.stall->hole || (smaller && mine.stall->retransmissions < Stall::least_retransmissions)) {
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

[[gnu::noinline]] void find_stall(Flow& mine, const Flow& theirs, const SegmentSeen& s) {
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
  } else if (!mine.stall && s.offset > mine.next + 1 && mine.acknowledged <= mine.next) {
    Stall& stall = begin_stall(mine, theirs, s);
    stall.hole = true;
    stall.offset = mine.next;
    stall.size = s.offset - mine.next;
    // A sender that gives up has tried since some time after its previous packet.
    if (s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst)) stall.since_ns = mine.last_ns;
  }
}

void acknowledge(Flow& flow, const Flow& receiver, const SegmentSeen& s) noexcept {
  if (s.acknowledged <= flow.acknowledged && flow.acknowledgements > 0) {
    if (s.length == 0 && s.acknowledged < flow.next && flow.duplicate_acks < 2) ++flow.duplicate_acks;
    return;
  }
  if (flow.acknowledgements > 0) {
    flow.flight_before = static_cast<std::uint32_t>(flow.next - std::min(flow.next, flow.acknowledged));
    flow.window_before = receiver.window;
    flow.largest_flight = std::max(flow.largest_flight, flow.flight_before);
  }
  if (flow.acknowledgements < 2) ++flow.acknowledgements;
  flow.acknowledged = s.acknowledged;
  flow.progress = flow.syn || s.acknowledged > 0;
  flow.acknowledged_ns = s.at.time_ns;
  flow.duplicate_acks = 0;
  // With nothing left in flight the timer stops, unless this acknowledgement is lost behind the capture point.
  if (flow.acknowledged < flow.next) flow.timer_ns = s.at.time_ns;
  if (flow.probe_end == 0 || s.acknowledged <= flow.probe_begin) return;
  // With segmentation offload, a captured segment is several on the wire and may be acknowledged in part.
  const std::uint64_t delivered = std::min<std::uint64_t>(flow.largest_sent, s.acknowledged - flow.probe_begin);
  flow.largest_delivered = std::max(flow.largest_delivered, static_cast<std::uint32_t>(delivered));
  if (s.acknowledged >= flow.probe_end) flow.probe_end = 0;
}

/// The congestion window is not on the wire. It starts as in RFC 6928, and has allowed whatever was in flight.
bool had_room(const Flow& flow, const Flow& receiver, std::uint32_t length) noexcept {
  constexpr std::uint32_t initial_window = 14'600;
  const std::uint32_t congestion_window = std::max({initial_window, 2U * receiver.mss, flow.largest_flight});
  return std::uint64_t{flow.flight_before} + length <= std::min(flow.window_before, congestion_window);
}

void advance_flow(Flow& flow, const SegmentSeen& s) noexcept {
  if (s.offset + s.length > flow.next) {
    if (flow.acknowledged >= flow.next || flow.sent.packet == 0) flow.timer_ns = s.at.time_ns;
    if (flow.timed_end == 0 && s.offset == flow.next && s.offset >= flow.acknowledged && !s.again) {
      flow.timed_end = s.offset + 1;
      flow.timed_ns = s.at.time_ns;
    }
    flow.next = s.offset + s.length;
    flow.sent = s.at;
    flow.probed = s.again;
  }
  if (s.length < Flow::large) return;
  if (s.length >= Flow::full_segment) flow.full_segment_ns = s.at.time_ns;
  if (s.length <= flow.largest_delivered) return;
  flow.largest_sent = std::max(flow.largest_sent, s.length);
  if (flow.probe_end != 0 || s.offset < flow.acknowledged) return;
  flow.probe_begin = s.offset;
  flow.probe_end = s.offset + s.length;
}

void count_truncated(Troubles& troubles, const SegmentSeen& s) noexcept {
  if (troubles.truncated++ == 0) troubles.first_truncated = s.at;
  troubles.truncated_to = std::max(troubles.truncated_to, s.stored);
}

void count_retransmission(Flow& flow, const Flow& receiver, const SegmentSeen& s, const Stamp& now) {
  Troubles& troubles = troubles_of(flow);
  if (troubles.retransmissions++ == 0) troubles.first_retransmission = s.at;
  const std::uint64_t end = s.offset + s.length;
  const bool probe = !std::exchange(flow.probed, true) && end == flow.next;
  // Only acknowledgements tell a loss from a needless retransmission.
  if (!s.placed || end > flow.next || flow.sent.packet == 0 || s.filtered.acks) return;
  const std::int64_t waited_ns = s.at.time_ns - flow.timer_ns;
  if (waited_ns >= least_timeout_ns || flow.duplicate_acks >= 2) {
    if (end > flow.acknowledged && !receiver.window_full) troubles.recovering.add(flow.timer_ns, s.at.time_ns);
    troubles.unconfirmed_loss = now;
    troubles.unconfirmed_delay_ns = std::max<std::int64_t>(waited_ns, 0);
    flow.duplicate_acks = 0;
  } else if (probe || end <= flow.acknowledged) {
    ++troubles.spurious;
  }
}

[[gnu::noinline]] void toggle_full_window(Flow& flow, const SegmentSeen& s) {
  Troubles& troubles = troubles_of(flow);
  if (flow.window_full) troubles.window_full.add(troubles.window_full_ns, s.at.time_ns);
  troubles.window_full_ns = s.at.time_ns;
  flow.window_full = !flow.window_full;
}

void follow_opening(Opening& opening, const SegmentSeen& s) noexcept {
  constexpr std::uint64_t change_cipher_spec = 6;
  std::uint64_t& end = opening.end[static_cast<std::size_t>(s.direction)];
  if (s.offset + s.length <= end) return;
  const std::uint64_t added = s.offset + s.length - end;
  end += added;
  // A TLS client may send its ChangeCipherSpec in the middle of the server's flight.
  if (added == change_cipher_spec && opening.flight_count == 2 && opening.sender != s.direction) return;
  if (std::exchange(opening.sender, s.direction) != s.direction) ++opening.flight_count;
  if (opening.flight_count > opening.flights.size()) return;
  opening.flights[opening.flight_count - 1] += added;
  if (opening.flight_count == 3) opening.last_of_third = s.length;
  (opening.flight_count <= 3 ? opening.third_ns : opening.fourth_ns) = s.at.time_ns;
}

void follow_wake(Connection& on, const SegmentSeen& s) noexcept {
  Wake& wake = on.wake;
  if (wake.reset) return;
  if (wake.direction == 1 - s.direction) {
    wake.reset = s.has(SegmentSeen::rst);
    wake.retransmissions = 0;
    if (wake.reset) return;
    // A proxy acknowledges a request before it finds its other connection gone.
    if (!on.waits || s.length > 0 || s.flags != SegmentSeen::ack || s.direction != on.direction_of(Side::server))
      wake.direction = -1;
  }
  if (!has_data(s) || on.active_ns == never_ns) return;
  const std::int64_t idle_ns = s.at.time_ns - on.active_ns;
  if (s.again) {
    ++wake.retransmissions;
  } else if (!on.is_ended() && (wake.direction < 0 || idle_ns > wake.idle_ns)) {
    const std::int64_t quiet_ns = s.at.time_ns - std::max(on.flows[0].last_ns, on.flows[1].last_ns);
    wake = {s.at, idle_ns, quiet_ns, 0, static_cast<std::int8_t>(s.direction)};
  }
}

void undo_resets(Connection& on) noexcept {
  std::ranges::replace(on.end, End::rst, End::open);
  if (on.closer >= 0 && on.end[on.closer] == End::open)
    on.closer = static_cast<std::int8_t>(on.is_ended() ? 1 - on.closer : -1);
  on.wake.reset = false;
}

}  // namespace

/// The current segment.
struct Tcp::Step {
  Connection& on;
  const SegmentSeen& s;
  const Stamp& now;
  Table<Server>& servers;
  Flow &mine, &theirs;
  Side side;

  [[nodiscard]] TcpChange change() const noexcept { return {{on, on.from, on.to, now}, side, s.at}; }
};

Wants Tcp::wants() const noexcept { return is_wanted(*this) ? Wants::segments : Wants::basics; }

void Tcp::add(Connection& on, const SegmentSeen& segment, const Stamp& now, Table<Server>& servers) {
  const SegmentSeen& s = segment;
  Flow &mine = on.flows[s.direction & 1], &theirs = on.flows[~s.direction & 1];
  const Step step{
      on, s, now, servers, mine, theirs, s.direction == on.direction_of(Side::client) ? Side::client : Side::server};
  on.last = s.at;
  if (!std::exchange(on.segments, true)) on.opened = s.at;
  if (s.reset_ignored) undo_resets(on);
  if (s.missing > 0) count_truncated(troubles_of(mine), s);
  if (!s.duplicate) {
    if (on.followed) follow_server(step);
    follow_wake(on, s);
    if (theirs.stall) follow_receiver(theirs, s);
    if (theirs.troubles) confirm_loss(step);
    if (s.acknowledges) acknowledge(theirs, mine, s);
    if (theirs.timed_end != 0 && theirs.acknowledged >= theirs.timed_end) end_round_trip(step);
    if (s.window != mine.window || s.window == 0) follow_window(step);
    if (!mine.placed || s.again || s.offset != mine.next) find_stall(mine, theirs, s);
    if (has_data(s)) follow_data(step);
    mine.last_ns = s.at.time_ns;
  }
  if (s.has(SegmentSeen::syn) || is_closing(s) || theirs.connecting) follow_flags(step);
}

void Tcp::follow_flags(const Step& step) const {
  const auto& [on, s, now, servers, mine, theirs, side] = step;
  const bool syn = s.has(SegmentSeen::syn), rst = s.has(SegmentSeen::rst), attempt = syn && !s.has(SegmentSeen::ack);
  if (attempt && mine.attempts < 3) ++mine.attempts;
  if (syn && !s.duplicate) {
    on.from_syn = mine.syn && theirs.syn;
    on.any_syn = mine.syn || theirs.syn;
    if (!on.is_ended()) on.active_ns = s.at.time_ns;
    mine.mss = s.mss;
    mine.timed_ns = s.at.time_ns;
    if (theirs.connecting) theirs.round_trip_ns = s.at.time_ns - theirs.timed_ns;
    if (theirs.connecting && theirs.attempts == 1) on.handshake_ns = theirs.round_trip_ns;
    mine.connecting = attempt && mine.segments == 0;
    if (mine.connecting && s.again) {
      report_retransmission(step, true);
    }
  }
  if (!s.duplicate && std::exchange(theirs.connecting, false) && (syn || rst) && theirs.segments == 0) {
    on.refused = on.refused || rst;
    emit(ConnectReplied{step.change(), rst});
  }
  if (!is_closing(s) || on.end[s.direction] != End::open) return;
  if (!on.is_ended()) on.closer = static_cast<std::int8_t>(s.direction);
  // Sequence numbers give the order of two FINs even if the clocks of the directions differ.
  const bool was_acknowledged = !rst && s.placed && on.closing_ack > s.offset + s.length;
  if (was_acknowledged) {
    on.closer = static_cast<std::int8_t>(s.direction);
    on.closing_ack = 0;
  }
  if (!on.is_ended()) on.closing_ack = theirs.placed ? s.acknowledged : 0;
  const bool first = was_acknowledged || (!on.is_ended() && !on.may_lack_earlier_close());
  on.end[s.direction] = rst ? End::rst : End::fin;
  on.ended[s.direction] = s.at;
  emit(SideClosed{step.change(), first});
}

[[gnu::always_inline]] inline void Tcp::follow_server(const Step& step) const {
  const auto& [on, s, now, servers, mine, theirs, side] = step;
  on.seen_ns = now.time_ns;
  // Sequence numbers show a lost response long before on_gap(), which waits for a retransmission.
  if (side == Side::client) {
    if (on.server_seen && s.acknowledges && s.acknowledged > theirs.next + 1) on.first_sure = on.next_serial;
    return;
  }
  if (std::exchange(on.server_seen, true) && s.placed && s.offset > mine.next + 1) on.first_sure = on.next_serial;
  if (on.tls && s.missing > 0) on.first_sure = on.next_serial;  // A truncated TLS record hides all its responses.
  if (on.listener == nullptr) return;
  // Any data counts, so that a large response on a slow link is no silence.
  if (has_data(s) || is_closing(s)) server_sent(on, now, servers);
}

void Tcp::server_sent(const Connection& on, const Stamp& now, Table<Server>& servers) const {
  const auto sent = [&](const Server& server) {
    if (is_silent(server, now)) emit(SilenceEnded{server});
    servers.edit(server).last_data = now;
  };
  if (on.to != nullptr) sent(*on.to);
  if (on.listener != on.to) sent(*on.listener);
}

void Tcp::follow_window(const Step& step) const {
  const SegmentSeen& s = step.s;
  Flow& flow = step.mine;
  if (s.has(SegmentSeen::rst) || s.filtered.acks) return;  // A window opens in a packet without data.
  const std::uint32_t segment = std::max<std::uint32_t>(flow.mss, 1);
  if (std::exchange(flow.window, s.window) < segment && s.window >= segment) flow.window_opened_ns = s.at.time_ns;
  if ((s.window < Flow::large && (s.window_scaled || s.window == 0)) != flow.window_full) toggle_full_window(flow, s);
  const bool closed = s.window == 0;
  if (closed == flow.window_closed) return;
  if (closed && (!s.has(SegmentSeen::ack) || s.has(SegmentSeen::syn) || s.has(SegmentSeen::fin))) return;
  flow.window_closed = closed;
  Troubles& troubles = troubles_of(flow);
  if (closed) {
    ++troubles.zero_windows;
    troubles.window_closed_ns = s.at.time_ns;
  } else {
    const std::int64_t lasted_ns = std::max<std::int64_t>(0, s.at.time_ns - troubles.window_closed_ns);
    troubles.zero_window_ns = saturated_sum(troubles.zero_window_ns, lasted_ns);
    troubles.longest_zero_window_ns = std::max(troubles.longest_zero_window_ns, lasted_ns);
  }
  emit(WindowChanged{step.change(), closed});
}

[[gnu::always_inline]] inline void Tcp::follow_data(const Step& step) const {
  const auto& [on, s, now, servers, mine, theirs, side] = step;
  if (s.has(SegmentSeen::rst)) return;  // Its data is a diagnostic text, and no part of the stream.
  ++mine.segments;
  if (!on.is_ended()) on.active_ns = s.at.time_ns;
  if (!on.kafka) follow_opening(on.opening, s);
  if (on.followed && s.placed) emit(DataSent{step.change()});
  if (s.again || (s.placed && s.offset != mine.next)) {
    follow_disorder(step);
  } else if (s.offset != mine.message_end && s.placed && mine.sent.packet != 0 && mine.acknowledged >= s.offset) {
    follow_pause(step);
  } else if (s.offset == mine.small_end && mine.acknowledged < s.offset && s.length < Flow::small && s.placed &&
             !s.has(SegmentSeen::fin) && mine.sent.packet != 0) {
    mine.without_nagle = true;
  }
  if (s.length < Flow::small) mine.small_end = s.offset + s.length;
  if (s.placed) advance_flow(mine, s);
}

[[gnu::always_inline]] inline void Tcp::follow_pause(const Step& step) const {
  const auto& [on, s, now, servers, mine, theirs, side] = step;
  if (std::max(s.at.time_ns, mine.acknowledged_ns) - mine.sent.time_ns >= least_pause_ns_) {
    emit(SenderPaused{step.change(), s.offset, s.length, mine.sent, mine.acknowledged_ns, theirs.window_opened_ns,
                      theirs.window, theirs.mss, had_room(mine, theirs, s.length)});
  }
  // Inside TLS, the ends of messages have no offsets in the stream.
  if (s.at.time_ns - mine.acknowledged_ns < least_timeout_ns || on.tls || !on.kafka) return;
  const std::int64_t free_ns = std::max({mine.sent.time_ns, mine.acknowledged_ns, theirs.window_opened_ns});
  // A distant sender learns only after a round trip that it may go on.
  if ((s.at.time_ns - free_ns - least_timeout_ns) / 2 >= theirs.round_trip_ns)
    troubles_of(mine).paused.add(free_ns, s.at.time_ns);
}

void Tcp::follow_disorder(const Step& step) const {
  const auto& [on, s, now, servers, mine, theirs, side] = step;
  Troubles& troubles = troubles_of(mine);
  mine.timed_end = 0;  // An acknowledgement may now be for either copy (RFC 6298, section 3).
  if (s.again) {
    count_retransmission(mine, theirs, s, now);
    report_retransmission(step, false);
  }
  if (!s.placed) return;
  if (s.offset >= troubles.hole_begin && s.offset < troubles.hole_end) {
    // It was lost before the capture point. What only the capture lost is never retransmitted.
    const std::int64_t delay_ns = now.time_ns - troubles.hole_ns;
    if (delay_ns >= least_hole_ns && on.followed) emit(SegmentLost{step.change(), delay_ns});
    if (delay_ns >= least_hole_ns) troubles.recovering.add(troubles.hole_ns, now.time_ns);
    troubles.hole_begin = troubles.hole_end = 0;
    if (s.again) troubles.unconfirmed_delay_ns = -1;
  } else if (!s.again && mine.sent.packet != 0 && s.offset > mine.next) {
    troubles.hole_begin = mine.next;
    troubles.hole_end = s.offset;
    troubles.hole_ns = now.time_ns;
  }
}

void Tcp::report_retransmission(const Step& step, bool syn) const {
  Troubles& troubles = troubles_of(step.mine);
  const bool sent_more = step.mine.segments > std::exchange(troubles.series_segments, step.mine.segments) + 1;
  if (sent_more || step.mine.acknowledged_ns > troubles.series_first.time_ns) troubles.series = 0;
  if (++troubles.series == 1) troubles.series_first = step.now;
  troubles.series_last_ns = step.now.time_ns;
  emit(Retransmitted{step.change(), syn, troubles.series, troubles.series_first});
}

[[gnu::always_inline]] inline void Tcp::end_round_trip(const Step& step) const {
  step.theirs.timed_end = 0;
  if (is_closing(step.s)) return;
  if (step.s.length == 0) step.on.bare_acks = true;
  const std::int64_t time_ns = std::max<std::int64_t>(0, step.s.at.time_ns - step.theirs.timed_ns);
  // Some captures have only packets with data. The time is then the application's.
  if (time_ns >= least_distant_ns && !step.on.bare_acks) return;
  Flow& flow = step.theirs;
  // If the capture has dropped a bare acknowledgement, a slow response looks like one long round trip.
  if (time_ns < least_distant_ns) {
    flow.distance_ns = 0;
  } else if (step.s.length == 0 || time_ns / 2 <= flow.round_trip_ns) {
    flow.distance_ns = time_ns;
  }
  flow.round_trip_ns = time_ns;
  flow.least_round_trip_ns = std::min(flow.least_round_trip_ns, time_ns);
  if (step.on.followed) emit(RoundTrip{step.change(), time_ns});
}

// Retransmissions to a dead peer are no packet loss, so a loss counts only once the peer sends again.
void Tcp::confirm_loss(const Step& step) const {
  Troubles& troubles = *step.theirs.troubles;
  if (troubles.unconfirmed_delay_ns < 0 || step.s.has(SegmentSeen::rst)) return;
  SegmentLost lost{step.change(), std::exchange(troubles.unconfirmed_delay_ns, -1)};
  lost.side = step.side == Side::client ? Side::server : Side::client;
  lost.at = lost.packet = troubles.unconfirmed_loss;
  if (step.on.followed) emit(lost);
}

}  // namespace kparse::model
