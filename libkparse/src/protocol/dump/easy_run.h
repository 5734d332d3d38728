// SPDX-License-Identifier: MIT
// The inside of a JSON string as far as it is printable ASCII: as it is, quotes and backslashes behind a backslash.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <cstring>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

#include "base/wire/cpu.h"

namespace kparse {

struct EasyRun {
  char* end;         ///< of what was written
  std::size_t took;  ///< bytes of the text
};
/// So many bytes behind EasyRun::end may be written to.
inline constexpr std::size_t easy_slack = 32;

namespace easy {

template <class T>
T load(const char* at) noexcept {
  T v;
  std::memcpy(&v, at, sizeof v);
  return v;
}

/// All eight are written as they are.
inline bool plain(std::uint64_t v) noexcept {
  constexpr std::uint64_t ones = 0x0101010101010101, tops = ones << 7;
  const std::uint64_t quote = v ^ (ones * '"'), slash = v ^ (ones * '\\'), del = v ^ (ones * 0x7f);
  return (((v - ones * 0x20) | (quote - ones) | (slash - ones) | (del - ones) | v) & tops) == 0;
}

/// All eight are printable ASCII.
inline bool printable(std::uint64_t v) noexcept {
  constexpr std::uint64_t ones = 0x0101010101010101, tops = ones << 7;
  return (((v - ones * 0x20) | (v + ones) | v) & tops) == 0;
}

inline constexpr auto backslashes_before = [] {
  std::array<std::uint8_t, 256> counts{};
  counts['"'] = counts['\\'] = 1;
  return counts;
}();

/// On any processor.
inline EasyRun narrow(const char* text, std::size_t size, char* to) noexcept {
  for (std::size_t at = 0; at < size;) {
    if (size - at >= 8 && plain(load<std::uint64_t>(text + at))) {
      std::memcpy(to, text + at, 8);
      to += 8;
      at += 8;
      continue;
    }
    if (size - at >= 8 && printable(load<std::uint64_t>(text + at))) {
#pragma GCC unroll 8
      for (std::size_t i = 0; i < 8; ++i) {
        const char c = text[at + i];
        *to = '\\';
        to += backslashes_before[static_cast<std::uint8_t>(c)];
        *to++ = c;
      }
      at += 8;
      continue;
    }
    for (const std::size_t stop = size - at < 8 ? size : at + 8; at < stop; ++at) {
      const char c = text[at];
      if (static_cast<std::uint8_t>(c - 0x20) >= 0x5f) return {to, at};
      *to = '\\';
      to += (c == '"') | (c == '\\');  // no branch: quotes in JSON are everywhere
      *to++ = c;
    }
  }
  return {to, size};
}

#if defined(__x86_64__)
/// Shuffles of eight bytes and a backslash behind them, by which of the eight need it.
inline constexpr auto spread = [] {
  std::array<std::array<char, 16>, 256> all{};
  for (unsigned bits = 0; bits < all.size(); ++bits) {
    for (unsigned from = 0, to = 0; from < 8; ++from) {
      if (bits >> from & 1) all[bits][to++] = 8;
      all[bits][to++] = static_cast<char>(from);
    }
  }
  return all;
}();
/// Sixteen from place 16 + n on: the shuffle that moves bytes down by n (-16 to 16), with zeros for the rest.
inline constexpr auto slide = [] {
  std::array<char, 48> all{};
  for (unsigned n = 0; n < all.size(); ++n) all[n] = static_cast<char>(n / 16 == 1 ? n - 16 : 0x80);
  return all;
}();

/// The last `left` (below 16) of `size` (from 4 on) bytes, then zeros. Reads nothing outside the text.
[[gnu::target("avx2")]] inline __m128i tail(const char* text, std::size_t size, std::size_t left) noexcept {
  if (size >= 16) return _mm_shuffle_epi8(load<__m128i>(text + size - 16), load<__m128i>(&slide[32 - left]));
  if (size >= 8) {
    return _mm_cvtsi64_si128(load<std::int64_t>(text)) |
           _mm_shuffle_epi8(_mm_cvtsi64_si128(load<std::int64_t>(text + size - 8)), load<__m128i>(&slide[24 - size]));
  }
  return _mm_cvtsi64_si128(load<std::uint32_t>(text) | std::int64_t{load<std::uint32_t>(text + size - 4)}
                                                           << 8 * (size - 4));
}

[[gnu::target("avx2,popcnt"), gnu::always_inline]] inline char* put_eight(__m128i with_backslash, std::uint64_t marked,
                                                                          char* to) noexcept {
  const __m128i v = _mm_shuffle_epi8(with_backslash, load<__m128i>(spread[marked].data()));
  std::memcpy(to, &v, 16);
  return to + 8 + _mm_popcnt_u64(marked);
}

/// 32 at a time, then 16, at the same cost however many quotes there are. `size`: at least 4.
[[gnu::target("avx2,popcnt")]] inline EasyRun wide(const char* text, std::size_t size, char* to) noexcept {
  const __m128i backslash = _mm_set1_epi8('\\');
  const __m256i backslashes = _mm256_set1_epi8('\\');
  std::size_t at = 0;
  for (; size - at >= 32; at += 32) {
    const __m256i v = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(text + at));
    // Signed, and one up: DEL and all above it are below a blank too.
    if (_mm256_movemask_epi8(_mm256_cmpgt_epi8(_mm256_set1_epi8(0x21), _mm256_add_epi8(v, _mm256_set1_epi8(1)))) != 0)
      break;
    const auto marked = static_cast<unsigned>(
        _mm256_movemask_epi8(_mm256_cmpeq_epi8(v, _mm256_set1_epi8('"')) | _mm256_cmpeq_epi8(v, backslashes)));
    const __m256i even = _mm256_unpacklo_epi64(v, backslashes), odd = _mm256_unpackhi_epi64(v, backslashes);
    to = put_eight(_mm256_castsi256_si128(even), marked & 0xff, to);
    to = put_eight(_mm256_castsi256_si128(odd), marked >> 8 & 0xff, to);
    to = put_eight(_mm256_extracti128_si256(even, 1), marked >> 16 & 0xff, to);
    to = put_eight(_mm256_extracti128_si256(odd, 1), marked >> 24, to);
  }
  for (;; at += 16) {
    const __m128i v = size - at >= 16 ? load<__m128i>(text + at) : tail(text, size, size - at);
    const auto hard = static_cast<unsigned>(
        _mm_movemask_epi8(_mm_cmplt_epi8(_mm_add_epi8(v, _mm_set1_epi8(1)), _mm_set1_epi8(0x21))));
    const auto marked =
        static_cast<unsigned>(_mm_movemask_epi8(_mm_cmpeq_epi8(v, _mm_set1_epi8('"')) | _mm_cmpeq_epi8(v, backslash)));
    char* const half = put_eight(_mm_unpacklo_epi64(v, backslash), marked & 0xff, to);
    char* const end = put_eight(_mm_unpackhi_epi64(v, backslash), marked >> 8, half);
    if (hard != 0) {  // at the latest the zeros behind the text
      const auto n = static_cast<unsigned>(std::countr_zero(hard));
      return {to + n + __builtin_popcount(marked & ((1u << n) - 1)), at + n};
    }
    to = end;
  }
}
#endif

}  // namespace easy

