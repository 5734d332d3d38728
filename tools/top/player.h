// SPDX-License-Identifier: MIT
// Divides the time of the packets into intervals, and shows a sample at the end of each.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "top/display.h"
#include "top/monitor.h"

namespace kparse::top {

class Player {
 public:
  struct Options {
    std::int64_t interval_ns = second_ns;
    std::int64_t intervals = 1;        ///< In the window.
    std::optional<double> speed = {};  ///< Of a replay. Without it there is no waiting.
  };

  Player(Monitor& monitor, Display& display, const Options& options) noexcept
      : monitor_(monitor), display_(display), options_(options) {}

  /// Shows the intervals that end at or before this time. Call it before each packet, and on a silent link. Returns
  /// false if the display wants no more.
  [[nodiscard]] bool move_to(std::int64_t time_ns);
  /// Shows the unfinished interval, unless it has been shown since the last move_to().
  void preview();
  /// Finishes the Monitor, and shows the unfinished interval.
  void finish();

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::int64_t interval_start(std::int64_t time_ns) const noexcept;
  void start_at(std::int64_t time_ns);
  [[nodiscard]] bool wait_until_due(std::int64_t silent_intervals);
  void show(Sample sample);

  Monitor& monitor_;
  Display& display_;
  const Options options_;
  bool started_ = false, previewed_ = false;
  std::int64_t first_ns_ = 0, now_ns_ = 0;
  std::int64_t begin_ns_ = 0;  ///< Of the current interval.
  std::int64_t skipped_ns_ = 0;
  Clock::time_point due_;
};

}  // namespace kparse::top
