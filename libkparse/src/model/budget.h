// SPDX-License-Identifier: MIT
// The memory budget, from which the limit of every table follows.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace kparse::model {

/// Each table has a fixed share, so that one that fills cannot take the room of the others.
struct Budget {
  static constexpr std::uint64_t default_mib = 1'024;
  std::uint64_t mib = default_mib;

  /// The limit of a table that has `at_default` rows under the default budget.
  [[nodiscard]] constexpr std::size_t rows(std::size_t at_default) const noexcept {
    return static_cast<std::size_t>(std::clamp<std::uint64_t>(at_default * mib / default_mib, 1, INT32_MAX));
  }
};

}  // namespace kparse::model
