// SPDX-License-Identifier: MIT
// Sorts a stream of durations into quick and slow periods.
#pragma once

#include "analysis/incidents/log.h"
#include "base/support/saturate.h"

namespace kparse::analysis::incidents {

struct Durations {
  std::uint64_t samples = 0;
  std::int64_t sum_ns = 0;
  Peak longest_ns;
  Names clients;
  void map(auto as) { as.counter(samples).sum(sum_ns).maximum(longest_ns).names(clients); }
  [[nodiscard]] double mean_s() const { return samples > 0 ? seconds(sum_ns) / static_cast<double>(samples) : 0; }
};

inline constexpr std::int64_t gauge_window = 2 * second;  ///< Long enough for a mean, and short enough to date it.

/// `T` is derived from Durations.
template <class T>
class Gauge {
 public:
  struct Scale {
    const SignalType<T>* quick;  ///< Null if quick periods are not recorded.
    const SignalType<T>& slow;
    std::int64_t least_ns;  ///< Of a slow duration, and of the mean of a slow window.
    double least_share;     ///< Of slow durations in a slow window.
  };

  /// Returns the current window, for the caller's own members. `subject()` is called when a window ends.
  T& add(Log& log, const Scale& scale, const auto& subject, const Stamp& at, std::int64_t time_ns) {
    if (window_.samples > 0 && std::abs(at.time_ns - window_.first.time_ns) >= gauge_window)
      end_window(log, scale, subject());
    if (++window_.samples == 1) window_.first = at;
    window_.last = at;
    window_.sum_ns = saturated_sum(window_.sum_ns, time_ns);
    window_.longest_ns.raise(time_ns, at);
    slow_ += time_ns >= scale.least_ns ? 1 : 0;
    return window_;
  }

  void end_window(Log& log, const Scale& scale, Subject subject) {
    Row<T> window = std::exchange(window_, {});
    const auto slow = static_cast<double>(std::exchange(slow_, 0));
    if (window.samples == 0) return;
    if (slow < scale.least_share * static_cast<double>(window.samples) ||
        window.sum_ns / static_cast<std::int64_t>(window.samples) < scale.least_ns) {
      ++quick_windows_;
      window.clients = {};
      if (scale.quick != nullptr) log.add(*scale.quick, std::move(subject), std::move(window));
      return;
    }
    // A single quick window does not end a slow period.
    const std::int64_t pause_ns = window.first.time_ns - last_slow_.time_ns;
    if (last_slow_.packet != 0 && quick_windows_ <= 1 && pause_ns >= 0 &&
        pause_ns <= (quick_windows_ == 0 ? longest_idle : longest_respite))
      window.first = last_slow_;
    last_slow_ = window.last;
    quick_windows_ = 0;
    log.add(scale.slow, std::move(subject), std::move(window));
  }

 private:
  static constexpr std::int64_t longest_idle = 70 * second;  ///< Some clients send a request only once a minute.

  Row<T> window_;
  Stamp last_slow_;
  std::uint64_t slow_ = 0, quick_windows_ = 0;
};

/// The mean of all their durations in seconds, unless these are too few to be compared with.
[[nodiscard]] std::optional<double> baseline_s(const auto& rows) {
  return !rows.empty() && joined(rows).samples >= least_repeats ? std::optional(joined(rows).mean_s()) : std::nullopt;
}

}  // namespace kparse::analysis::incidents
