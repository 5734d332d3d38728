// SPDX-License-Identifier: MIT
// Finds the periods in which the lag on one partition keeps growing, or keeps shrinking.
#pragma once

#include <cstdlib>
#include <optional>
#include <utility>

#include "analysis/incidents/log.h"

namespace kparse::analysis::incidents {

class LagTrend {
 public:
  /// A smaller lag needs no LagTrend.
  static constexpr std::int64_t least_lag = 10;

  struct Sample {
    Stamp at;
    std::int64_t position = 0, end = 0;  ///< Neither is negative.
    std::int64_t pause_ns = 0;           ///< For how long the reader did not ask for more.
  };

  struct Run {
    Sample first, last;
    std::int64_t first_step_ns = 0;
    std::uint32_t steps = 0;
    std::uint32_t still_steps = 0;  ///< The newest ones, in which the position did not change.
    bool of_troughs = false;        ///< See LagTrends.
    bool overdue = false;           ///< Records were seen to stay unread for seconds.
    bool slowing = false;           ///< The reader's pauses grow.

    /// Negative if it catches up.
    [[nodiscard]] std::int64_t growth() const noexcept { return lag_of(last) - lag_of(first); }
    /// Whether it is more than the usual rise and fall between commits and bursts.
    [[nodiscard]] bool is_notable() const noexcept;
  };

  /// Returns the notable run that this sample ends, if any.
  std::optional<Run> add(const Sample& sample);
  [[nodiscard]] const Run& current() const noexcept { return run_; }
  [[nodiscard]] static std::int64_t lag_of(const Sample& s) noexcept {
    return s.end > s.position ? s.end - s.position : 0;
  }

 private:
  Run run_;
  std::int64_t mark_ = -1, mark_ns_ = 0;  ///< An end that the reader has not reached, and since when it is known.
  std::int64_t checked_ns_ = 0;
  std::uint32_t misses_ = 0;  ///< Checks since the last step.
};

/// Follows every sample, and apart from that the lowest lag of each minute, which shows a trend beneath bursts.
class LagTrends {
 public:
  /// Calls `ended(run)` for each notable run that this sample ends.
  template <class F>
  void add(const LagTrend::Sample& sample, const F& ended) {
    if (const auto run = samples_.add(sample)) ended(*run);
    const bool new_minute = std::abs(sample.at.time_ns - minute_ns_) >= 60 * second;
    if (new_minute && std::exchange(minute_ns_, sample.at.time_ns) != 0)
      if (const auto run = troughs_.add(trough_)) report_troughs(*run, ended);
    if (new_minute || LagTrend::lag_of(sample) < LagTrend::lag_of(trough_))
      trough_ = {sample.at, sample.position, sample.end};
  }

  /// Calls `f(run)` for each notable run that has not ended.
  template <class F>
  void each_current(const F& f) const {
    if (samples_.current().is_notable()) f(samples_.current());
    if (troughs_.current().is_notable()) report_troughs(troughs_.current(), f);
  }

 private:
  template <class F>
  static void report_troughs(LagTrend::Run run, const F& f) {
    run.of_troughs = true;
    if (run.growth() > 0 && run.still_steps == 0) f(run);
  }

  LagTrend samples_, troughs_;
  LagTrend::Sample trough_;
  std::int64_t minute_ns_ = 0;
};

}  // namespace kparse::analysis::incidents
