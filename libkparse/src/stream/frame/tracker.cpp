// SPDX-License-Identifier: MIT
#include "stream/frame/tracker.h"

#include <new>
#include <string>

#include "stream/frame/fit.h"
#include "stream/frame/head.h"
#include "stream/frame/pending.h"
#include "stream/frame/request_queue.h"
#include "stream/frame/produce_acks.h"
#include "stream/frame/sasl.h"
#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "kparse/same.h"
#include "kparse/varint.h"
#include "protocol/schema/secrets.h"

namespace kparse {

using frame::Fit;
using frame::Pending;
using frame::PendingTable;
using frame::RequestHead;
using frame::SaslPhase;

namespace {

constexpr std::uint32_t largest_received_token = 1u << 20;  // sasl.server.max.receive.size is 512 KiB

/// Beyond this a size found in a search is taken for something else.
std::size_t largest_answer(std::int16_t key) noexcept {
  if (key == api_key::fetch || key == api_key::fetch_snapshot || key == api_key::share_fetch) return 256u << 20;
  return key == api_key::api_versions || key == api_key::sasl_handshake || key == api_key::sasl_authenticate
             ? 64u << 10
             : 64u << 20;
}

/// librdkafka's mock broker writes this answer in a layout of its own: no error, then a list of triples.
bool broken_api_versions(Bytes after_id, std::size_t total) noexcept {
  return total >= 16 && total <= 4096 && after_id.size() == total && load_be<std::int16_t>(after_id.data()) == 0;
}

/// Of all frames of the run: next_frame() sets the rest.
[[gnu::always_inline]] inline void begin_run(const FrameRun& run, Frame& f) noexcept {
  f.from = run.from;
  f.first = run.first;
  f.last = run.last;
  f.completed = run.completed;
  f.offset_exact = run.offset_exact;
}

/// False: the frame at this place of the run isn't whole, or so long that its size may be the text of another protocol.
[[gnu::always_inline]] inline bool next_frame(const FrameRun& run, std::size_t at, Frame& f) noexcept {
  if (run.bytes.size() - at < 4) return false;
  f.size = load_be<std::uint32_t>(run.bytes.data() + at);
  if (f.size > run.bytes.size() - at - 4 || f.size > run.max_frame || f.size >= 16u << 20) [[unlikely]]
    return false;
  f.offset = run.offset + at;
  f.data = {run.bytes.data() + at + 4, f.size};
  return true;
}

}  // namespace

struct Tracker::State {
  explicit State(std::uint32_t max_pending) : pending(max_pending) {}

  /// The header of the request before, where more of its kind need no judging.
  struct Routine {
    const Api* api = nullptr;  // nullptr: there is none
    std::int16_t key = -1, version = -1, client_id_length = -1;
    std::uint16_t length = 0;
    std::uint32_t key_and_version = 0;
    bool flexible = false;  // it ends in a tag count of 0, and so does that of its answer
  };

  Routine routine;
  std::uint64_t serial = 0;
  std::string client_id;       // the newest that isn't null
  std::int32_t last_id = 0;
  bool last_named = false;     // the request before told its client id, in a whole header,
  bool last_null = false;      // which was null
  bool repeats = false;  // this client uses an id for several requests
  bool lossy = false;    // frames of either side may be missing
  bool early = true;     // no request that comes after authentication was seen
  bool draft_produce = false;
  const std::uint8_t* head_of = nullptr;  // where `head` stands; nullptr: it is of no use
  PendingTable pending;
  std::uint64_t responses_end = 0;  // the stream offset after the newest frame of the server; 0: unknown
  frame::RequestQueue queue;
  SaslPhase sasl;
  RequestHead head;  // the one read last, for plausible(): nearly always its frame is the next to come

