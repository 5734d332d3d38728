// SPDX-License-Identifier: MIT
// Shortens a list for people by importance, not by position.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <numeric>
#include <vector>

#include "base/support/sort_rows.h"

namespace kparse::analysis {

/// The positions of the `most` items with the highest `weight(item)`, in ascending order. Earlier items win ties.
template <class Items, class Weight>
[[nodiscard]] std::vector<std::size_t> most_important(const Items& items, std::size_t most, const Weight& weight) {
  std::vector<std::size_t> positions(items.size());
  std::iota(positions.begin(), positions.end(), std::size_t{0});
  if (positions.size() <= most) return positions;
  sort_rows(positions, std::greater(), [&](std::size_t i) { return weight(items[i]); });
  positions.resize(most);
  sort_rows(positions);
  return positions;
}

}  // namespace kparse::analysis
