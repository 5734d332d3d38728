// SPDX-License-Identifier: MIT
// The memory budget, from which the limit of every table follows.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>

namespace kparse::model {

/// Each table has a fixed share, so that one that fills cannot take the room of the others.
struct Budget {
  static constexpr std::uint64_t default_mib = 1'024;
  std::uint64_t mib = default_mib;

  [[nodiscard]] static constexpr Budget of_bytes(std::uint64_t bytes) noexcept {
    return {std::clamp<std::uint64_t>(bytes >> 20, 1, UINT32_MAX)};
  }
  /// The limit of a table that has `at_default` rows under the default budget.
  [[nodiscard]] constexpr std::size_t rows(std::size_t at_default) const noexcept {
    // Tables this small cost nothing, and even the smallest cluster needs them.
    const std::uint64_t least = std::min<std::uint64_t>(at_default, 64);
    return static_cast<std::size_t>(std::clamp<std::uint64_t>(at_default * mib / default_mib, least, INT32_MAX));
  }
};

/// When an endless run drops idle entries. That loses their history, so it waits until a table is filling up.
struct Expiry {
  std::int64_t idle_ns = 0;   ///< 0: nothing expires.
  std::int64_t now_ns = 0;    ///< When it was last due.
  std::uint64_t dropped = 0;  ///< The entries of all tables so far.

  /// The rest of the table takes the new entries until the old ones have been idle for long enough.
  [[nodiscard]] static constexpr bool is_filling(std::size_t size, std::size_t limit) noexcept {
    return size > limit / 2;
  }
  /// Moves the clock, and returns true, if it is time to look for idle entries.
  [[nodiscard]] bool advance(std::int64_t time_ns) noexcept {
    if (idle_ns == 0 || std::abs(time_ns - now_ns) < idle_ns / 16) return false;
    now_ns = time_ns;
    return true;
  }
  [[nodiscard]] std::int64_t before_ns() const noexcept { return now_ns - idle_ns; }
};

}  // namespace kparse::model
