// SPDX-License-Identifier: MIT
#include "stream/frame/request_matcher.h"

#include <new>

#include "kparse/api_key.h"
#include "kparse/decode.h"
#include "kparse/same.h"
#include "protocol/schema/secrets.h"
#include "stream/frame/fit.h"
#include "stream/frame/guess.h"
#include "stream/frame/produce_acks.h"

namespace kparse::frame {
namespace {

constexpr std::size_t client_id_at = 10;  ///< After the API, the version, the correlation id and a length.
constexpr unsigned most_candidates = 8;   ///< Of the requests with one correlation id, so that the work is bounded.

/// A search takes a larger size for something else.
std::size_t largest_response(std::int16_t key) noexcept {
  if (key == api_key::fetch || key == api_key::fetch_snapshot || key == api_key::share_fetch) return 256U << 20;
  const bool is_short =
      key == api_key::api_versions || key == api_key::sasl_handshake || key == api_key::sasl_authenticate;
  return is_short ? 64U << 10 : 64U << 20;
}

/// librdkafka's mock broker has its own layout for ApiVersions: no error, and then a list of triples.
bool is_mock_api_versions(Bytes after_id, std::size_t total) noexcept {
  return total >= 16 && total <= 4096 && after_id.size() == total && load_be<std::int16_t>(after_id.data()) == 0;
}

[[gnu::always_inline]] inline void begin_run(const FrameRun& run, Frame& frame) noexcept {
  frame.from = run.from;
  frame.first = run.first;
  frame.last = run.last;
  frame.completed = run.completed;
  frame.offset_exact = run.offset_exact;
}

/// False if the frame at `at` is incomplete, or so long that its size may be the text of another protocol.
[[gnu::always_inline]] inline bool next_frame(const FrameRun& run, std::size_t at, Frame& frame) noexcept {
  if (run.bytes.size() - at < 4) return false;
  frame.size = load_be<std::uint32_t>(run.bytes.data() + at);
  if (frame.size > run.bytes.size() - at - 4 || frame.size > run.max_frame || frame.size >= 16U << 20) [[unlikely]]
    return false;
  frame.offset = run.offset + at;
  frame.data = {run.bytes.data() + at + 4, frame.size};
  return true;
}

[[gnu::always_inline]] inline void copy_api(const RequestHead& header, Request& request) noexcept {
  request.api = header.api;
  request.api_key = header.key;
  request.version = header.version;
  request.known = header.known;
  request.header_version = header.header_version;
}

/// Fit::surplus if the layout is not known.
Fit fit_as_response_to(const Pending& request, Bytes after_id, std::size_t total, std::size_t* well_formed = nullptr) {
  if (request.api() == nullptr || !request.api()->request->versions.has(request.version)) return Fit::surplus;
  int layout = 0;
  return fit_response(*request.api(), request.version, after_id, total, layout, well_formed);
}

Fit fit_as_response_to(const Pending& request, const Frame& response) {
  return fit_as_response_to(request, response.data.subspan(4), response.size - 4);
}

bool is_of_some_api(const Frame& response) { return response.whole() && guess_response(response.data.subspan(4)) >= 0; }

void read_response_header(const Pending& request, Response& response) {
  response.api = request.api();
  if (response.api == nullptr) return;
  const Frame& frame = response.frame;
  const Bytes after_id = frame.data.subspan(std::min<std::size_t>(frame.data.size(), 4));
  if (request.key == api_key::api_versions)
    response.version = response_layout(*response.api, request.version, after_id, frame.size - 4);
  response.known = response.api->response->versions.has(response.version);
  response.header_version =
      static_cast<std::int8_t>(request.version >= 0 ? response_header_version(*response.api, response.version) : 0);
  response.body = after_id;
  if (response.header_version == 0) return;
  bool is_cut = false;
  const std::size_t tags = tagged_length(after_id, frame.size - 4, is_cut);
  response.body = tags > 0 ? after_id.subspan(tags) : Bytes{};
  response.header_whole = tags > 0;
}

}  // namespace

inline void RequestMatcher::read_client_id(const RequestHead& header, Request& request) {
  const bool had_id = std::exchange(had_client_id_, request.header_whole && header.client_id_whole);
  if (!header.client_id_whole) return;
  request.client_id = header.client_id;
  request.client_id_null = header.client_id_null;
  const bool is_same = header.client_id_null || same_text(header.client_id, client_id_);
  request.same_client = is_same && had_id && header.client_id_null == was_client_id_null_;
  was_client_id_null_ = header.client_id_null;
  if (is_same) return;
  request.client_id = client_id_without_secrets(header.api, header.client_id);
  had_client_id_ = had_client_id_ && request.client_id.size() == header.client_id.size();
  client_id_.assign(request.client_id);
}

/// For a request that has its frame and its header. It notes its correlation id too.
[[gnu::always_inline]] inline void RequestMatcher::read_body(const RequestHead& header, Request& request) {
  if (request.header_whole) request.body = request.frame.data.subspan(header.length);
  if (header.key == api_key::produce && header.api != nullptr && request.header_whole && header.version >= 0) {
    request.draft_produce =
        reads_drafts_ && draft_body_version(*request.api->request, request.version, request.body) != request.version;
    request.answer_expected = acks_of(request.body_version(), header.header_version == 2, request.body) != 0;
  }
  if (request.correlation_id == newest_id_ && request.serial > 0) [[unlikely]]
    ids_repeat_ = true;
  newest_id_ = request.correlation_id;
}

RequestMatcher::Kind RequestMatcher::read_client_frame(const Frame& frame, Request& request, SaslToken& token) {
  const bool is_read =
      checked_at_ != nullptr && checked_at_ == frame.data.data() && checked_.state == RequestHead::State::whole;
  checked_at_ = nullptr;
  if (!is_read) checked_ = read_request_head(frame.data, frame.size);
  const RequestHead& header = checked_;
  repeated_.api = nullptr;
  if (sasl_.client_token(frame, header, may_authenticate_, client_id_)) {
    token.frame = frame;
    token.mechanism = sasl_.mechanism();
    return Kind::token;
  }
  request.frame = frame;
  request.header_whole = header.state == RequestHead::State::whole;
  request.serial = serial_++;
  read_client_id(header, request);
  if (header.fixed_part) {
    copy_api(header, request);
    request.correlation_id = header.correlation_id;
    read_body(header, request);
    pending_.push(request);
  }
  const std::int16_t key = request.api_key;
  if (key != api_key::api_versions && key != api_key::sasl_handshake && key != api_key::sasl_authenticate)
    may_authenticate_ = false;
  if (key == api_key::sasl_handshake && request.version == 0 && request.header_whole)
    sasl_.asked(request.body, request.serial);
  cache_header(header);
  return Kind::message;
}

inline void RequestMatcher::cache_header(const RequestHead& header) noexcept {
  const std::size_t without_tags = client_id_at + header.client_id.size() + (header.header_version == 2 ? 1 : 0);
  if (!had_client_id_ || !header.known || header.length != without_tags || may_authenticate_ ||
      sasl_.client_may_send_token() || header.key == api_key::api_versions || header.key == api_key::sasl_handshake)
    return;
  repeated_ = header;
  repeated_.client_id = {};
}

[[gnu::always_inline]] inline bool RequestMatcher::repeats_header(Bytes frame) const noexcept {
  const std::ptrdiff_t id_length = was_client_id_null_ ? -1 : std::ssize(client_id_);
  if (frame.size() < repeated_.length || load_be<std::int16_t>(frame.data()) != repeated_.key ||
      load_be<std::int16_t>(frame.data() + 2) != repeated_.version ||
      load_be<std::int16_t>(frame.data() + 8) != id_length) [[unlikely]]
    return false;
  if (!was_client_id_null_ && !same_text(text({frame.data() + client_id_at, client_id_.size()}), client_id_))
      [[unlikely]]
    return false;
  return repeated_.header_version != 2 || frame[repeated_.length - 1] == 0;
}

std::size_t RequestMatcher::take_requests(const FrameRun& run, ConnectionHandler& handler) {
  checked_at_ = nullptr;
  Request request;
  begin_run(run, request.frame);
  copy_api(repeated_, request);
  request.same_client = true;
  request.client_id_null = was_client_id_null_;
  const bool is_one_packet = run.first == run.completed && run.last == run.completed;
  std::size_t at = 0;
  for (; next_frame(run, at, request.frame) && repeats_header(request.frame.data);
       at += 4 + request.frame.data.size()) {
    const std::uint8_t* const header = request.frame.data.data();
    request.serial = serial_++;
    request.correlation_id = load_be<std::int32_t>(header + 4);
    request.client_id = text({header + client_id_at, was_client_id_null_ ? 0 : client_id_.size()});
    read_body(repeated_, request);
    pending_.push_like(request, is_one_packet);
    handler.on_request(request);
    report_unanswered(handler);
  }
  return at;
}

std::size_t RequestMatcher::find_after_loss(std::int32_t id, const Frame& response) {
  const std::size_t first = pending_.find(id, 0);
  if (first == PendingTable::none) return first;
  const bool has_several = pending_.find(id, first + 1) != PendingTable::none;
  if (!has_several && !ids_repeat_) return first;
  // The order no longer tells which of them it is, but the time and the layout may. Missing responses were for the
  // oldest requests, and their number is estimated from this one's size.
  const std::size_t total = response.size - 4;
  const std::uint64_t gap =
      responses_end_ != 0 && response.offset > responses_end_ ? response.offset - responses_end_ : 0;
  const std::uint64_t missing = gap < 8 ? 0 : std::max<std::uint64_t>(1, gap / (total + 8));
  std::size_t at = first, best = PendingTable::none;
  for (unsigned n = 0; at != PendingTable::none && n < most_candidates; ++n, at = pending_.find(id, at + 1)) {
    if (best != PendingTable::none && !pending_.waits(at)) break;
    const Pending request = pending_.at(at);
    if (request.first_ns > response.completed.time_ns) continue;
    if (fit_as_response_to(request, response) == Fit::bad) continue;
    best = at;
    if (n >= missing) break;
  }
  // One that decodes as another API is for a request that the capture lacks. A malformed one keeps its request.
  return best == PendingTable::none && has_several && !is_of_some_api(response) ? first : best;
}

bool RequestMatcher::confirms_pairing(std::size_t place, const Frame& response) {
  if (fit_as_response_to(pending_.at(place), response) == Fit::bad) return !ids_repeat_ && !is_of_some_api(response);
  is_pairing_provisional_ = false;
  return true;
}

inline std::size_t RequestMatcher::find_request(const Frame& response) {
  if (response.size < 4) return PendingTable::none;
  if (response.data.size() >= 4) {
    const auto id = load_be<std::int32_t>(response.data.data());
    const std::size_t place = may_lack_frames_ ? find_after_loss(id, response) : pending_.find(id, 0);
    return !is_pairing_provisional_ || place == PendingTable::none || confirms_pairing(place, response)
               ? place
               : PendingTable::none;
  }
  // A response with a truncated id is for the oldest request. After a loss, that may be one that the capture lacks.
  // But if all have the same id, the only one that waits must not take the next request's response.
  if (may_lack_frames_ && !(ids_repeat_ && pending_.one_waits())) return PendingTable::none;
  const std::size_t oldest = pending_.oldest();
  if (oldest == PendingTable::none) return oldest;
  const auto id = static_cast<std::uint32_t>(pending_.id(oldest));
  for (std::size_t n = 0; n < response.data.size(); ++n)
    if (response.data[n] != static_cast<std::uint8_t>(id >> (24 - 8 * n))) return PendingTable::none;
  return oldest;
}

RequestMatcher::Kind RequestMatcher::classify_unrequested(const Frame& frame, std::int32_t id, bool may_wait) {
  constexpr std::int64_t most_late_requests = 16;
  const bool is_handshake = may_authenticate_ && frame.whole() && is_handshake_answer(frame.data);
  if (is_handshake) {
    sasl_.implied(id);
  } else if (const auto kind = sasl_.server_frame(frame.data, may_wait); kind != SaslPhase::ServerFrame::response) {
    return kind == SaslPhase::ServerFrame::token ? Kind::token : Kind::unclear;
  }
  const std::int64_t ahead = std::int64_t{id} - newest_id_;
  const bool may_be_early = !pending_.waiting() || (ahead > 0 && ahead <= most_late_requests);
  return may_wait && frame.data.size() >= 4 && !(is_handshake && may_lack_frames_) && may_be_early ? Kind::unclear
                                                                                                   : Kind::message;
}

RequestMatcher::Kind RequestMatcher::read_server_frame(const Frame& frame, Response& response, SaslToken& token,
                                                       bool may_wait) {
  const bool has_id = frame.data.size() >= 4;
  const std::int32_t id = has_id ? load_be<std::int32_t>(frame.data.data()) : 0;
  const std::size_t place = find_request(frame);
  responses_end_ = frame.offset_exact ? std::max(responses_end_, frame.offset + 4 + frame.size) : 0;
  const Kind kind = place == PendingTable::none ? classify_unrequested(frame, id, may_wait) : Kind::message;
  if (kind == Kind::token) {
    token.frame = frame;
    token.mechanism = sasl_.mechanism();
  }
  if (kind != Kind::message) return kind;
  response.frame = frame;
  response.header_whole = has_id;
  response.correlation_id = id;
  if (place != PendingTable::none) {
    const Pending request = pending_.at(place);
    pending_.match(place, response);
    read_response_header(request, response);
    pending_.answer(place);
    if (request.key == api_key::sasl_handshake && request.version == 0) {
      const bool is_refused = response.body.size() >= 2 && load_be<std::int16_t>(response.body.data()) != 0;
      sasl_.answered(response.serial, !is_refused);
      repeated_.api = nullptr;
    }
  }
  queue_.add(response);
  return Kind::message;
}

std::size_t RequestMatcher::take_responses(const FrameRun& run, ConnectionHandler& handler) {
  if (is_pairing_provisional_) return 0;
  const bool has_tags = repeated_.header_version == 2;
  const std::size_t header_size = has_tags ? 5 : 4;
  Response response;
  begin_run(run, response.frame);
  response.api = repeated_.api;
  response.api_key = repeated_.key;
  response.version = repeated_.version;
  response.known = true;
  response.header_version = has_tags ? 1 : 0;
  std::size_t at = 0;
  for (; next_frame(run, at, response.frame) && response.frame.size >= header_size;
       at += 4 + response.frame.data.size()) {
    const Bytes frame = response.frame.data;
    const std::int32_t id = response.correlation_id = load_be<std::int32_t>(frame.data());
    if (may_lack_frames_ && (!pending_.due(id) || find_after_loss(id, response.frame) != 0)) [[unlikely]]
      break;
    if ((has_tags && frame[4] != 0) || !pending_.answer_first(response)) [[unlikely]]
      break;
    responses_end_ = run.offset_exact ? response.frame.offset + 4 + frame.size() : 0;
    response.body = frame.subspan(header_size);
    queue_.add(response);
    handler.on_response(response);
    report_unanswered(handler);
  }
  return at;
}

void RequestMatcher::report_given_up(ConnectionHandler& handler) {
  for (std::uint64_t serial = 0; pending_.take_given_up(serial);) handler.on_unanswered(serial);
}

void RequestMatcher::note_loss() noexcept {
  may_lack_frames_ = true;
  checked_at_ = nullptr;
}

void RequestMatcher::prefetch(Side side) const noexcept {
  pending_.prefetch(side);
  if (side == Side::client) prefetch_bytes<1>(client_id_.data());
}

bool RequestMatcher::is_plausible(Side side, std::uint32_t size, Bytes start) {
  if (side == Side::client) {
    checked_at_ = nullptr;
    return (repeated_.api != nullptr && repeats_header(start)) || is_plausible_request(size, start);
  }
  constexpr std::uint32_t largest_unrequested = 256U << 20;
  if (size < 4) return sasl_.server_may_send_token();
  return start.size() < 4 || size <= largest_unrequested || pending_.has(load_be<std::int32_t>(start.data()));
}

bool RequestMatcher::is_plausible_request(std::uint32_t size, Bytes start) noexcept {
  constexpr std::uint32_t largest_token = 1U << 20;  // sasl.server.max.receive.size is 512 KiB.
  if (sasl_.client_may_send_token() && size <= largest_token) return true;
  if (may_authenticate_ && (is_gssapi_token(start, size) || looks_like_token(Side::client, start))) return true;
  const RequestHead& header = *new (&checked_) RequestHead(read_request_head(start, size));  // Avoids a copy.
  checked_at_ = start.data();
  if (header.state == RequestHead::State::bad) return false;
  if (!header.fixed_part) return true;
  const std::string_view id = header.client_id;
  if (header.known) {
    const bool is_as_before = header.client_id_whole ? same_text(id, client_id_) : client_id_.starts_with(id);
    return is_as_before || textual(id) || has_credible_client_id(header);
  }
  // A client id vouches for an API or a version that is newer than the tables.
  if ((!header.client_id_null && !id.empty() && printable(id)) || start.size() < client_id_at) return true;
  return header.api != nullptr && header.version > header.api->request->versions.hi && header.client_id_null;
}

bool RequestMatcher::can_have_size(Side side, std::uint32_t size, Bytes start) {
  if (side == Side::client) {
    const RequestHead header = read_request_head(start, size);
    return !header.known || header.state != RequestHead::State::whole || fit_request(header, start, size) != Fit::bad;
  }
  if (start.size() < 4) return true;
  const auto id = load_be<std::int32_t>(start.data());
  return !awaits(id) || fits(id, start.subspan(4), size - 4) != Fits::no;
}

bool RequestMatcher::expects_token(Side side, Bytes content) const noexcept {
  if (!looks_like_token(side, content)) return false;
  if (side == Side::client) return may_authenticate_ || sasl_.client_may_send_token();
  return content.empty() ? sasl_.server_owes_token() : sasl_.server_token_due();  // Four zeros may be anything.
}

bool RequestMatcher::awaits(std::int32_t correlation_id) {
  const std::size_t place = pending_.find(correlation_id, 0);
  return place != PendingTable::none && !pending_.passed(place);
}

RequestMatcher::Fits RequestMatcher::fits(std::int32_t correlation_id, Bytes after_id, std::size_t total,
                                          std::size_t* well_formed) {
  Fits best = Fits::no;
  std::size_t at = pending_.find(correlation_id, 0);
  for (unsigned n = 0; at != PendingTable::none && n < most_candidates;
       ++n, at = pending_.find(correlation_id, at + 1)) {
    const Pending request = pending_.at(at);
    if (pending_.passed(at) || total > largest_response(request.key)) continue;
    const Fit fit = fit_as_response_to(request, after_id, total, well_formed);
    if (fit == Fit::exact) return Fits::exactly;
    if (fit == Fit::so_far)
      best = Fits::so_far;
    else if (fit == Fit::surplus || (request.key == api_key::api_versions && is_mock_api_versions(after_id, total)))
      best = Fits::roughly;
  }
  return best;
}

}  // namespace kparse::frame
