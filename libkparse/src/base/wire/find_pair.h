// SPDX-License-Identifier: MIT
#pragma once

#include <algorithm>
#include <cstring>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

#include "kparse/bytes.h"
#include "base/wire/cpu.h"

namespace kparse {

#if defined(__x86_64__)
namespace detail {

/// has_pair() of at least 32 + `apart` bytes, 32 places at a time.
template <std::size_t apart>
[[gnu::target("avx2")]] [[nodiscard]] inline bool has_pair_wide(Bytes in, std::uint8_t a, std::uint8_t b) noexcept {
  constexpr std::size_t step = 32;
  const __m256i first = _mm256_set1_epi8(static_cast<char>(a)), second = _mm256_set1_epi8(static_cast<char>(b));
  const std::size_t last = in.size() - step - apart;
  // Four steps between two branches, the last four overlapping those before: values of a topic differ in length, but
  // seldom by so much.
  const auto hits = [&](std::size_t at) __attribute__((target("avx2"), always_inline)) {
    const __m256i x = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(in.data() + at));
    const __m256i y = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(in.data() + at + apart));
    return _mm256_cmpeq_epi8(x, first) & _mm256_cmpeq_epi8(y, second);
  };
  if (last < 3 * step)
    return _mm256_movemask_epi8(hits(0) | hits(std::min(step, last)) | hits(std::min(2 * step, last)) | hits(last)) !=
           0;
  for (std::size_t at = 0; at < last - 3 * step; at += 4 * step)
    if (_mm256_movemask_epi8(hits(at) | hits(at + step) | hits(at + 2 * step) | hits(at + 3 * step)) != 0) return true;
  return _mm256_movemask_epi8(hits(last - 3 * step) | hits(last - 2 * step) | hits(last - step) | hits(last)) != 0;
}

}  // namespace detail
#endif

/// has_pair() on any processor.
template <std::size_t apart = 3>
[[gnu::noinline]] [[nodiscard]] inline bool has_pair_narrow(Bytes in, std::uint8_t a, std::uint8_t b) noexcept {
  constexpr std::size_t step = 16;
  using Block = std::uint8_t __attribute__((vector_size(step)));
  const auto at = [&](std::size_t i) noexcept {
    Block first, second;
    std::memcpy(&first, in.data() + i, step);
    std::memcpy(&second, in.data() + i + apart, step);
    return (first == a) & (second == b);
  };
  const auto any = [](const auto& hits) noexcept {
#if defined(__x86_64__)
    __m128i bits;
    std::memcpy(&bits, &hits, sizeof bits);
    return _mm_movemask_epi8(bits) != 0;
#else
    std::uint64_t halves[2];
    std::memcpy(halves, &hits, sizeof halves);
    return (halves[0] | halves[1]) != 0;
#endif
  };
  if (in.size() < step + apart) {
    for (std::size_t i = 0; i + apart < in.size(); ++i) {
      if (in[i] == a && in[i + apart] == b) return true;
    }
    return false;
  }
  const std::size_t last = in.size() - step - apart;
  std::size_t i = 0;
  for (; i + 4 * step <= last; i += 4 * step) {
    if (any(at(i) | at(i + step) | at(i + 2 * step) | at(i + 3 * step))) return true;
  }
  for (; i < last; i += step) {
    if (any(at(i))) return true;
  }
  return any(at(last));
}

/// Is there a byte `a` with `b` `apart` places behind it? Many places at a time: most JSON values are told from
/// CloudEvents by this alone, at a third of what memmem needs for short ones.
template <std::size_t apart = 3>
[[nodiscard]] inline bool has_pair(Bytes in, std::uint8_t a, std::uint8_t b) noexcept {
#if defined(__x86_64__)
  if (cpu::has_avx2 && in.size() >= 32 + apart) return detail::has_pair_wide<apart>(in, a, b);
#endif
  return has_pair_narrow<apart>(in, a, b);
}

}  // namespace kparse
