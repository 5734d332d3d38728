// SPDX-License-Identifier: MIT
// Reads the header of each frame, tells requests and responses from SASL tokens, and finds each response's request.
// Of a body it reads only what that needs: the acks of Produce, and the mechanism and error of SaslHandshake.
//
// A broker responds in the order of the requests, and the correlation id confirms the pair. If they disagree, the id
// wins, and a request that was passed over is given up 32 responses later: Kafka 0.9 skips what it does not know, and
// some proxies respond out of order. Produce with acks=0 awaits nothing, but its id is kept for a while, because
// librdkafka's mock broker responds to it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/connection.h"
#include "stream/frame/head.h"
#include "stream/frame/pending.h"
#include "stream/frame/request_queue.h"
#include "stream/frame/sasl.h"

namespace kparse::frame {

/// Bytes that begin with a size field, and what the whole frames in them have in common.
struct FrameRun {
  Side from;
  bool offset_exact;
  std::uint32_t max_frame;
  std::uint64_t offset;
  Bytes bytes;
  const Stamp &first, &last, &completed;
};

/// It keeps 10 to 64 bytes for each request without a response. After std::bad_alloc it may only be destroyed.
class RequestMatcher {
 public:
  /// What a frame has turned out to be, and so which argument has been filled in.
  enum class Kind : std::uint8_t {
    message,
    token,
    unclear,  ///< A response whose request may be captured later. Ask again after the client's next frame.
  };
  /// How well some bytes decode as a response.
  enum class Fits : std::uint8_t {
    no,
    so_far,
    roughly,  ///< A few bytes are left over, or the layout is not known.
    exactly,
  };

  explicit RequestMatcher(const ConnectionOptions& options) noexcept
      : reads_drafts_(options.draft_produce), pending_(options.max_pending) {}

  Kind read_client_frame(const Frame& frame, Request& request, SaslToken& token);
  /// Unless `may_wait`, the result is never Kind::unclear, and such a response is left without a request.
  Kind read_server_frame(const Frame& frame, Response& response, SaslToken& token, bool may_wait);
  /// A fast path with the same results. Most requests repeat the previous header apart from the correlation id, and
  /// most responses are for the oldest of those. Reports such frames from the front of `run`, and returns their length.
  std::size_t take_repeated(const FrameRun& run, ConnectionHandler& handler) {
    if (repeated_.api == nullptr) return 0;
    return run.from == Side::server ? take_responses(run, handler) : take_requests(run, handler);
  }

  /// Frames may be missing, because of a gap or a search.
  void note_loss() noexcept;
  /// The first response may be for a request from before the capture.
  void note_missed_start() noexcept { is_pairing_provisional_ = true; }
  /// The connection has ended.
  void give_up_all() { pending_.give_up_all(); }
  /// Reports the requests that have been given up since the last call.
  void report_unanswered(ConnectionHandler& handler) {
    if (pending_.any_given_up()) [[unlikely]]
      report_given_up(handler);
  }

  /// Whether a frame of this size can begin with `start`. If the next frame of the client is at the same address, its
  /// bytes must not have changed.
  [[nodiscard]] bool is_plausible(Side side, std::uint32_t size, Bytes start);
  /// False if the layout of the message is known, and `start` contradicts it or ends it before `size`.
  [[nodiscard]] bool can_have_size(Side side, std::uint32_t size, Bytes start);
  /// Whether a raw SASL token is due, and `content` looks like one.
  [[nodiscard]] bool expects_token(Side side, Bytes content) const noexcept;
  /// False once later requests have got their responses.
  [[nodiscard]] bool awaits(std::int32_t correlation_id);
  /// `after_id` is the start of `total` bytes. With Fits::so_far, `well_formed` gets the length that was checked.
  [[nodiscard]] Fits fits(std::int32_t correlation_id, Bytes after_id, std::size_t total,
                          std::size_t* well_formed = nullptr);

  [[nodiscard]] std::uint64_t requests() const noexcept { return serial_; }
  [[nodiscard]] std::int32_t newest_id() const noexcept { return newest_id_; }
  /// Of the newest request that had one. Valid until the next request.
  [[nodiscard]] std::string_view client_id() const noexcept { return client_id_; }
  void prefetch(Side side) const noexcept;

 private:
  void read_client_id(const RequestHead& header, Request& request);
  void read_body(const RequestHead& header, Request& request);
  void cache_header(const RequestHead& header) noexcept;
  [[nodiscard]] bool repeats_header(Bytes frame) const noexcept;
  [[gnu::noinline, gnu::flatten]] std::size_t take_requests(const FrameRun& run, ConnectionHandler& handler);
  [[gnu::noinline]] std::size_t take_responses(const FrameRun& run, ConnectionHandler& handler);
  [[gnu::noinline]] void report_given_up(ConnectionHandler& handler);

  // A place is one in `pending_`, or PendingTable::none.
  [[nodiscard]] std::size_t find_request(const Frame& response);
  [[nodiscard]] std::size_t find_after_loss(std::int32_t id, const Frame& response);
  [[nodiscard]] bool confirms_pairing(std::size_t place, const Frame& response);
  [[nodiscard]] Kind classify_unrequested(const Frame& frame, std::int32_t id, bool may_wait);
  [[nodiscard, gnu::noinline]] bool is_plausible_request(std::uint32_t size, Bytes start) noexcept;

  RequestHead repeated_;  ///< A cache of the previous header, without the text of its client id. Null `api`: none.
  std::uint64_t serial_ = 0;
  std::string client_id_;
  std::int32_t newest_id_ = 0;
  bool had_client_id_ = false;  ///< The previous request had a whole header with `client_id_`, or with null.
  bool was_client_id_null_ = false;
  bool ids_repeat_ = false;
  bool may_lack_frames_ = false;
  bool is_pairing_provisional_ = false;  ///< Until a response decodes as its request's API.
  bool may_authenticate_ = true;         ///< No request has been seen that comes after authentication.
  const bool reads_drafts_;
  const std::uint8_t* checked_at_ = nullptr;  ///< The address of `checked_`, or null.
  PendingTable pending_;
  std::uint64_t responses_end_ = 0;  ///< The offset after the server's newest frame, or 0 if it is not known.
  RequestQueue queue_;
  SaslPhase sasl_;
  RequestHead checked_;  ///< What is_plausible() has read last. Its frame nearly always comes next.
};

}  // namespace kparse::frame
