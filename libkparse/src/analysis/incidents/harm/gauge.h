// SPDX-License-Identifier: MIT
// Sorts a stream of durations into quick and slow periods.
#pragma once

#include <utility>

#include "analysis/incidents/log.h"
#include "kparse/saturate.h"

namespace kparse::analysis::incidents {

/// Episodes have the number of durations as count, their sum as total, and the longest as peak.
class Gauge {
 public:
  struct Scale {
    const SignalType* quick;  ///< Null if quick periods are not recorded.
    const SignalType& slow;
    std::int64_t least_ns;  ///< Of a slow duration, and of the mean of a slow window.
    double least_share;     ///< Of slow durations in a slow window.
  };

  /// Returns the current window, for the caller's note and clients. `subject()` is called when a window ends.
  template <class MakeSubject>
  Episode& add(Log& log, const Scale& scale, const MakeSubject& subject, const Stamp& at, std::int64_t time_ns) {
    if (window_.count > 0 && std::abs(at.time_ns - window_.first.time_ns) >= window_ns)
      end_window(log, scale, subject());
    if (++window_.count == 1) window_.first = at;
    window_.last = at;
    window_.total = saturated_sum(window_.total, time_ns);
    raise_peak(window_, time_ns, at);
    slow_ += time_ns >= scale.least_ns ? 1 : 0;
    return window_;
  }

  void end_window(Log& log, const Scale& scale, Subject subject) {
    Episode window = std::exchange(window_, {});
    const auto slow = static_cast<double>(std::exchange(slow_, 0));
    if (window.count == 0) return;
    if (slow < scale.least_share * static_cast<double>(window.count) ||
        window.total / static_cast<std::int64_t>(window.count) < scale.least_ns) {
      ++quick_windows_;
      window.clients = Episode().clients;
      if (scale.quick != nullptr) log.add(*scale.quick, std::move(subject), window);
      return;
    }
    // A single quick window does not end a slow period.
    const std::int64_t pause_ns = window.first.time_ns - last_slow_.time_ns;
    if (last_slow_.packet != 0 && quick_windows_ <= 1 && pause_ns >= 0 &&
        pause_ns <= (quick_windows_ == 0 ? 70 : 15) * second)
      window.first = last_slow_;
    last_slow_ = window.last;
    quick_windows_ = 0;
    log.add(scale.slow, std::move(subject), window);
  }

 private:
  static constexpr std::int64_t window_ns = 2 * second;

  Episode window_;
  Stamp last_slow_;
  std::uint64_t slow_ = 0, quick_windows_ = 0;
};

/// In seconds.
[[nodiscard]] inline double mean_of(const Episode& durations) noexcept {
  return durations.count > 0 ? static_cast<double>(durations.total) / 1e9 / static_cast<double>(durations.count) : 0;
}

}  // namespace kparse::analysis::incidents
