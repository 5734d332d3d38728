// SPDX-License-Identifier: MIT
// The memory of a thread's empty buffers, for the next that needs some. Of thousands of connections few are inside a
// frame at a time: what was used last is still in the processor's cache.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cstdint>
#include <cstdlib>
#include <new>
#include <utility>

namespace kparse::frame {

/// Up to 8 MiB, by size: so a short frame doesn't sit in the memory that a long one needs.
class SpareBuffers {
 public:
  struct Piece {
    std::uint8_t* data = nullptr;  ///< of malloc()
    std::size_t capacity = 0;      ///< of capacity_for()
  };
  static constexpr std::size_t capacity_for(std::size_t bytes) noexcept {
    return std::bit_ceil(std::max<std::size_t>(bytes, 128));
  }

  constexpr SpareBuffers() noexcept = default;
  SpareBuffers(const SpareBuffers&) = delete;
  ~SpareBuffers() {
    clear();
    in_use_ += std::exchange(untold_, 0);
  }

  /// One of at least `bytes` and not much more, or none. What is `expected` may be a lie: it counts only while little
  /// is in use.
  Piece take(std::size_t bytes, std::size_t expected) noexcept {
    if (in_use_.load(std::memory_order_relaxed) + untold_ < std::ptrdiff_t{most_bytes})
      bytes = std::max(bytes, expected);
    if (bytes > most_bytes) return {};
    const std::size_t smallest = capacity_for(bytes);
    const Piece p = take_exactly(smallest);
    return p.data || smallest == most_bytes ? p : take_exactly(2 * smallest);
  }
  Piece take_exactly(std::size_t capacity) noexcept {
    Link*& first = lists_[std::countr_zero(capacity)];
    if (!first) return {};
    bytes_ -= capacity;
    count(0, capacity);
    return {reinterpret_cast<std::uint8_t*>(std::exchange(first, first->next)), capacity};
  }
  /// As realloc(), of any piece or none.
  Piece grow(const Piece& p, std::size_t bytes) noexcept {
    const std::size_t capacity = capacity_for(bytes);
    auto* const data = static_cast<std::uint8_t*>(std::realloc(p.data, capacity));
    if (data) count(p.capacity, capacity);
    return {data, capacity};
  }
  /// In place of give(), also once the thread's SpareBuffers is gone.
  static void drop(const Piece& p) noexcept {
    count(p.capacity, 0);
    std::free(p.data);
  }
  void give(const Piece& p) noexcept {
    if (p.capacity > most_bytes) return drop(p);
    count(p.capacity, 0);
    if (bytes_ + p.capacity > most_bytes) clear();  // else sizes that nobody wants any more would fill it for ever
    bytes_ += p.capacity;
    Link*& first = lists_[std::countr_zero(p.capacity)];
    first = new (p.data) Link{first};
  }

 private:
  struct Link {
    Link* next;
  };
  static constexpr std::size_t most_bytes = 8u << 20;

  static void count(std::size_t before, std::size_t after) noexcept {
    untold_ += static_cast<std::ptrdiff_t>(after - before);
    if (std::abs(untold_) >= 1 << 20) in_use_ += std::exchange(untold_, 0);
  }
  [[gnu::cold]] void clear() noexcept {
    for (Link*& first : lists_)
      while (first) std::free(std::exchange(first, first->next));
    bytes_ = 0;
  }

  std::array<Link*, std::bit_width(most_bytes)> lists_{};
  std::size_t bytes_ = 0;
  // Of all threads, since one may give back what another took. Each adds its share when that is worth it.
  static inline std::atomic<std::ptrdiff_t> in_use_ = 0;
  static inline thread_local std::ptrdiff_t untold_ = 0;
};

}  // namespace kparse::frame
