// SPDX-License-Identifier: MIT
// The bound on a table that a capture could make grow, and a count of what did not fit.
#pragma once

#include <cstddef>
#include <cstdint>

namespace kparse {

/// Use take() where several tables draw on one allowance, and has_room() where a table knows its own size.
class Quota {
 public:
  constexpr explicit Quota(std::size_t limit) noexcept : limit_(limit) {}

  /// Uses up `n` units. If fewer remain, it uses none, counts `n` as left out and returns false.
  [[nodiscard]] constexpr bool take(std::size_t n = 1) noexcept {
    if (n > remaining()) {
      left_out_ += n;
      return false;
    }
    used_ += n;
    return true;
  }
  /// Returns `n` of the units that were taken.
  constexpr void give_back(std::size_t n = 1) noexcept { used_ -= n < used_ ? n : used_; }

  /// Whether a table of `size` entries may get another. If not, that entry is counted as left out.
  [[nodiscard]] constexpr bool has_room(std::size_t size) noexcept {
    if (size < limit_) [[likely]]
      return true;
    ++left_out_;
    return false;
  }
  constexpr void leave_out(std::uint64_t n) noexcept { left_out_ += n; }

  [[nodiscard]] constexpr std::size_t limit() const noexcept { return limit_; }
  [[nodiscard]] constexpr std::size_t remaining() const noexcept { return limit_ - used_; }
  [[nodiscard]] constexpr std::uint64_t left_out() const noexcept { return left_out_; }

 private:
  std::size_t limit_;
  std::size_t used_ = 0;
  std::uint64_t left_out_ = 0;
};

}  // namespace kparse