  void fill(const Frame& f, const RequestHead& h, Request& r);
  void read_produce(Request& r, bool flexible) const noexcept;
  void answered(const Frame& f, const Pending& p, Response& r);
  [[nodiscard]] std::size_t find_after_loss(std::int32_t id, const Frame&);
  [[nodiscard]] std::size_t due(Bytes id_begin);
  [[nodiscard, gnu::noinline]] bool plausible_request(std::uint32_t size, Bytes begin) noexcept;
  [[nodiscard, gnu::noinline]] bool plausible_response(std::uint32_t size, Bytes begin);
  [[nodiscard]] Routine routine_of(const RequestHead&) const noexcept;
  [[nodiscard]] bool has_routine_header(Bytes) const noexcept;
  [[gnu::noinline, gnu::flatten]] std::size_t routine_requests(const FrameRun&, ConnectionHandler&);
  [[gnu::noinline]] std::size_t routine_responses(const FrameRun&, ConnectionHandler&);
  [[gnu::noinline]] void tell_unanswered(ConnectionHandler& handler) {
    for (std::uint64_t given_up = 0; pending.take_given_up(given_up);) handler.on_unanswered(given_up);
  }
};

[[gnu::always_inline]] inline void Tracker::State::read_produce(Request& r, bool flexible) const noexcept {
  r.draft_produce = draft_produce && draft_body_version(*r.api->request, r.version, r.body) != r.version;
  r.answer_expected = acks_of(r.body_version(), flexible, r.body) != 0;
}

[[gnu::always_inline]] inline void Tracker::State::fill(const Frame& f, const RequestHead& h, Request& r) {
  r.frame = f;
  r.header_whole = h.state == RequestHead::State::whole;
  r.serial = serial++;
  const bool named_before = last_named;
  last_named = r.header_whole && h.client_id_whole;
  if (!h.fixed_part) {
    r.answer_expected = true;
    return;
  }
  r.api = h.api;
  r.api_key = h.key;
  r.version = h.version;
  r.known = h.known;
  r.header_version = h.header_version;
  r.correlation_id = h.correlation_id;
  if (h.client_id_whole) {
    r.client_id = h.client_id;
    r.client_id_null = h.client_id_null;
    const bool same = h.client_id_null || same_text(h.client_id, client_id);
    r.same_client = same && named_before && h.client_id_null == last_null;
    last_null = h.client_id_null;
    if (!same) {
      r.client_id = client_id_without_secrets(h.api, h.client_id);
      last_named = last_named && r.client_id.size() == h.client_id.size();
      client_id.assign(r.client_id);
    }
  }
  if (r.header_whole) r.body = f.data.subspan(h.length);
  if (h.key == api_key::produce && h.api && r.header_whole && h.version >= 0)
    read_produce(r, request_header_version(*h.api, h.version) == 2);

  repeats = repeats || (r.serial > 0 && h.correlation_id == last_id);
  last_id = h.correlation_id;
  pending.push(r);
}

std::size_t Tracker::State::find_after_loss(std::int32_t id, const Frame& f) {
  const Bytes after_id = f.data.subspan(4);
  const std::size_t total = f.size - 4;
  const std::size_t first = pending.find(id, 0);
  if (first == PendingTable::none) return first;
  const bool several = pending.find(id, first + 1) != PendingTable::none;
  if (!several && !repeats) return first;
  // Order no longer tells which of them: time and the layout may.
  // Responses that are missing before this one went to the oldest requests. Their number is estimated from its size.
  const std::uint64_t gap = responses_end != 0 && f.offset > responses_end ? f.offset - responses_end : 0;
  const std::uint64_t missing = gap < 8 ? 0 : std::max<std::uint64_t>(1, gap / (total + 8));
  std::size_t at = first, best = PendingTable::none;
  for (unsigned tries = 0; at != PendingTable::none && tries < 8; ++tries, at = pending.find(id, at + 1)) {
    if (best != PendingTable::none && !pending.waits(at)) break;
    const Pending p = pending.at(at);
    if (p.first_ns > f.completed.time_ns) continue;
    int layout = 0;
    const bool known = p.api() && p.api()->request->versions.has(p.version);
    if (known && frame::fit_response(*p.api(), p.version, after_id, total, layout) == Fit::bad) continue;
    best = at;
    if (tries >= missing) break;
  }
  return best == PendingTable::none && several ? first : best;
}

/// The oldest request without an answer, if its id begins like this.
std::size_t Tracker::State::due(Bytes id_begin) {
  const std::size_t at = pending.oldest();
  if (at == PendingTable::none) return at;
  const auto id = static_cast<std::uint32_t>(pending.id(at));
  for (std::size_t n = 0; n < id_begin.size(); ++n)
    if (id_begin[n] != static_cast<std::uint8_t>(id >> (24 - 8 * n))) return PendingTable::none;
  return at;
}

Tracker::Tracker(std::uint32_t max_pending) : s_(new State(max_pending)) {}
Tracker::Tracker(std::uint32_t max_pending, bool draft_produce) : Tracker(max_pending) {
  s_->draft_produce = draft_produce;
}
Tracker::~Tracker() = default;
Tracker::Tracker(Tracker&&) noexcept = default;

Tracker::Got Tracker::client(const Frame& f, Request& r, SaslToken& t) {
  State& s = *s_;
  const bool read = s.head_of && s.head_of == f.data.data() && s.head.state == RequestHead::State::whole;
  s.head_of = nullptr;
  if (!read) s.head = frame::read_request_head(f.data, f.size);
  const RequestHead& h = s.head;
  s.routine = {};
  if (s.sasl.client_token(f, h, s.early, s.client_id)) {
    t.frame = f;
    t.mechanism = s.sasl.mechanism();
    return Got::token;
  }
  s.fill(f, h, r);
  if (r.api_key != api_key::api_versions && r.api_key != api_key::sasl_handshake &&
      r.api_key != api_key::sasl_authenticate)
    s.early = false;
  if (r.api_key == api_key::sasl_handshake && r.version == 0 && r.header_whole) s.sasl.asked(r.body, r.serial);
  s.routine = s.routine_of(h);
  return Got::message;
}

[[gnu::always_inline]] inline void Tracker::State::answered(const Frame& f, const Pending& p, Response& r) {
  r.api = p.api();
  const Bytes after_id = f.data.subspan(std::min<std::size_t>(f.data.size(), 4));
  if (!r.api) return;
  if (p.key == api_key::api_versions) r.version = frame::response_layout(*r.api, p.version, after_id, f.size - 4);
  r.known = r.api->response->versions.has(r.version);
  r.header_version = static_cast<std::int8_t>(p.version >= 0 ? response_header_version(*r.api, r.version) : 0);
  r.body = after_id;
  if (r.header_version >= 1) {
    bool cut = false;
    const std::size_t n = frame::tagged_length(after_id, f.size - 4, cut);
    r.body = n > 0 ? after_id.subspan(n) : Bytes{};
    r.header_whole = n > 0;
  }
}

Tracker::Got Tracker::server(const Frame& f, Response& r, SaslToken& t, bool may_wait) {
  State& s = *s_;
  const bool has_id = f.data.size() >= 4;
  const std::int32_t id = has_id ? load_be<std::int32_t>(f.data.data()) : 0;
  std::size_t at =
      has_id && f.size >= 4 ? (s.lossy ? s.find_after_loss(id, f) : s.pending.find(id, 0)) : PendingTable::none;
  s.responses_end = f.offset_exact ? std::max(s.responses_end, f.offset + 4 + f.size) : 0;
  // Whose id is damaged answers what is due: brokers answer in the order of the requests. After a loss that may be one that
  // nobody has seen, but then the client's next request mustn't lose its answer to this one where all have the same id.
  if (!has_id && f.size >= 4 && (!s.lossy || (s.repeats && s.pending.one_waits()))) at = s.due(f.data);
  if (at == PendingTable::none) {
    const bool handshake = s.early && f.whole() && frame::is_handshake_answer(f.data);
    if (handshake) s.sasl.implied(id);
    switch (handshake ? SaslPhase::ServerFrame::response : s.sasl.server_frame(f.data, may_wait)) {
      case SaslPhase::ServerFrame::token:
        t.frame = f;
        t.mechanism = s.sasl.mechanism();
        return Got::token;
      case SaslPhase::ServerFrame::unclear:
        return Got::unclear;
      case SaslPhase::ServerFrame::response:
        break;
    }
    const std::int64_t ahead = static_cast<std::int64_t>(id) - s.last_id;
    if (may_wait && has_id && !(handshake && s.lossy) && (!s.pending.waiting() || (ahead > 0 && ahead <= 16)))
      return Got::unclear;
  }
  r.frame = f;
  r.header_whole = has_id;
  r.correlation_id = id;
  if (at == PendingTable::none) {
    s.queue.add(r);
    return Got::message;
  }
  const Pending p = s.pending.at(at);
  s.pending.match(at, r);
  s.answered(f, p, r);
  s.pending.answer(at);
  s.queue.add(r);
  if (p.key == api_key::sasl_handshake && p.version == 0) {
    const bool refused = r.body.size() >= 2 && load_be<std::int16_t>(r.body.data()) != 0;
    s.sasl.answered(r.serial, !refused);
    s.routine = {};
  }
  return Got::message;
}

Tracker::State::Routine Tracker::State::routine_of(const RequestHead& h) const noexcept {
  const bool flexible = h.header_version == 2;
  if (!last_named || !h.known || h.length != 10 + h.client_id.size() + flexible || early ||
      sasl.client_may_send_token() || h.key == api_key::api_versions || h.key == api_key::sasl_handshake)
    return {};
  return {.api = h.api,
          .key = h.key,
          .version = h.version,
          .client_id_length = static_cast<std::int16_t>(h.client_id_null ? -1 : std::ssize(h.client_id)),
          .length = static_cast<std::uint16_t>(h.length),
          .key_and_version = static_cast<std::uint32_t>(h.key << 16 | h.version),
          .flexible = flexible};
}

[[gnu::always_inline]] inline bool Tracker::State::has_routine_header(Bytes b) const noexcept {
  if (b.size() < routine.length || load_be<std::uint32_t>(b.data()) != routine.key_and_version ||
      load_be<std::int16_t>(b.data() + 8) != routine.client_id_length) [[unlikely]]
    return false;
  if (!last_null && !same_text(text({b.data() + 10, client_id.size()}), client_id)) [[unlikely]]
    return false;
  return !routine.flexible || b[routine.length - 1] == 0;
}

std::size_t Tracker::State::routine_requests(const FrameRun& run, ConnectionHandler& handler) {
  Request r;
  begin_run(run, r.frame);
  r.api = routine.api;
  r.api_key = routine.key;
  r.version = routine.version;
  r.known = r.same_client = true;
  r.header_version = static_cast<std::int8_t>(1 + routine.flexible);
  r.client_id_null = last_null;
  const bool one_packet = run.first == run.completed && run.last == run.completed;
  std::size_t at = 0;
  for (; next_frame(run, at, r.frame) && has_routine_header(r.frame.data); at += 4 + r.frame.data.size()) {
    const Bytes b = r.frame.data;
    r.serial = serial++;
    r.correlation_id = load_be<std::int32_t>(b.data() + 4);
    r.client_id = text({b.data() + 10, last_null ? 0 : client_id.size()});
    r.body = b.subspan(routine.length);
    if (r.api_key == api_key::produce) read_produce(r, routine.flexible);
    if (r.correlation_id == last_id) [[unlikely]]
      repeats = true;
    last_id = r.correlation_id;
    pending.push_like(r, one_packet);
    handler.on_request(r);
    if (pending.any_given_up()) [[unlikely]]
      tell_unanswered(handler);
  }
  return at;
}

std::size_t Tracker::State::routine_responses(const FrameRun& run, ConnectionHandler& handler) {
  Response r;
  begin_run(run, r.frame);
  r.api = routine.api;
  r.api_key = routine.key;
  r.version = routine.version;
  r.known = true;
  r.header_version = routine.flexible;
  const std::size_t length = 4 + std::size_t{routine.flexible};
  std::size_t at = 0;
  for (; next_frame(run, at, r.frame) && r.frame.size >= length; at += 4 + r.frame.data.size()) {
    const Bytes b = r.frame.data;
    r.correlation_id = load_be<std::int32_t>(b.data());
    if (lossy && (!pending.due(r.correlation_id) || find_after_loss(r.correlation_id, r.frame) != 0)) [[unlikely]]
      break;
    if ((routine.flexible && b[4] != 0) || !pending.answer_first(r)) [[unlikely]]
      break;
    responses_end = run.offset_exact ? r.frame.offset + 4 + b.size() : 0;
    r.body = b.subspan(length);
    queue.add(r);
    handler.on_response(r);
    if (pending.any_given_up()) [[unlikely]]
      tell_unanswered(handler);
  }
  return at;
}

std::size_t Tracker::take_routine(const FrameRun& run, ConnectionHandler& handler) {
  if (!s_->routine.api) return 0;
  if (run.from == Side::server) return s_->routine_responses(run, handler);
  s_->head_of = nullptr;
  return s_->routine_requests(run, handler);
}

void Tracker::prefetch(Side side, int step) const noexcept {
  if (step == 0) return prefetch_bytes<224>(s_.get());  // as far as routine frames need it
  s_->pending.prefetch(side);
  if (side == Side::client) prefetch_bytes<1>(s_->client_id.data());
}

bool Tracker::plausible(Side side, std::uint32_t size, Bytes head) {
  if (side == Side::server) return s_->plausible_response(size, head);
  s_->head_of = nullptr;
  return (s_->routine.api && s_->has_routine_header(head)) || s_->plausible_request(size, head);
}

bool Tracker::State::plausible_response(std::uint32_t size, Bytes begin) {
  constexpr std::uint32_t largest_stray = 256u << 20;
  if (size < 4) return sasl.server_may_send_token();
  return begin.size() < 4 || size <= largest_stray || pending.has(load_be<std::int32_t>(begin.data()));
}

bool Tracker::State::plausible_request(std::uint32_t size, Bytes begin) noexcept {
  if (sasl.client_may_send_token() && size <= largest_received_token) return true;
  if (early && (frame::is_gssapi_token(begin, size) || frame::looks_like_token(Side::client, begin))) return true;
  const RequestHead& h = *new (&head) RequestHead(frame::read_request_head(begin, size));  // in place: no copy
  head_of = begin.data();
  if (h.state == RequestHead::State::bad) return false;
  if (!h.fixed_part) return true;
  const bool as_before = h.client_id_whole ? same_text(h.client_id, client_id) : client_id.starts_with(h.client_id);
  if (h.known) return as_before || frame::textual(h.client_id) || frame::has_credible_client_id(h);
  // Keys and versions newer than the tables are welcome where a client id stands behind them.
  const bool named = !h.client_id_null && !h.client_id.empty() && frame::printable(h.client_id);
  if (h.api && h.version > h.api->request->versions.hi) return named || h.client_id_null || begin.size() < 10;
  return named || begin.size() < 10;
}

bool Tracker::continues(Side side, std::uint32_t size, Bytes begin) const {
  if (side == Side::client) {
    const RequestHead h = frame::read_request_head(begin, size);
    return !h.known || h.state != RequestHead::State::whole || frame::fit_request(h, begin, size) != Fit::bad;
  }
  if (begin.size() < 4) return true;
  const auto id = load_be<std::int32_t>(begin.data());
  return !awaits(id) || fits(id, begin.subspan(4), size - 4) != Fits::no;
}

bool Tracker::token_at(Side side, Bytes content) const noexcept {
  const State& s = *s_;
  if (!frame::looks_like_token(side, content)) return false;
  if (side == Side::client) return s.early || s.sasl.client_may_send_token();
  return content.empty() ? s.sasl.server_owes_token() : s.sasl.server_token_due();  // four zeros may be anything
}

void Tracker::lost(Side) noexcept {
  s_->lossy = true;
  s_->head_of = nullptr;
}
void Tracker::finish() { s_->pending.give_up_all(); }
bool Tracker::take_unanswered(std::uint64_t& serial) noexcept { return s_->pending.take_given_up(serial); }
bool Tracker::awaits(std::int32_t id) const {
  const std::size_t at = s_->pending.find(id, 0);
  return at != PendingTable::none && !s_->pending.passed(at);
}
std::int32_t Tracker::newest_id() const noexcept { return s_->last_id; }
std::uint64_t Tracker::requests() const noexcept { return s_->serial; }
std::string_view Tracker::client_id() const noexcept { return s_->client_id; }

Tracker::Fits Tracker::fits(std::int32_t id, Bytes after_id, std::size_t total, std::size_t* sound) const {
  PendingTable& pending = s_->pending;
  Fits best = Fits::no;
  std::size_t at = pending.find(id, 0);
  for (int tries = 0; at != PendingTable::none && tries < 8; ++tries, at = pending.find(id, at + 1)) {
    const Pending p = pending.at(at);
    int layout = 0;
    if (pending.passed(at) || total > largest_answer(p.key)) continue;
    if (!p.api() || !p.api()->request->versions.has(p.version)) {
      best = Fits::roughly;
      continue;
    }
    switch (frame::fit_response(*p.api(), p.version, after_id, total, layout, sound)) {
      case Fit::exact:
        return Fits::exactly;
      case Fit::so_far:
        best = Fits::so_far;
        break;
      case Fit::surplus:
        best = Fits::roughly;
        break;
      case Fit::bad:
        if (p.key == api_key::api_versions && broken_api_versions(after_id, total)) best = Fits::roughly;
        break;
    }
  }
  return best;
}

}  // namespace kparse
