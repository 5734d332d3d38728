// SPDX-License-Identifier: MIT
#include <algorithm>
#include <cstring>
#include <tuple>

#include "capture/elapsed.h"
#include "capture/net/fingerprint.h"
#include "capture/tcp/tcp.h"
#include "capture/tcp/tcp_options.h"

namespace kparse::capture {

bool make_key(const Segment& s, ConnKey& key) noexcept {
  const auto words = [](const Endpoint& e) {
    return std::tuple(std::uint64_t{e.port}, load_be<std::uint64_t>(e.ip.data()),
                      load_be<std::uint64_t>(e.ip.data() + 8));
  };
  const bool swapped = words(s.source) > words(s.destination);
  const auto [low_port, low0, low1] = words(swapped ? s.destination : s.source);
  const auto [high_port, high0, high1] = words(swapped ? s.source : s.destination);
  key.words = {low0, low1, high0, high1, low_port << 32 | high_port << 16 | s.source.v6};
  return swapped;
}

namespace {

[[gnu::always_inline]] inline bool same_end(const Endpoint& a, const Endpoint& b) {
  return a.port == b.port && a.v6 == b.v6 && std::memcmp(a.ip.data(), b.ip.data(), a.ip.size()) == 0;
}

}  // namespace

TcpTable::~TcpTable() = default;

[[gnu::always_inline]] inline bool TcpTable::duplicate(Conn& c, Direction& me, const Segment& s) {
  Direction::Print p;
  p.time_ns = now_.time_ns;
  p.seq = s.seq;
  p.length = s.wire_payload;
  p.content = content_print(s.payload);
  const std::uint64_t all = packet_print(s, p.content);
#pragma GCC unroll 8
  for (std::size_t i = 0; i < Direction::recent; ++i) {
    if (me.whole_prints[i] != all) [[likely]]
      continue;
    // With the same IP identification it is the same packet. Without one two can look the same without being it:
    // repeated ACKs do, and so do the resets for several late segments. Those are copies only if other packets are.
    const bool plain = s.wire_payload == 0 && (s.flags & (Segment::syn | Segment::fin)) == 0;
    if (plain && s.ip_id == 0 && !c.duplicated_) continue;
    const std::int64_t window = s.ip_id != 0 ? 10'000'000'000 : plain ? 5'000'000 : 100'000'000;
    const std::int64_t then = me.prints[i].time_ns;
    if (std::max(p.time_ns - then, then - p.time_ns) <= window) {
      c.duplicated_ = true;
      ++stats_.duplicate_packets;
      if (elapsed_ns(p.time_ns, then) > late_copy_ns && timestamp_of(s)) ++stats_.late_copies;
      return true;
    }
  }
  // Only in the layout that RFC 7323, appendix A, recommends and all common systems use: no search for it here.
  std::uint32_t timestamp = 0;
  if (s.options.size() >= 12 && load_be<std::uint32_t>(s.options.data()) == 0x0101080a) {
    timestamp = load_be<std::uint32_t>(s.options.data() + 4);
    if (static_cast<std::int32_t>(timestamp - me.timestamp) > 0 || me.timestamp == 0) me.timestamp = timestamp;
  }
  const std::size_t at = me.print_at++ % Direction::recent;
  me.whole_prints[at] = all;
  me.prints[at] = p;
  if (s.wire_payload != 0) sent_[++newest_sent_] = {&me, p.time_ns, s.seq, s.wire_payload, timestamp, s.ip_id};
  return false;
}

/// The next segment of a connection on which nothing is out of place: whole, and its ACK of what has come out.
inline bool TcpTable::in_turn(const Conn& c, const Direction& me, const Direction& peer, const Segment& s) const {
  constexpr std::uint8_t telling = Segment::syn | Segment::fin | Segment::rst | Segment::ack;
  return (s.flags & telling) == Segment::ack && !c.closed_ && !c.reset_ && !c.troubled_ && !c.silent_ &&
         me.based && peer.based && peer.acked_known && me.fin == Direction::none &&
         s.payload.size() == s.wire_payload && s.seq == static_cast<std::uint32_t>(me.next) &&
         static_cast<std::uint32_t>(peer.next) - s.acknowledged <= far && options_.short_cut;
}

/// What out_of_turn() comes to for such a segment.
inline void TcpTable::pass_on(Conn& c, int d, Direction& me, Direction& peer, const Segment& s) {
  ++me.packets;
  me.last_arrival = c.arrivals_;
  if (tells_segments_) [[unlikely]]
    tell_in_turn(c, d, s);
  if (const std::uint64_t acked = peer.position(s.acknowledged); acked > peer.acked)
    peer.acked_before = std::exchange(peer.acked, acked);
  const std::uint64_t at = me.next;
  me.sent(at, at + s.wire_payload);
  if (s.wire_payload == 0) return;
  me.next += s.wire_payload;
  if ((at ^ me.next) >> SequenceIndex::cell_bits != 0) [[unlikely]]
    index_.update(c);
  me.run.stamp = now_;
  me.run.arrival = c.arrivals_;
  handler_.on_data(c, d, at - me.origin, s.payload, now_, now_);
}

[[gnu::noinline]] Flow TcpTable::look_up(const Segment& s) {
  ConnKey key;
  const bool swapped = make_key(s, key);
  const auto at = table_.find(key);
  if (at == table_.end()) {
    const Flow original = find_original(s);
    if (original.conn == nullptr) return {&open(key, s, swapped), 0};
    add_alias(*original.conn, original.direction, key, s);
    return original;
  }
  Conn* const c = at->second;
  if (c->view_ != Conn::several_views || c->key_ == key) return {c, swapped != c->swapped_ ? 1 : 0};
  const auto alias = std::ranges::find(c->copies_->aliases, key, &Copies::Alias::key);
  return {c, alias->ends[0] == s.source ? 0 : 1};
}

[[gnu::always_inline]] inline void TcpTable::process(Conn& c, int d, const Segment& s) {
  if (!c.closed_) {
    ++c.arrivals_;
    touch(c);
  }
  Direction *me = &c.directions_[d], *peer = &c.directions_[1 - d];
  asm("" : "+r"(me), "+r"(peer));  // else gcc works out their places anew for each member
  if (duplicate(c, *me, s)) [[unlikely]] {
    if (tells_segments_ && !c.closed_) tell(c, d, s, true);
    return;
  }
  if (filter_signs_.wants_packets()) [[unlikely]] {
    stats_.filtered = filter_signs_.add(*me, *peer, s, now_.time_ns);
    check_ack_time(c, d, s);  // Two clocks show in the first packets too.
  }
  if (!in_turn(c, *me, *peer, s)) [[unlikely]]
    return out_of_turn(&c, d, s);
  pass_on(c, d, *me, *peer, s);
}

/// A segment of a connection that is captured at several points.
[[gnu::noinline]] void TcpTable::process_with_copies(Conn& c, int d, const Segment& s) {
  if (foreign(c, d, s)) {
    if (!release_addresses(c, s)) return process(c, d, s);
    const Flow f = look_up(s);
    return f.conn->view_ == s.view ? process(*f.conn, f.direction, s) : process_with_copies(*f.conn, f.direction, s);
  }
  const std::uint64_t duplicates = stats_.duplicate_packets;
  novelty_ = novelty(c, d, s);
  Segment part = s;
  if (may_come_whole(c, s)) {  // the rest is a hole, which that copy can fill
    part.wire_payload = static_cast<std::uint32_t>(s.payload.size());
    part.flags &= static_cast<std::uint8_t>(~Segment::fin);
  }
  process(c, d, part);
  if (novelty_ == Novelty::copy) stats_.duplicate_packets = duplicates + 1;
  novelty_ = Novelty::retransmitted;
}

void TcpTable::add(const Segment& s, const Stamp& stamp, Flow* guess) {
  now_ = stamp;
  if (++stats_.packets % 64 == 0 && live_ >= many_connections && options_.memory_hook)
    options_.memory_hook(MemoryHint::many_connections);
  if (!stalled_.empty()) [[unlikely]]
    expire_stalled();
  if (!lingering_.empty()) [[unlikely]]
    close_lingering();
  Flow& f = guess != nullptr ? *guess : recent_[(s.source.port * 0x9e3779b1u + s.destination.port * 0x85ebca6bu) >> 24];
  // With equal ports it may talk to itself: then both directions fit.
  if (f.conn == nullptr || f.conn->number_ == Direction::none || !same_end(f.conn->ends_[f.direction], s.source) ||
      !same_end(f.conn->ends_[1 - f.direction], s.destination) || s.source.port == s.destination.port) [[unlikely]]
    f = look_up(s);
  if (f.conn->view_ != s.view) [[unlikely]] {
    process_with_copies(*f.conn, f.direction, s);
  } else {
    process(*f.conn, f.direction, s);
  }
  if (waits_.active()) [[unlikely]] {
    release_events();
    waits_.finish_packet();
  }
}

[[gnu::noinline]] void TcpTable::out_of_turn(Conn* c, int d, const Segment& s) {
  if (c->view_ == s.view && foreign(*c, d, s) && release_addresses(*c, s)) {
    const Flow f = look_up(s);
    return process_with_copies(*f.conn, f.direction, s);
  }
  const Direction& me = c->directions_[d];
  const bool copy = !s.has(Segment::syn) && (is_late_copy(me, s) || is_prompt_copy(me, s));
  const Novelty usual = std::exchange(novelty_, copy ? Novelty::copy : novelty_);
  if (copy) ++stats_.duplicate_packets;
  follow(c, d, s);
  novelty_ = usual;
}

/// What the segment does to its connection, which it may replace by a new one.
inline void TcpTable::follow(Conn* c, int d, const Segment& s) {
  check_segment_time(*c, d, s);
  bool strange = false;
  if (s.has(Segment::syn)) {
    Conn* now = on_syn(*c, d, s);
    if (now == nullptr) {
      ++stats_.stray_packets;
      return;
    }
    if (now != c) d = 0;
    c = now;
  } else if (!s.has(Segment::rst) && (strange = stray(*c, d, s)) && !straggler(*c, d, s) &&
             (c->closed_ || second_stray(*c, d, s))) {
    c = &reopen(*c, d, s);
    d = 0;
    strange = false;
  } else if (continues_closed(*c, d, s)) {
    if (d == c->reset_from_) ++stats_.ignored_resets;
    c = &reopen(*c, d, s);
    d = 0;
  }
  Direction& me = c->directions_[d];
  if (c->closed_ || strange) {
    if (strange) ++stats_.stray_packets;
    if (c->closed_ && novelty_ == Novelty::retransmitted) stats_.retransmitted_bytes += s.wire_payload;
    return;
  }
  ++me.packets;
  me.last_arrival = c->arrivals_;
  if (novelty_ != Novelty::copy) c->last_ = now_;
  if (s.has(Segment::rst)) {
    on_rst(*c, d, s);
    return update_wait(*c);
  }
  if (c->reset_) check_reset(*c, d, s);
  if (tells_segments_) tell(*c, d, s, false);
  if (s.has(Segment::ack)) on_ack(*c, d, s);
  if (s.wire_payload != 0 || s.has(Segment::fin)) {
    on_payload(*c, d, s);
  } else if (!s.has(Segment::syn)) {
    const std::uint64_t at = me.known ? me.position(s.seq) : Direction::first_position(s.seq);
    me.sent(at, at);
  }
  if (c->troubled_) drain(*c);
  const Direction& peer = c->directions_[1 - d];
  index_.update(*c);
  if (me.ended && peer.ended) return close(*c, CloseReason::fin);
  if (me.fin != Direction::none && peer.fin != Direction::none) linger(*c);
  update_wait(*c);
}

Conn& TcpTable::open(const ConnKey& key, const Segment& s, bool swapped) {
  if (live_ >= options_.max_connections) make_room();
  if (silent_count_ >= options_.max_silent) {
    ++stats_.silent_evicted;
    evict_silent();
  }
  Conn* c = nullptr;
  if (free_.empty()) {
    c = all_.emplace_back(std::make_unique<Conn>()).get();
  } else {
    c = free_.back();
    free_.pop_back();
    *c = Conn();
  }
  c->number_ = next_number_++;
  c->key_ = key;
  c->ends_ = {s.source, s.destination};
  c->swapped_ = swapped;
  c->first_ = c->last_ = now_;
  c->view_ = c->first_view_ = s.view;
  c->selected = s.selected;
  c->redacted = s.redacted;
  table_[key] = c;
  ++live_;
  ++silent_count_;
  while (!silent_.empty() && !silent(silent_.front())) silent_.pop_front();
  silent_.push_back({0, c, c->number_});
  if (silent_.size() > 4 * options_.max_silent) std::erase_if(silent_, [](const Reference& r) { return !silent(r); });
  ++stats_.conversations;
  if (forgot_closed_ && (!s.has(Segment::syn) || s.has(Segment::ack))) ++stats_.maybe_old;
  touch(*c);
  handler_.on_open(*c, now_);
  return *c;
}

bool TcpTable::silent(const Reference& r) noexcept {
  return r.conn->number_ == r.number && !r.conn->closed_ && r.conn->silent_;
}

void TcpTable::evict(Conn& c) {
  close(c, CloseReason::evicted);
  forget(c);
}

/// Evicts the idlest connections, and those of high interest only if there are too few others. The most recently active
/// ones are spared, because a new connection has yet to show its protocol. A sixteenth of the table is freed at once,
/// so that the search costs a constant time for each new connection.
void TcpTable::make_room() {
  const std::size_t spared = live_ / 16;
  const std::size_t kept = live_ - std::max<std::size_t>(spared, 1);
  for (const bool evicts_any : {false, true}) {
    Conn* next = oldest_;
    for (std::size_t left = live_; left > spared && live_ > kept; --left) {
      Conn& c = *std::exchange(next, next->newer_);
      const Interest interest = handler_.interest(c);
      if (interest == Interest::high && !evicts_any) continue;
      if (interest != Interest::none) ++stats_.evicted;
      evict(c);
    }
  }
}

/// There is one.
void TcpTable::evict_silent() {
  while (!silent(silent_.front())) silent_.pop_front();
  Conn& c = *silent_.front().conn;
  silent_.pop_front();
  evict(c);
}

/// The same addresses and ports, another connection.
Conn& TcpTable::reopen(Conn& old, int d, const Segment& s) {
  ConnKey key;
  const bool swapped = make_key(s, key);
  const auto before = [&](int i) -> const Direction& { return old.directions_[d ^ i]; };
  const std::uint32_t isn[2] = {before(0).isn, before(1).isn};
  const std::uint32_t high[2] = {static_cast<std::uint32_t>(before(0).high), static_cast<std::uint32_t>(before(1).high)};
  const bool syn[2] = {before(0).syn, before(1).syn}, known[2] = {before(0).known, before(1).known};
  if (!old.closed_) close(old, CloseReason::reused);
  forget(old);
  Conn& c = open(key, s, swapped);
  for (int i = 0; i < 2; ++i) {
    c.old_isn_[i] = isn[i];
    c.old_high_[i] = high[i];
    c.old_syn_[i] = syn[i];
    c.old_known_[i] = known[i];
  }
  c.arrivals_ = 1;
  return c;
}

/// Everything that waits comes out, the handler hears the end; the entry stays for stragglers.
void TcpTable::close(Conn& c, CloseReason reason) {
  finish_streams(c);
  c.closed_ = true;
  waits_.release(c.wait_);
  handler_.on_close(c, reason, c.lingers_ || c.reset_ ? c.last_ : now_);
  for (Direction& d : c.directions_) d.backlog.reset();
  unlink(c);
  --live_;
  if (c.silent_) --silent_count_;
  closed_.push_back({0, &c, c.number_});
  while (closed_.size() > options_.max_closed) {
    const Reference r = closed_.front();
    closed_.pop_front();
    if (r.conn == &c || r.conn->number_ != r.number || !r.conn->closed_) continue;
    forget(*r.conn);
    forgot_closed_ = true;
  }
}

void TcpTable::forget(Conn& c) {
  table_.erase(c.key_);
  if (c.copies_) {
    for (const Copies::Alias& alias : c.copies_->aliases)
      if (const auto at = table_.find(alias.key); at != table_.end() && at->second == &c) table_.erase(at);
  }
  index_.remove(c);
  c.number_ = Direction::none;
  free_.push_back(&c);
}

[[gnu::always_inline]] inline void TcpTable::touch(Conn& c) {
  if (newest_ == &c) return;
  if (c.newer_ != nullptr) {  // else it is new
    c.newer_->older_ = c.older_;
    (c.older_ != nullptr ? c.older_->newer_ : oldest_) = std::exchange(c.newer_, nullptr);
  }
  (newest_ != nullptr ? newest_->newer_ : oldest_) = &c;
  c.older_ = std::exchange(newest_, &c);
}

void TcpTable::unlink(Conn& c) {
  if (c.newer_ != nullptr) c.newer_->older_ = c.older_;
  if (c.older_ != nullptr) c.older_->newer_ = c.newer_;
  if (newest_ == &c) newest_ = c.older_;
  if (oldest_ == &c) oldest_ = c.newer_;
  c.newer_ = c.older_ = nullptr;
}

/// It is over, but packets of it may be out of place.
void TcpTable::linger(Conn& c) {
  if (c.lingers_) return;
  c.lingers_ = true;
  c.ending_ = {now_, c.arrivals_};
  c.linger_until_ = stats_.packets + options_.linger_packets;
  lingering_.push_back({c.linger_until_, &c, c.number_});
}

void TcpTable::close_lingering() {
  while (!lingering_.empty() && lingering_.front().due <= stats_.packets) {
    const Reference r = lingering_.front();
    lingering_.pop_front();
    Conn& c = *r.conn;
    if (c.number_ == r.number && !c.closed_ && c.lingers_ && c.linger_until_ == r.due) close_ended(c);
  }
}

void TcpTable::close_ended(Conn& c) { close(c, c.reset_ ? CloseReason::reset : CloseReason::fin); }

void TcpTable::finish() {
  constexpr std::size_t steps = StreamHandler::prefetch_steps;
  std::vector<Flow> live;
  live.reserve(live_ + steps);
  for (const auto& c : all_)
    if (!c->closed_) live.push_back({c.get(), 1});
  const auto number = [](const Flow& f) { return f.conn->number(); };
  if (!std::ranges::is_sorted(live, {}, number)) std::ranges::sort(live, {}, number);
  live.resize(live.size() + steps);
  for (std::span rest(live); rest.size() > steps; rest = rest.subspan(1)) {
    if (const Conn* later = rest.size() > steps + 1 ? rest[steps + 1].conn : nullptr) prefetch_object(later);
    handler_.prefetch(rest.subspan<1, steps>());
    Conn& c = *rest.front().conn;
    if (!c.closed_) close(c, c.reset_ ? CloseReason::reset : CloseReason::capture_end);
    if (waits_.active()) release_events();
  }
}

}  // namespace kparse::capture
