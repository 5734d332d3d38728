// SPDX-License-Identifier: MIT
// How long work has waited, in constant memory.
#pragma once

#include "analysis/incidents/application.h"
#include "analysis/incidents/rows.h"

namespace kparse::analysis::incidents {

/// The waits of one queue. Add them in the order in which they end. If one overtakes another, the sums may be too low.
struct WaitSums {
  double age_s2 = 0;  ///< The age of the oldest open wait, integrated over time.
  double busy_s = 0;  ///< The time with an open wait.
  double longest_s = 0;
  std::int64_t until_ns = INT64_MIN;
  std::int64_t longest_until_ns = until_ns;

  /// The time before `start_ns` adds to the wait's age, but is not integrated.
  void add(const Period& wait, std::int64_t start_ns = INT64_MIN) noexcept {
    const auto age_at = [&](std::int64_t ns) { return seconds(std::clamp(ns, wait.from, wait.to) - wait.from); };
    if (wait.to <= wait.from) return;
    const double last = wait.length(), first = age_at(start_ns), counted = std::max(first, age_at(until_ns));
    age_s2 = std::max(age_s2 + (last * last - counted * counted) / 2, (last * last - first * first) / 2);
    busy_s = std::max(busy_s + last - counted, last - first);
    if (last > longest_s) std::tie(longest_s, longest_until_ns) = std::pair(last, wait.to);
    until_ns = wait.to;
  }
  [[nodiscard]] static WaitSums of(const Period& wait) noexcept {
    WaitSums sums;
    sums.add(wait);
    sums.until_ns = wait.to;
    return sums;
  }
};

/// A wait of a client, a group or a follower that a judge has seen, whether or not that is an incident.
struct KnownWait {
  Culprit who;
  Waiting reason;  ///< Waiting::itself stands for a wait whose reason was not measured.
  WaitSums sums;
  std::string detail;  ///< What was seen.
  bool stuck = false;  ///< The work has stopped or fails, and is not merely late.
};

[[nodiscard]] inline Culprit client_of(const Subject& subject) {
  return {.address = subject.host, .client_id = subject.client_id};
}

}  // namespace kparse::analysis::incidents
