// SPDX-License-Identifier: MIT
// Equality of names and ids. They are short, and mostly equal: a call of memcmp costs more than comparing them in line.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse {

[[nodiscard, gnu::always_inline]] inline bool same_text(std::string_view a, std::string_view b) noexcept {
  if (a.size() != b.size()) return false;
  const std::size_t n = a.size();
  // Two loads that overlap compare any length from T's to twice that.
  const auto ends_same = [&](auto word) __attribute__((always_inline)) {
    using T = decltype(word);
    T first[2], last[2];
    std::memcpy(&first[0], a.data(), sizeof(T));
    std::memcpy(&first[1], b.data(), sizeof(T));
    std::memcpy(&last[0], a.data() + n - sizeof(T), sizeof(T));
    std::memcpy(&last[1], b.data() + n - sizeof(T), sizeof(T));
    return ((first[0] ^ first[1]) | (last[0] ^ last[1])) == 0;
  };
  if (n > 16) return std::memcmp(a.data(), b.data(), n) == 0;
  if (n >= 8) return ends_same(std::uint64_t{});
  if (n >= 4) return ends_same(std::uint32_t{});
  for (std::size_t i = 0; i < n; ++i)
    if (a[i] != b[i]) return false;
  return true;
}

namespace detail {
/// Four words of a text of at least four bytes, two of each end: all of it, up to 16. No branch on the length.
[[nodiscard, gnu::always_inline]] inline std::array<std::uint32_t, 4> ends_of(std::string_view t) noexcept {
  const auto word = [t](std::size_t at) __attribute__((always_inline)) {
    std::uint32_t w = 0;
    std::memcpy(&w, t.data() + at, 4);
    return w;
  };
  const std::size_t last = t.size() - 4, inner = last < 4 ? last : 4;
  return {word(0), word(inner), word(last - inner), word(last)};
}
}  // namespace detail

/// same_text() where lengths can't be foreseen, as with topics that take turns.
[[nodiscard, gnu::always_inline]] inline bool same_name(std::string_view a, std::string_view b) noexcept {
  if (a.size() != b.size()) return false;
  if (a.size() < 4 || a.size() > 16) return a == b;
  const auto x = detail::ends_of(a), y = detail::ends_of(b);
  return ((x[0] ^ y[0]) | (x[1] ^ y[1]) | (x[2] ^ y[2]) | (x[3] ^ y[3])) == 0;
}

/// For a cache in front of a table: a place among 2^bits (1 to 32), by a text's length and its ends alone. Anybody can
/// make texts fall together, so that must cost no more than a miss.
[[nodiscard]] inline std::size_t cache_place(std::string_view t, unsigned bits) noexcept {
  constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
  std::uint64_t h = 0;
  if (t.size() >= 4) {
    const auto w = detail::ends_of(t);
    h = (std::uint64_t{w[0]} << 32 | w[1]) * odd + (std::uint64_t{w[2]} << 32 | w[3]);
  } else {
    for (const char c : t) h = h << 8 | static_cast<std::uint8_t>(c);
  }
  return static_cast<std::size_t>((h + t.size()) * odd >> (64 - bits));
}

/// Of two UUIDs, 16 bytes each.
[[nodiscard]] inline bool same_id(const void* a, const void* b) noexcept {
  return std::memcmp(a, b, 16) == 0;  // a constant length: no call
}

}  // namespace kparse
