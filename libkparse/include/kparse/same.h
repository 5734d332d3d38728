// SPDX-License-Identifier: MIT
// Equality of names and ids. They are short, and mostly equal: a call of memcmp costs more than comparing them in line.
#pragma once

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

/// For a cache in front of a table: a place among 2^bits (1 to 32), by a text's length and its ends alone. Anybody can
/// make texts fall together, so that must cost no more than a miss.
[[nodiscard]] inline std::size_t cache_place(std::string_view t, unsigned bits) noexcept {
  constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
  std::uint64_t h = 0;
  if (t.size() >= 8) {
    h = load_be<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(t.data())) * odd +
        load_be<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(t.data()) + t.size() - 8);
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
