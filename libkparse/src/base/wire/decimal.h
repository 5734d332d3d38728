// SPDX-License-Identifier: MIT
// Numbers as text, eight digits at a time. A line of `records` has eight numbers, and std::to_chars branches on the
// length of each.
#pragma once

#include <array>
#include <bit>
#include <charconv>
#include <cstdint>
#include <cstring>

#include "kparse/bytes.h"

namespace kparse {

inline constexpr std::size_t decimal_room = 21;  ///< bytes that write_decimal() may write to

namespace detail {
/// Up to three digits, and how many they are.
inline constexpr auto small_decimals = [] {
  std::array<std::array<char, 4>, 1000> all{};
  for (unsigned v = 0; v < all.size(); ++v) {
    all[v][3] = v < 10 ? 1 : v < 100 ? 2 : 3;
    for (unsigned n = v, at = all[v][3]; at > 0; n /= 10) all[v][--at] = static_cast<char>('0' + n % 10);
  }
  return all;
}();
}  // namespace detail

/// Returns the end of the text.
[[gnu::always_inline]] inline char* write_decimal(char* to, std::uint64_t v) noexcept {
  constexpr std::uint64_t eight = 100'000'000;
  // A byte for each digit, the first on top: halves, quarters and eighths are divided side by side.
  const auto digits = [](std::uint64_t n) __attribute__((always_inline)) {
    n += n / 10'000 * (0x1'0000'0000 - 10'000);
    n += (n * 10'486 >> 20 & 0x7f'0000'007f) * (0x1'0000 - 100);
    return n + (n * 103 >> 10 & 0xf'000f'000f'000f) * (0x100 - 10);
  };
  const auto put = [&to](std::uint64_t d, int zeros) __attribute__((always_inline)) {
    d = d << 8 * zeros | 0x3030'3030'3030'3030;
    d = load_be<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(&d));
    std::memcpy(to, &d, 8);
    to += 8 - zeros;
  };
  if (v < detail::small_decimals.size()) {
    std::memcpy(to, &detail::small_decimals[v], 4);
    return to + detail::small_decimals[v][3];
  }
  if (v >= eight * eight) [[unlikely]]
    return std::to_chars(to, to + decimal_room - 1, v).ptr;
  const std::uint64_t head = digits(v < eight ? v : v / eight);
  put(head, std::countl_zero(head | 1) / 8);
  if (v >= eight) put(digits(v % eight), 0);
  return to;
}

[[gnu::always_inline]] inline char* write_decimal(char* to, std::int64_t v) noexcept {
  *to = '-';
  const auto bits = static_cast<std::uint64_t>(v);
  return write_decimal(to + (v < 0), v < 0 ? 0 - bits : bits);
}

}  // namespace kparse
