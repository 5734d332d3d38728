// SPDX-License-Identifier: MIT
// Both directions of a connection that is known to be Kafka. It passes the bytes of each to a MessageSplitter, passes
// their frames to the RequestMatcher, and reports the results to the ConnectionHandler. It also runs the searches for a
// boundary, and holds the responses that were captured before their requests.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "kparse/connection.h"
#include "stream/frame/held.h"
#include "stream/frame/message_splitter.h"
#include "stream/frame/provisional_boundary.h"
#include "stream/frame/request_matcher.h"
#include "stream/frame/seek.h"

namespace kparse::frame {

/// The public functions are those of Connection, with sides for directions.
class KafkaStream {
 public:
  KafkaStream(const ConnectionOptions& options, ConnectionHandler& handler, StreamStart client, StreamStart server);

  void begin_missed(Side side);
  void data(Side side, std::uint64_t offset, Bytes bytes, const Stamp& carried, const Stamp& now);
  void missing(Side side, const Missing& gap, Stamp now);
  void end(Side side, Stamp now);
  void settle(Stamp now);
  void finish(Stamp now);
  [[nodiscard]] const Stamp* held_since() const noexcept {
    return early_responses_.empty() && !server_may_search_ && !client_searches_ ? nullptr : oldest_held();
  }
  void stop_waiting(Stamp now);
  [[nodiscard]] std::uint64_t unplaced_bytes() const noexcept { return client_.skipped() + server_.skipped(); }
  void prefetch(Side side, int step) const noexcept;

 private:
  friend MessageSplitter;

  // For the splitters. `start` begins with a size field.
  bool is_plausible(Side side, Bytes start);
  bool can_have_its_size(Side side, Bytes start);
  /// `window` begins where the previous result left off. `is_final`: no more bytes will follow without a gap.
  Sought search(Side side, Bytes window, bool is_final);
  std::size_t take_repeated(const FrameRun& run) {
    return early_responses_.empty() && has_fast_path_ ? matcher_.take_repeated(run, handler_) : 0;
  }
  /// False if it is no frame after all, because an awaited response begins inside it.
  bool on_frame(const Frame& frame);
  void on_boundary_lost(Side side, std::uint64_t offset, Bytes rest, Stamp now);
  void on_boundary_found(Side side, std::uint64_t skipped, Stamp now);
  void on_window_dropped(Side side) noexcept;

  void on_client_frame(const Frame& frame);
  enum class Outcome : std::uint8_t { reported, waits_for_request, refuted };
  [[nodiscard]] Outcome on_server_frame(const Frame& frame, bool may_wait, bool may_refute = false);
  Sought search_window(Side side, Bytes window, bool is_final);
  Sought search_request(Bytes window, bool is_final);
  [[gnu::noinline]] void confirm_by_response(Bytes from_server, const Stamp& now);
  void end_search_early(MessageSplitter& splitter, Stamp now);

  void release_oldest_response();
  void release_responses(bool may_wait);
  void release_responses_before(const Request& request);
  [[gnu::noinline]] void release_responses_with_its_id(const Frame& request);
  void begin_packet(const Stamp& now);
  [[gnu::noinline]] void revisit_responses(const Stamp& now);
  [[nodiscard, gnu::noinline]] const Stamp* oldest_held() const noexcept;

  [[nodiscard]] MessageSplitter& splitter_of(Side side) noexcept { return side == Side::client ? client_ : server_; }

  ConnectionHandler& handler_;
  HeldFrames early_responses_;
  Stamp newest_packet_;
  const bool has_fast_path_;
  bool is_client_seen_ = false;
  bool server_may_search_ = true;  ///< If false, a packet of the client need not touch the memory of `server_`.
  bool client_searches_ = false;
  std::array<bool, 2> has_ended_{};
  MessageSplitter client_, server_;
  RequestMatcher matcher_;

  // These are needed only while something is missing.
  std::array<StreamStart, 2> starts_;
  RequestSeeker request_seeker_;
  std::optional<ProvisionalBoundary> provisional_;  ///< At the front of the client's window.
  bool window_begins_packet_ = false;               ///< The client's.
  bool is_before_loss_ = false;                     ///< The current search ends because bytes of the client are lost.
  bool is_server_sending_ = false;
  ResponseSeeker response_seeker_;
  std::array<ResponseSeeker::Edge, 2> edges_;  ///< What each window begins with.
  bool has_named_other_protocol_ = false;
  bool is_search_early_ = false;          ///< If it finds nothing, it keeps its window.
  std::uint64_t requests_at_search_ = 0;  ///< When the server's search last ran.
  Stamp searched_at_;
  std::optional<std::uint64_t> requests_at_loss_;  ///< When the capture last missed some.
};

}  // namespace kparse::frame
