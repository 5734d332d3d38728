// SPDX-License-Identifier: MIT
// What short blocks leave between other things in the heap is of no use to long ones, and glibc keeps such pages unless
// it is asked.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>

#include "kparse/analysis/memory_hint.h"

namespace kparse::analysis {

/// Counts the bytes that were freed, and not taken again by a block of about the same size.
class HeapHoles {
 public:
  void freed(std::size_t bytes) noexcept {
    by_size_[std::bit_width(bytes)] += bytes;
    all_ += bytes;
  }
  /// Before a block is allocated. False: there is none of its size.
  [[nodiscard]] bool fill(std::size_t bytes) noexcept {
    std::size_t& holes = by_size_[std::bit_width(bytes)];
    const std::size_t taken = std::min(holes, bytes);
    all_ -= taken;
    holes -= taken;
    return taken > 0;
  }
  /// Asks the program to return them to the system.
  void give_back_if_many(capture::MemoryHook hook) noexcept {
    if (all_ < many) return;
    if (hook) hook(capture::MemoryHint::many_freed);
    *this = {};
  }

 private:
  static constexpr std::size_t many = 8u << 20;

  std::array<std::size_t, 65> by_size_{};
  std::size_t all_ = 0;
};

}  // namespace kparse::analysis
