// SPDX-License-Identifier: MIT
// Ranges of partitions and offsets, as --partition and --offset give them.
#pragma once

#include <cstdint>
#include <span>

namespace kparse::analysis {

/// Both ends are included.
struct NumberRange {
  std::int64_t first = 0, last = 0;
};

/// Whether `number` is in one of the ranges. An empty list selects every number.
[[nodiscard]] constexpr bool in_ranges(std::span<const NumberRange> ranges, std::int64_t number) noexcept {
  for (const NumberRange& range : ranges)
    if (range.first <= number && number <= range.last) return true;
  return ranges.empty();
}

}  // namespace kparse::analysis
