// SPDX-License-Identifier: MIT
#include "lint/conversations.h"

#include <algorithm>
#include <utility>

#include "kparse/api_key.h"
#include "kparse/between_brokers.h"
#include "kparse/node.h"
#include "kparse/prefetch.h"
#include "kparse/walker.h"

namespace kparse::lint {
namespace {

namespace fetch = node::fetch_request;

/// Of a Request or Response: API and version in the low 24 bits, or 0 where it can't be routine.
template <class M>
std::uint32_t likeness(const M& m) noexcept {
  if (m.api_key < 0 || m.api_key > api_key::fetch || !m.known || !m.header_whole || !m.frame.whole() ||
      m.frame.size > routine_frame)
    return 0;
  return static_cast<std::uint32_t>(m.api_key + 1) << 16 | static_cast<std::uint16_t>(m.version);
}
Routine routine_of_api(std::int16_t key) noexcept { return key == api_key::fetch ? Routine::fetch : Routine::produce; }

struct ReplicaSink : Sink {
  std::int64_t replica = -1;
  void integer(NodeId, std::int64_t v, Bytes) noexcept { replica = std::max(replica, v); }
};

Interest replica_interest() {
  Interest i = Interest::nothing();
  i.add(fetch::replica_id);
  i.add(fetch::replica_state::replica_id);
  return i;
}

}  // namespace

Conversations::Conversations() : fetch_replica_(replica_interest()) {}

Held& Conversations::look_up(const ConversationInfo& info) {
  Held*& recent = recent_[info.number % recent_.size()];
  if (recent && recent->conn.number == info.number) return *(newest_ = recent);
  std::unique_ptr<Held>& h = table_[info.number];
  if (!h) {
    h = std::make_unique<Held>();
    h->conn.info = &info;
    h->conn.delivery = &h->delivery;
    h->conn.number = info.number;
    if (free_slots_.empty()) {
      h->conn.slot = slots_++;
    } else {
      h->conn.slot = free_slots_.back();
      free_slots_.pop_back();
    }
  }
  return *(newest_ = recent = h.get());
}

const Held* Conversations::find(std::uint64_t number) const noexcept {
  const auto at = table_.find(number);
  return at == table_.end() ? nullptr : at->second.get();
}

void Conversations::prefetch(const ConversationInfo& info, int step) const noexcept {
  Held* const& h = recent_[info.number % recent_.size()];
  if (step == 0) return prefetch_object(&h);
  if (!h) return;
  if (step == 1) return prefetch_object(h);
  if (h->conn.outstanding.empty()) return;
  prefetch_bytes<2 * sizeof(Asked)>(&h->conn.outstanding.front());
  prefetch_bytes<2 * sizeof(Asked)>(&h->conn.outstanding.back());
}

std::vector<const Conn*> Conversations::waiting() const {
  std::vector<const Conn*> found;
  for (const auto& [number, held] : table_)
    if (!held->conn.outstanding.empty()) found.push_back(&held->conn);
  std::ranges::sort(found, {}, &Conn::number);
  return found;
}

void Conversations::drop(std::uint64_t number) {
  const auto at = table_.find(number);
  if (at == table_.end()) return;
  free_slots_.push_back(at->second->conn.slot);
  table_.erase(at);
  newest_ = recent_[number % recent_.size()] = nullptr;
}

Routine Conversations::segment(Held& h, const SegmentSeen& s) {
  Conn& c = h.conn;
  const auto d = static_cast<std::size_t>(s.direction);
  c.last = s.at;
  h.delivery.add(s);
  if (s.reset_ignored) [[unlikely]]
    std::ranges::replace(c.end, End::rst, End::open);
  if (!s.duplicate) {
    c.quiet_ns = s.at.time_ns - h.heard_ns.value_or(s.at.time_ns);
    h.heard_ns = s.at.time_ns;
    if (s.length > 0 && !s.keepalive) ++c.data_segments[d];
  }
  if (h.started[d] && h.had_data && c.kafka && (s.flags & ~SegmentSeen::psh) == SegmentSeen::ack && !s.duplicate &&
      !s.again && !s.keepalive && s.missing == 0 && s.window > 0 && c.quiet_ns < routine_quiet_s * 1'000'000'000)
    return Routine::segment;
  h.had_data = h.had_data || s.length > 0;
  if (!h.started[d]) {
    if (!c.segments) c.opened = s.at;
    c.segments = true;
    h.started[d] = true;
    h.syn[d] = s.has(SegmentSeen::syn);
    c.from_syn = h.syn[0] && h.syn[1];
    c.any_syn = h.syn[0] || h.syn[1];
  }
  if (c.end[d] == End::open && (s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst))) {
    c.end[d] = s.has(SegmentSeen::rst) ? End::rst : End::fin;
    c.ended[d] = s.at;
  }
  return Routine::no;
}

void Conversations::learn_replica(Conn& c, const Request& r) {
  if (r.version < 15 && !r.body.empty() && r.body[0] >= 0x80) return;  // it stands first, and is negative
  ReplicaSink sink;
  (void)walk(fetch_replica_.require(*r.api->request, r.version), r.body, sink);
  c.inter_broker = sink.replica >= 0;
}

Routine Conversations::request(Held& h, const Request& r) {
  Conn& c = h.conn;
  ++c.requests;
  if (!r.client_id_null || c.requests == 1) {
    c.client_id_null = r.client_id_null;
    if (!same_text(c.client_id, kept_name(r.client_id))) {
      c.client_id = kept_name(r.client_id);
      c.spots = {};
      c.client_number = 0;
      h.usual_request = 0;
    }
  }
  if (const std::int64_t since = std::max(c.last_request.time_ns, h.answered_ns);
      r.frame.first.time_ns - since >= Conn::least_pause_ns) {
    c.paused_ns = since;
    c.resumed_ns = r.frame.first.time_ns;
  }
  c.last_request = r.frame.first;
  c.waits = r.answer_expected;
  if (r.frame.whole()) c.last_whole[static_cast<std::size_t>(Side::client)] = r.frame.first.packet;
  c.highest_id = r.answer_expected && r.header_whole && r.correlation_id > h.highest_id;
  if (c.highest_id) h.highest_id = r.correlation_id;

  std::uint32_t like = r.client_id.size() <= max_name ? likeness(r) : 0;
  if (like != 0) {
    like |= std::uint32_t{r.answer_expected} << 24 | std::uint32_t{r.client_id_null} << 25;
  } else {
    c.inter_broker = c.inter_broker || between_brokers(r);
    c.sasl_seen = c.sasl_seen || r.api_key == api_key::sasl_handshake || r.api_key == api_key::sasl_authenticate;
  }
  if (r.api_key == api_key::fetch && !c.inter_broker && r.known) learn_replica(c, r);
  const bool usual = std::exchange(h.usual_request, like) == like && like != 0;
  const Routine routine = usual && (c.highest_id || !r.answer_expected) ? routine_of_api(r.api_key) : Routine::no;
  if (!r.answer_expected) return routine;
  if (c.outstanding.size() >= Conn::max_outstanding) {
    h.said_of.erase(c.outstanding.front().serial);
    c.outstanding.pop_front();
  }
  c.outstanding.push_back({.serial = r.serial,
                           .api = r.api,
                           .api_key = r.api_key,
                           .version = r.version,
                           .correlation_id = r.correlation_id,
                           .answer_expected = r.answer_expected,
                           .known = r.known,
                           .whole = r.frame.whole(),
                           .offset = r.frame.offset,
                           .size = r.frame.size,
                           .first = r.frame.first,
                           .completed = r.frame.completed});
  return routine;
}

Routine Conversations::response(Held& h, const Response& r) {
  Conn& c = h.conn;
  ++c.responses;
  h.answered_ns = r.frame.first.time_ns;
  if (r.frame.whole()) c.last_whole[static_cast<std::size_t>(Side::server)] = r.frame.first.packet;
  const std::uint32_t like = r.matched && r.expected && r.version == r.request_version ? likeness(r) : 0;
  if (like == 0) {
    h.break_routine();
    return Routine::no;
  }
  const bool in_turn = !c.outstanding.empty() && c.outstanding.front().serial == r.serial;
  return std::exchange(h.usual_response, like) == like && in_turn ? routine_of_api(r.api_key) : Routine::no;
}

bool Conversations::take(Held& h, std::uint64_t serial, Asked& out) {
  auto& waiting = h.conn.outstanding;
  if (!waiting.empty() && waiting.front().serial == serial) {
    out = waiting.front();
    waiting.pop_front();
    return true;
  }
  if (waiting.empty() || serial < waiting.front().serial) return false;
  const auto at = std::ranges::lower_bound(waiting, serial, {}, &Asked::serial);
  if (at == waiting.end() || at->serial != serial) return false;
  out = *at;
  waiting.erase(at);
  return true;
}

}  // namespace kparse::lint