/// Names, keys and ids. True: it has 4 to 32 bytes, none needs an escape, and it was copied. Writes to no more bytes.
[[gnu::always_inline]] inline bool copy_short(const char* text, std::size_t size, char* to) noexcept {
  using Chars = std::int8_t __attribute__((vector_size(16)));
  using Quarters = std::uint32_t __attribute__((vector_size(16)));
  using Halves = std::uint64_t __attribute__((vector_size(16)));
  const auto odd = [](Chars v) { return std::bit_cast<Halves>((v < ' ') | (v == 0x7f) | (v == '"') | (v == '\\')); };
  const auto copy = [text, to](auto piece, std::size_t at) {  // pieces overlap, to fit any size
    std::memcpy(&piece, text + at, sizeof piece);
    std::memcpy(to + at, &piece, sizeof piece);
    return piece;
  };
  if (size < 4 || size > 32) return false;
  const std::size_t inner = size / 8 * 4;
  const Halves found = size > 16 ? odd(copy(Chars{}, 0)) | odd(copy(Chars{}, size - 16))
                                 : odd(std::bit_cast<Chars>(Quarters{copy(0u, 0), copy(0u, inner),
                                                                     copy(0u, size - 4 - inner), copy(0u, size - 4)}));
  return (found[0] | found[1]) == 0;
}

/// Writes at most twice as many bytes as it takes.
inline EasyRun easy_run(const char* text, std::size_t size, char* to) noexcept {
#if defined(__x86_64__)
  if (cpu::has_avx2 && size >= 4) return easy::wide(text, size, to);
#endif
  return easy::narrow(text, size, to);
}

}  // namespace kparse
