// SPDX-License-Identifier: MIT
// Recognises a known connection under other addresses: before and after NAT, or as the two halves that an iptables
// REDIRECT leaves on a loopback interface.
//
// Real TCP stacks choose sequence numbers at random, so numbers that fit are strong evidence. Generated captures often
// give many connections the same or similar numbers. Those lack the timestamps option, and for them it takes an
// identical packet or an exact continuation.
#include <algorithm>

#include "capture/elapsed.h"
#include "capture/net/fingerprint.h"
#include "capture/tcp/tcp.h"
#include "capture/tcp/tcp_options.h"
#include "kparse/analysis/packet.h"

namespace kparse::capture {
namespace {

constexpr std::size_t most_aliases = 7;
constexpr std::uint64_t usual_window = 1u << 16;
constexpr std::int64_t copy_within_ns = 10'000'000'000;

enum class Recent : std::uint8_t { unknown, same_packet, other_content };

/// What the direction's last few packets say about this one.
Recent compare_with_recent(const Direction& me, const Segment& s, std::int64_t now_ns) noexcept {
  const std::uint64_t content = content_print(s.payload), whole = packet_print(s, content);
  Recent result = Recent::unknown;
  for (std::size_t i = 0; i < Direction::recent; ++i) {
    const Direction::Print& p = me.prints[i];
    if (me.whole_prints[i] == whole && elapsed_ns(p.time_ns, now_ns) <= copy_within_ns) return Recent::same_packet;
    if (me.whole_prints[i] != 0 && p.seq == s.seq && p.length != 0 && p.length == s.wire_payload &&
        p.content != content)
      result = Recent::other_content;
  }
  return result;
}

bool is_newest(const Direction& d, std::uint32_t seq) noexcept { return seq == static_cast<std::uint32_t>(d.high); }

/// Does a recent segment or acknowledgement of the direction begin or end at this number?
bool is_boundary(const Direction& d, std::uint32_t seq) noexcept {
  if (is_newest(d, seq) || (d.acked_known && seq == static_cast<std::uint32_t>(d.acked))) return true;
  for (std::size_t i = 0; i < Direction::recent; ++i)
    if (d.whole_prints[i] != 0 && (seq == d.prints[i].seq || seq == d.prints[i].seq + d.prints[i].length)) return true;
  return false;
}

bool is_same_clock(const Direction& d, std::uint32_t timestamp) noexcept {
  constexpr std::uint32_t ticks = 1u << 20;  // 17 minutes on most systems
  return d.timestamp != 0 && timestamp - d.timestamp + ticks <= 2 * ticks;
}

/// Without a SYN, the higher port is the best guess.
int client_direction(const Conn& c) noexcept {
  return c.syn_from() >= 0 ? c.syn_from() : c.sender(1).port > c.sender(0).port ? 1 : 0;
}

std::array<Endpoint, 2> ends_of(const Segment& s, int d) noexcept {
  return d == 0 ? std::array{s.source, s.destination} : std::array{s.destination, s.source};
}

}  // namespace

const Endpoint* Conn::translated_address(int direction) const noexcept {
  if (!copies_) return nullptr;
  if (ends_[direction] != address(direction)) return &ends_[direction];
  for (const Copies::Alias& alias : copies_->aliases)
    if (alias.ends[direction] != address(direction)) return &alias.ends[direction];
  return nullptr;
}

bool TcpTable::is_translation(const Conn& c, int d, const Segment& s) const {
  if (c.copies_ && c.copies_->aliases.size() >= most_aliases) return false;
  const Direction &me = c.directions_[d], &peer = c.directions_[1 - d];
  const std::array<Endpoint, 2> ends = ends_of(s, d);
  if (ends == c.ends_) return false;
  const int client = client_direction(c);
  const bool other_capture = s.view != c.first_view_;
  if (other_capture && ((s.view | c.first_view_) & Packet::unrelated_view) != 0) return false;
  const bool trusted = other_capture || timestamp_of(s);
  // This is how the next connection of the same client looks, and hardly ever what NAT does.
  const bool only_port = ends[client].ip == c.ends_[client].ip && ends[1 - client] == c.ends_[1 - client];
  if (only_port && !trusted) return false;
  const Recent recent = compare_with_recent(me, s, now_.time_ns);
  if (s.has(Segment::syn) && !s.has(Segment::ack)) {
    const bool soon = elapsed_ns(c.first_.time_ns, now_.time_ns) <= copy_within_ns;
    return trusted ? soon || is_same_syn(c, s) : soon && c.silent_ && s.ip_id == c.syn_ip_id_;
  }
  const bool other_half = me.packets == 0 && ends[client] == c.ends_[client];
  if (!me.known) return trusted || other_half;  // the reply to a SYN, whose number it acknowledges
  if (s.has(Segment::syn) && (!me.syn || me.isn != s.seq)) return false;
  // If the SYN was not captured and the copies lag by more than this, the connection is counted twice.
  if (me.distance(s.seq) > SequenceIndex::reach || peer.distance(s.acknowledged) > SequenceIndex::reach) return false;
  if (recent == Recent::same_packet) return true;
  if (recent == Recent::other_content && !other_capture) return false;  // snapshot lengths may differ between captures
  if (!trusted && !other_half) return is_newest(me, s.seq) && is_newest(peer, s.acknowledged);
  if (is_boundary(me, s.seq) || is_boundary(peer, s.acknowledged)) return true;
  // Packets were in flight between the two points, or one of them lags. Numbers that are merely near need support.
  if (only_port) return false;
  if (const Bytes both = find_option(s.options, TcpOption::timestamps); both.size() == 8) {
    return is_same_clock(me, load_be<std::uint32_t>(both.data())) ||
           is_same_clock(peer, load_be<std::uint32_t>(both.data() + 4));
  }
  return other_capture && me.distance(s.seq) <= usual_window && peer.distance(s.acknowledged) <= usual_window;
}

Flow TcpTable::find_original(const Segment& s) const {
  if (s.has(Segment::syn) && !s.has(Segment::ack)) {
    Conn* const c = index_.find_syn(s.seq);
    return c != nullptr && is_translation(*c, c->syn_from_, s) ? Flow{c, c->syn_from_} : Flow{};
  }
  if (!s.has(Segment::ack)) {  // a bare RST has too few numbers to look up, but its copy follows at once
    for (const int d : {0, 1}) {
      if (newest_ != nullptr && !newest_->copies_ && ends_of(s, d) != newest_->ends_ && s.seq != 0 &&
          compare_with_recent(newest_->directions_[d], s, now_.time_ns) == Recent::same_packet)
        return {newest_, d};
    }
    return {};
  }
  if (Conn* const c = index_.find_syn(s.acknowledged - 1); c != nullptr && is_translation(*c, 1 - c->syn_from_, s))
    return {c, 1 - c->syn_from_};
  int d = 0;
  Conn* const c = index_.find_near(s.seq, s.acknowledged, [&](const Conn& candidate) {
    d = candidate.directions_[1].distance(s.seq) < candidate.directions_[0].distance(s.seq) ? 1 : 0;
    return is_translation(candidate, d, s);
  });
  return {c, d};
}

void TcpTable::add_alias(Conn& c, int d, const ConnKey& key, const Segment& s) {
  Copies& copies = copies_of(c);
  const std::array<Endpoint, 2> ends = ends_of(s, d);
  copies.aliases.push_back({key, ends});
  table_[key] = &c;

  // A connection goes by the addresses that its client uses, because those are the ones that brokers advertise.
  const Direction& me = c.directions_[d];
  const bool seen_before =
      s.has(Segment::syn) ? me.packets != 0 : compare_with_recent(me, s, now_.time_ns) == Recent::same_packet;
  if (s.view != c.first_view_) {
    if (s.view < c.first_view_) copies.shown = ends;  // the capture that was named first decides
  } else if (me.packets == 0) {
    copies.shown[d] = s.source;  // a redirected half: each side's own packets have its real address
  } else if (seen_before && d == client_direction(c)) {
    copies.settled = true;  // the client's packet was at the addresses that are shown first
  } else if (!copies.settled && seen_before != (d == client_direction(c))) {
    copies.shown = ends;  // here the client's packets come first, or the server's later
  }
  if (!c.closed_) handler_.on_translated(c);
}

bool TcpTable::release_addresses(Conn& c, const Segment& s) {
  ConnKey key;
  make_key(s, key);
  if (key != c.key_) {
    // The entry in `aliases` stays, since it is one of the connection's names.
    table_.erase(key);
    return true;
  }
  const Flow original = find_original(s);
  if (original.conn == nullptr || original.conn == &c) return false;
  if (!c.closed_) close(c, CloseReason::reused);
  forget(c);
  return true;
}

}  // namespace kparse::capture
