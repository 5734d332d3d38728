// SPDX-License-Identifier: MIT
// The thresholds that several detectors use for the same reason. Times are in ns, unless the name ends in `_s`.
#pragma once

#include <cstdint>

namespace kparse::analysis::incidents {

inline constexpr std::int64_t millisecond = 1'000'000, second = 1'000 * millisecond;

inline constexpr std::int64_t one_poll = second;         ///< A Fetch's usual wait and its round trip take less.
inline constexpr std::int64_t same_moment = 2 * second;  ///< Clients notice an event within a long poll and a retry.
inline constexpr std::int64_t usual_retry = 5 * second;  ///< A client that retries has usually done so by then.
inline constexpr std::int64_t short_lull = 10 * second;  ///< Light traffic may not show a lasting fault for this long.
inline constexpr std::int64_t longest_respite = 15 * second;  ///< Until then, clients still recover from a fault.
inline constexpr int least_witnesses = 2;  ///< If only one host or connection shows a fault, it may be its own.
inline constexpr int least_repeats = 3;    ///< What happens once or twice may be chance.
inline constexpr double little = 0.25;     ///< Activity for a smaller share of a period may be just its start and end.
inline constexpr double least_length_for_trends_s = 25;  ///< A shorter capture has too few commits to show a trend.
/// From this share of lost bytes on, a missing response or request is more likely the capture's fault.
inline constexpr double least_telling_loss = 0.005;

}  // namespace kparse::analysis::incidents
