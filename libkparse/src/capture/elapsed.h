// SPDX-License-Identifier: MIT
// The distance between two capture times.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>

namespace kparse::capture {

/// In nanoseconds and never negative, because a capture's clock may jump backwards. Saturates.
constexpr std::int64_t elapsed_ns(std::int64_t a, std::int64_t b) noexcept {
  const auto distance = static_cast<std::uint64_t>(std::max(a, b)) - static_cast<std::uint64_t>(std::min(a, b));
  return static_cast<std::int64_t>(std::min<std::uint64_t>(distance, std::numeric_limits<std::int64_t>::max()));
}

}  // namespace kparse::capture
