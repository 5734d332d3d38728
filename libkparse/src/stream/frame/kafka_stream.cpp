// SPDX-License-Identifier: MIT
#include "stream/frame/kafka_stream.h"

#include <algorithm>
#include <tuple>

#include "stream/frame/detect.h"
#include "stream/frame/guess.h"

namespace kparse::frame {
namespace {

using Edge = ResponseSeeker::Edge;

constexpr std::size_t index_of(Side side) noexcept { return static_cast<std::size_t>(side); }
constexpr Edge edge_at(StreamStart start) noexcept { return start.is_boundary ? Edge::none : Edge::first; }

/// A SASL token may be shorter than a correlation id.
std::optional<std::int32_t> id_of_response(const Frame& frame) noexcept {
  return frame.data.size() >= 4 ? std::optional(load_be<std::int32_t>(frame.data.data())) : std::nullopt;
}

}  // namespace

KafkaStream::KafkaStream(const ConnectionOptions& options, ConnectionHandler& handler, StreamStart client,
                         StreamStart server)
    : handler_(handler),
      has_fast_path_(options.short_cut),
      client_(Side::client, *this, client, options),
      server_(Side::server, *this, server, options),
      matcher_(options),
      starts_{client, server},
      edges_{edge_at(client), edge_at(server)} {
  if (client.is_boundary) return;
  requests_at_loss_ = 0;
  matcher_.note_missed_start();
}

inline void KafkaStream::begin_packet(const Stamp& now) {
  newest_packet_ = now;
  if (!early_responses_.empty() || server_may_search_) [[unlikely]]
    revisit_responses(now);
}

void KafkaStream::data(Side side, std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now) {
  if (has_ended_[index_of(side)]) return;
  begin_packet(now);
  if (side == Side::client) {
    is_client_seen_ = true;
    return client_.data(offset, bytes, carried, now);
  }
  if (client_searches_) [[unlikely]]
    confirm_by_response(bytes, now);
  server_.data(offset, bytes, carried, now);
  server_may_search_ = server_.is_searching();
}

bool KafkaStream::on_frame(const Frame& frame) {
  if (frame.from == Side::client) {
    on_client_frame(frame);
    return true;
  }
  const Outcome outcome = on_server_frame(frame, true, true);
  if (outcome == Outcome::waits_for_request) early_responses_.push(frame);
  return outcome != Outcome::refuted;
}

void KafkaStream::on_client_frame(const Frame& frame) {
  if (!early_responses_.empty() || server_may_search_) [[unlikely]]
    release_responses_with_its_id(frame);
  Request request;
  SaslToken token;
  if (matcher_.read_client_frame(frame, request, token) == RequestMatcher::Kind::token) {
    handler_.on_sasl(token);
  } else {
    if (!early_responses_.empty()) release_responses_before(request);
    handler_.on_request(request);
  }
  if (!early_responses_.empty()) release_responses(true);
  matcher_.report_unanswered(handler_);
}

// A frame without a request is a response whose request is late or lost, or else the result of a wrong size.
KafkaStream::Outcome KafkaStream::on_server_frame(const Frame& frame, bool may_wait, bool may_refute) {
  Response response;
  SaslToken token;
  const RequestMatcher::Kind kind = matcher_.read_server_frame(frame, response, token, may_wait);
  if (kind == RequestMatcher::Kind::token) {
    handler_.on_sasl(token);
  } else {
    if (!response.matched) {
      if (may_refute && is_client_seen_ && frame.whole() && response_seeker_.holds_answer(frame.data, matcher_))
        return Outcome::refuted;
      if (kind == RequestMatcher::Kind::unclear) return Outcome::waits_for_request;
      if (frame.whole() && frame.data.size() > 4) response.guess = guess_response(frame.data.subspan(4));
    }
    handler_.on_response(response);
  }
  matcher_.report_unanswered(handler_);
  return Outcome::reported;
}

void KafkaStream::begin_missed(Side side) {
  StreamStart& start = starts_[index_of(side)];
  if (!start.is_boundary || splitter_of(side).next_offset() != start.offset) return;  // Its data has come.
  splitter_of(side).doubt_start();
  start.is_boundary = false;
  if (side == Side::client) {
    requests_at_loss_ = 0;
    matcher_.note_missed_start();
  }
  edges_[index_of(side)] = Edge::first;
  server_may_search_ = true;
}

void KafkaStream::missing(Side side, const Missing& gap, Stamp now) {
  if (has_ended_[index_of(side)]) return;
  begin_packet(now);
  if (side == Side::client) is_client_seen_ = true;
  if (gap.wire > 0) handler_.on_gap({side, gap.offset, gap.wire, gap.shown, gap.cut});
  if (gap.bytes == 0) return;
  if (side == Side::server) confirm_by_response({}, now);
  matcher_.note_loss();
  is_before_loss_ = side == Side::client && !gap.cut;
  splitter_of(side).missing(gap, now);
  is_before_loss_ = false;
  edges_[index_of(side)] = Edge::gap;
  server_may_search_ = true;
}

void KafkaStream::end(Side side, Stamp now) {
  if (has_ended_[index_of(side)]) return;
  begin_packet(now);
  has_ended_[index_of(side)] = true;
  splitter_of(side).end(now);
  server_may_search_ = true;
}

void KafkaStream::settle(Stamp now) {
  client_.search(now, true);
  server_.search(now, true);
  release_responses(false);
  matcher_.report_unanswered(handler_);
}

void KafkaStream::finish(Stamp now) {
  // What is incomplete has been so since the last packet that brought something.
  if (newest_packet_ != Stamp{}) now = newest_packet_;
  end(Side::client, now);
  end(Side::server, now);
  release_responses(false);
  matcher_.give_up_all();
  matcher_.report_unanswered(handler_);
}

void KafkaStream::prefetch(Side side, int step) const noexcept {
  if (step == 0) return prefetch_bytes<576>(this);  // As far as the fast path reads.
  matcher_.prefetch(side);
  (side == Side::client ? client_ : server_).prefetch();
}

bool KafkaStream::is_plausible(Side side, Bytes start) {
  return matcher_.is_plausible(side, load_be<std::uint32_t>(start.data()), start.subspan(4)) &&
         (start[0] == 0 || !name_foreign(start).sure);
}

bool KafkaStream::can_have_its_size(Side side, Bytes start) {
  return matcher_.can_have_size(side, load_be<std::uint32_t>(start.data()), start.subspan(4));
}

Sought KafkaStream::search(Side side, Bytes window, bool is_final) {
  Edge& edge = edges_[index_of(side)];
  if (!is_search_early_) return search_window(side, window, is_final);
  const auto before = std::tuple(request_seeker_, provisional_, window_begins_packet_, response_seeker_, edge);
  const Sought result = search_window(side, window, is_final);
  if (result.found) return result;
  std::tie(request_seeker_, provisional_, window_begins_packet_, response_seeker_, edge) = before;
  return {};
}

Sought KafkaStream::search_window(Side side, Bytes window, bool is_final) {
  constexpr std::uint32_t largest_token = 64U << 10;
  Edge& edge = edges_[index_of(side)];
  if (edge == Edge::gap && window.size() >= 4 && (side == Side::server || !provisional_)) {
    const auto size = load_be<std::uint32_t>(window.data());
    if (size <= largest_token && size <= window.size() - 4 && matcher_.expects_token(side, window.subspan(4, size))) {
      if (side == Side::client) client_searches_ = false;
      return {0, true};
    }
  }
  const Sought result = side == Side::client
                            ? search_request(window, is_final)
                            : response_seeker_.seek(window, is_final, matcher_, !is_client_seen_, edge);
  if (side == Side::client) client_searches_ = !result.found;
  if (result.drop > 0 || result.found || is_final) edge = Edge::none;
  return result;
}

Sought KafkaStream::search_request(Bytes window, bool is_final) {
  using Next = ProvisionalBoundary::Next;
  using Kind = ProvisionalBoundary::Result::Kind;
  Next next = is_server_sending_ ? Next::server_sends : Next::more;
  if (is_final) next = is_search_early_ ? Next::pause : is_before_loss_ ? Next::loss : Next::end;
  std::size_t dropped = 0;
  const auto drop = [&](std::size_t bytes) {
    dropped += bytes;
    window = window.subspan(bytes);
    window_begins_packet_ = window.size() == client_.newest_packet_size() || (bytes == 0 && window_begins_packet_);
  };
  while (true) {
    if (!provisional_) {
      const Sought candidate = request_seeker_.seek(window, is_final, matcher_.client_id());
      drop(candidate.drop);
      if (!candidate.found) return {dropped, false};
      ProvisionalBoundary& found = provisional_.emplace(window, window_begins_packet_, matcher_);
      if (early_responses_.has(found.correlation_id())) found.note_response();
      // A very short request is found only with the next one, and so after its response.
      if (window_begins_packet_) found.look_for_response(server_.window());
    }
    const bool is_server_seen = server_.next_offset() != starts_[index_of(Side::server)].offset;
    const auto [kind, refuted_bytes] = provisional_.value().check(window, next, is_server_seen);
    if (kind == Kind::pending) return {dropped, false};
    provisional_.reset();
    if (kind == Kind::confirmed) {
      window_begins_packet_ = false;
      return {dropped, true};
    }
    drop(refuted_bytes);
  }
}

void KafkaStream::confirm_by_response(Bytes from_server, const Stamp& now) {
  if (!provisional_) return;
  provisional_->look_for_response(from_server);
  is_server_sending_ = true;
  client_.search(now, false);
  is_server_sending_ = false;
}

void KafkaStream::on_window_dropped(Side side) noexcept {
  edges_[index_of(side)] = Edge::none;
  if (side == Side::server) {
    response_seeker_ = {};
  } else {
    request_seeker_ = {};
    provisional_.reset();
    window_begins_packet_ = false;
  }
}

void KafkaStream::end_search_early(MessageSplitter& splitter, Stamp now) {
  is_search_early_ = true;
  splitter.stop_waiting(now);
  is_search_early_ = false;
}

void KafkaStream::on_boundary_lost(Side side, std::uint64_t offset, Bytes rest, Stamp now) {
  matcher_.note_loss();
  const StreamStart& start = starts_[index_of(side)];
  handler_.on_not_a_frame({.from = side,
                           .offset = offset,
                           .bytes = rest.first(std::min(rest.size(), NotAFrame::most)),
                           .kafka = true,
                           .first = start.is_boundary && offset == start.offset,
                           .at = now});
  if (has_named_other_protocol_) return;
  if (const Foreign other = name_foreign(rest); other.sure) {
    has_named_other_protocol_ = true;
    handler_.on_other(side, other.what, now);
  }
}

void KafkaStream::on_boundary_found(Side side, std::uint64_t skipped, Stamp now) {
  matcher_.note_loss();
  if (side == Side::client) requests_at_loss_ = matcher_.requests();
  handler_.on_resync(side, skipped, now);
}

const Stamp* KafkaStream::oldest_held() const noexcept {
  const Stamp* oldest = early_responses_.empty() ? nullptr : &early_responses_.front().completed;
  for (const Stamp* since : {client_.held_since(), server_.held_since()}) {
    if (since == nullptr) continue;
    if (oldest == nullptr ||
        (since->file == oldest->file ? since->packet < oldest->packet : since->time_ns < oldest->time_ns))
      oldest = since;
  }
  return oldest;
}

void KafkaStream::stop_waiting(Stamp now) {
  const Stamp* const oldest = held_since();
  if (oldest == nullptr) return;
  for (MessageSplitter* splitter : {&client_, &server_})
    if (oldest == splitter->held_since()) return end_search_early(*splitter, now);
  release_oldest_response();
  release_responses(true);
}

/// Bytes that the server's search has passed over may be the response to a request that has come since.
void KafkaStream::revisit_responses(const Stamp& now) {
  while (early_responses_.full(now.time_ns, is_client_seen_ || starts_[index_of(Side::client)].is_boundary))
    release_oldest_response();
  server_may_search_ = server_.is_searching();
  if (!server_may_search_ || requests_at_search_ == matcher_.requests() || searched_at_ == now) return;
  requests_at_search_ = matcher_.requests();
  searched_at_ = now;
  server_.search(now, false);
}

void KafkaStream::release_oldest_response() {
  (void)on_server_frame(early_responses_.front(), false);
  early_responses_.pop();
}

void KafkaStream::release_responses(bool may_wait) {
  while (!early_responses_.empty() && on_server_frame(early_responses_.front(), may_wait) == Outcome::reported)
    early_responses_.pop();
}

/// Held responses that precede the one for this request belong to requests that the capture lacks.
void KafkaStream::release_responses_before(const Request& request) {
  constexpr std::int64_t most_late_requests = 64;
  if (!request.answer_expected || !request.header_whole) return;
  const bool has_response = early_responses_.has(request.correlation_id);
  while (!early_responses_.empty()) {
    if (const auto id = id_of_response(early_responses_.front())) {
      // Late requests come one by one, so the responses to the next ones go on waiting.
      const std::int64_t ahead = std::int64_t{*id} - request.correlation_id;
      if ((has_response && matcher_.awaits(*id)) || (ahead > 0 && ahead <= most_late_requests)) return;
    }
    release_oldest_response();
  }
}

// A response that precedes a request with its correlation id was usually just captured out of order. But some clients
// give all requests one id, and then it belongs to a request that the capture lacks. Matching it with this request
// would shift every later pair too.
void KafkaStream::release_responses_with_its_id(const Frame& request) {
  if (!requests_at_loss_ || request.data.size() < 8) return;
  // Long after the missing requests, reordering is the likelier reason for a small lead.
  const std::int64_t tolerance_ns = matcher_.requests() - *requests_at_loss_ < 2 ? 0 : 1'000'000;
  const auto id = load_be<std::int32_t>(request.data.data() + 4);
  const bool is_first = matcher_.requests() == 0;
  // A client that counts its requests has passed 0 on a connection that was already open.
  if (is_first ? id != 0 && id != -1 : id != matcher_.newest_id()) return;
  if (is_first && server_.held_since() != nullptr) end_search_early(server_, request.completed);
  while (early_responses_.has(id) && request.first.time_ns - early_responses_.front().last.time_ns >= tolerance_ns)
    release_oldest_response();
}

}  // namespace kparse::frame
