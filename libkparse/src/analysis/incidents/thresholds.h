// SPDX-License-Identifier: MIT
// Units, and the thresholds that several files use for the same reason.
#pragma once

#include <cstdint>

namespace kparse::analysis::incidents {

inline constexpr std::int64_t millisecond = 1'000'000, second = 1'000 * millisecond;

inline constexpr double little = 0.25;  ///< Activity for a smaller share of a period may be just its start and end.
inline constexpr double least_length_for_trends_s = 25;  ///< A shorter capture has too few commits to show a trend.
/// From this share of lost bytes on, a missing response or request is more likely the capture's fault.
inline constexpr double least_telling_loss = 0.005;

}  // namespace kparse::analysis::incidents
