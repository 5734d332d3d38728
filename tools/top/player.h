// SPDX-License-Identifier: MIT
// Divides the time of the packets into intervals, and shows a sample at the end of each.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "top/display.h"
#include "top/monitor.h"

namespace kparse::top {

/// An interval is shown only when all its messages have been emitted. Otherwise a lost packet, or a capture that begins
/// in mid-stream, would show as a second without traffic followed by a burst.
class Player {
 public:
  struct Options {
    std::int64_t interval_ns = second_ns;
    std::int64_t intervals = 1;        ///< In the window.
    std::optional<double> speed = {};  ///< Of a replay. Without it there is no waiting.
  };

  Player(Monitor& monitor, Display& display, const Options& options);
  Player(const Player&) = delete;
  Player& operator=(const Player&) = delete;

  /// Call it before the Monitor gets a packet.
  void before_packet(std::int64_t time_ns);
  /// A live source has given every packet up to this time.
  void on_idle(std::int64_t time_ns);
  /// False once the display wants no more.
  [[nodiscard]] bool wanted() const noexcept { return wanted_; }
  void stop() noexcept { wanted_ = false; }
  /// Shows the unfinished interval, unless it has been shown since the last packet.
  void preview();
  /// Finishes the Monitor, and shows the unfinished interval.
  void finish();

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::int64_t interval_start(std::int64_t time_ns) const noexcept;
  void start_at(std::int64_t time_ns);
  void follow_input(std::int64_t time_ns, bool of_packet);
  /// Shows the intervals that end at or before this time.
  void move_to(std::int64_t time_ns, bool of_packet);
  [[nodiscard]] bool wait_until_due(std::int64_t silent_intervals);
  void show(Sample sample);

  Monitor& monitor_;
  Display& display_;
  const Options options_;
  bool started_ = false, previewed_ = false, wanted_ = true;
  std::int64_t input_ns_ = 0;  ///< The time of the input. `now_ns_`, that of the events, lags while they are held back.
  std::int64_t first_ns_ = 0, now_ns_ = 0;
  std::int64_t begin_ns_ = 0;  ///< Of the current interval.
  std::int64_t skipped_ns_ = 0;
  Clock::time_point due_;
};

}  // namespace kparse::top
