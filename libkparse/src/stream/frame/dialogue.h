// SPDX-License-Identifier: MIT
// A connection of which it is known that it is Kafka, and who is the client: two Framers, one Tracker, the handler.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "stream/frame/held.h"
#include "stream/frame/seek.h"
#include "kparse/connection.h"
#include "stream/frame/framer.h"
#include "stream/frame/tracker.h"

namespace kparse::frame {

class Dialogue final : public FramerHost {
 public:
  struct Start {
    std::uint64_t offset = 0;
    bool known = false;  ///< a frame begins there
  };
  Dialogue(const ConnectionOptions&, ConnectionHandler&, Start client, Start server);

  /// See Connection::begin_missed.
  void begin_missed(Side);
  void data(Side, std::uint64_t offset, Bytes, const Stamp& carried, const Stamp& now);
  void missing(Side, const Missing&, Stamp now);
  void end(Side, Stamp now);
  /// What stays incomplete was so with the last packet that brought something.
  void settle(Stamp now);
  void finish(Stamp now);
  /// See Connection.
  [[nodiscard]] const Stamp* held_since() const noexcept {
    return held_.empty() && !may_seek_ && !client_seeks_ ? nullptr : oldest_held();
  }
  void stop_waiting(Stamp now);
  [[nodiscard]] std::uint64_t unplaced_bytes() const noexcept { return client_.passed() + server_.passed(); }
  void prefetch(Side, int step) const noexcept;

  bool plausible(Side, Bytes begin) override;
  bool begins_frame(Side, Bytes begin) override;
  Sought seek(Side, Bytes window, bool last) override;
  std::size_t take_routine(const FrameRun&) override;
  bool on_frame(const Frame&) override;
  void on_lost_place(Side, Bytes rest, Stamp) override;
  void on_found_place(Side, std::uint64_t skipped, Stamp) override;

 private:
  [[nodiscard, gnu::noinline]] const Stamp* oldest_held() const noexcept;
  Sought seek_now(Side, Bytes window, bool last);
  void client_frame(const Frame&);
  /// False: it waits for its request.
  enum class Taken : std::uint8_t { yes, waits, denied };
  [[nodiscard]] Taken server_frame(const Frame&, bool may_wait, bool may_deny = false);
  void release_held(bool may_wait);
  [[gnu::noinline]] void release_earlier_responses(const Frame& request);
  void tell_unanswered();
  void catch_up(const Stamp& now);
  [[gnu::noinline]] void look_again(const Stamp& now);

  ConnectionHandler& handler_;
  Tracker tracker_;
  Framer client_, server_;
  HeldFrames held_;
  Stamp last_;  ///< of the newest event
  const bool short_cut_;
  bool client_heard_ = false;
  bool may_seek_ = true;  ///< false: server_ doesn't; a packet of the client needs none of its memory then
  bool client_seeks_ = false;
  bool ended_[2] = {};
  // From here on: not needed while all is in order.
  const std::uint32_t max_frame_;
  Start start_[2];
  RequestSeeker request_seeker_;
  ResponseSeeker response_seeker_;
  bool named_ = false;
  bool tentative_ = false;  ///< a search that finds nothing leaves its window as it is
  ResponseSeeker::Edge edge_[2];         ///< of the window of this side's search
  std::uint64_t searched_requests_ = 0;  ///< Tracker::requests() when the server's search last ran
  Stamp searched_at_;
  std::optional<std::uint64_t> missed_requests_at_;  ///< Tracker::requests() when the capture last missed some
};

}  // namespace kparse::frame
