// SPDX-License-Identifier: MIT
// Cheap hashes that tell whether a packet came before.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>

#include "capture/net/segment.h"
#include "kparse/bytes.h"

namespace kparse::capture {

constexpr std::uint64_t mix(std::uint64_t h, std::uint64_t word) noexcept {
  h = (h ^ word) * 0x9e3779b97f4a7c15;
  return h ^ h >> 32;
}

/// All of a short payload; of a long one its ends and samples between, so that the cost stays the same.
inline std::uint64_t content_print(Bytes b) noexcept {
  std::uint64_t h = b.size();
  const auto word = [&](std::size_t at) {
    std::uint64_t w;
    std::memcpy(&w, b.data() + at, 8);
    h = std::rotl(h, 11) + w;  // mixed once, at the end: a multiplication for each would wait for the one before
  };
  if (b.size() < 8) {
    for (const std::uint8_t byte : b) h = h << 8 | byte;
    return mix(h, 0);
  }
  const std::size_t last = b.size() - 8;
  if (b.size() <= 128) {
    for (std::size_t at = 0; at < last; at += 8) word(at);
  } else {
    const std::size_t step = b.size() / 16;
#pragma GCC unroll 16
    for (std::size_t n = 0, at = 0; n < 16; ++n, at += step) {
      asm("" : "+r"(at), "+r"(h));  // else gcc works out all places first, and runs out of registers
      word(at);
    }
  }
  word(last);
  return mix(h, 0);
}

inline std::uint64_t packet_print(const Segment& s, std::uint64_t content) noexcept {
  std::uint64_t h = mix(0, std::uint64_t{s.seq} << 32 | s.acknowledged);
  h = mix(h, std::uint64_t{s.wire_payload} << 32 | std::uint64_t{s.window} << 16 | s.flags);
  h = mix(h, std::uint64_t{s.ip_id} << 32 | s.payload.size());
  std::size_t at = 0;
  for (; at + 8 <= s.options.size(); at += 8) {
    std::uint64_t w;
    std::memcpy(&w, s.options.data() + at, 8);
    h = mix(h, w);
  }
  if (at + 4 <= s.options.size()) {
    h = mix(h, load_be<std::uint32_t>(s.options.data() + at));
    at += 4;
  }
  for (; at < s.options.size(); ++at) h = mix(h, s.options[at]);  // cut by the snapshot length
  return (h + content) | 1;                                       // 0 is an empty place
}

}  // namespace kparse::capture
