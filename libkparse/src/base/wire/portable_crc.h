// SPDX-License-Identifier: MIT
// The checksums of a build without ISA-L.
#pragma once

#if defined(__x86_64__)
#include <nmmintrin.h>
#elif defined(__AARCH64EL__)
#include <arm_acle.h>
#endif

#include <array>
#include <cstdint>
#include <cstring>

#include "kparse/bytes.h"

namespace kparse::portable_crc {

/// The polynomials, with their bits reversed.
inline constexpr std::uint32_t castagnoli = 0x82f63b78, ieee = 0xedb88320;

/// [n][b]: the checksum state after the byte b and n zero bytes.
template <std::uint32_t Polynomial>
inline constexpr auto tables = [] {
  std::array<std::array<std::uint32_t, 256>, 8> all{};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t state = byte;
    for (auto& table : all) {
      for (int bit = 0; bit < 8; ++bit) state = (state & 1) != 0 ? state >> 1 ^ Polynomial : state >> 1;
      table[byte] = state;
    }
  }
  return all;
}();

/// Eight bytes at a time ("slicing by 8").
template <std::uint32_t Polynomial>
std::uint32_t by_table(Bytes data) noexcept {
  const auto& t = tables<Polynomial>;
  std::uint32_t state = 0xffffffff;
  for (; data.size() >= 8; data = data.subspan(8))
    state = t[7][(state ^ data[0]) & 0xff] ^ t[6][(state >> 8 ^ data[1]) & 0xff] ^
            t[5][(state >> 16 ^ data[2]) & 0xff] ^ t[4][state >> 24 ^ data[3]] ^ t[3][data[4]] ^ t[2][data[5]] ^
            t[1][data[6]] ^ t[0][data[7]];
  for (const std::uint8_t byte : data) state = t[0][(state ^ byte) & 0xff] ^ state >> 8;
  return ~state;
}

#if defined(__x86_64__)
/// CRC-32C. The processor must have SSE 4.2.
[[gnu::target("sse4.2")]] inline std::uint32_t by_instruction(Bytes data) noexcept {
  std::uint64_t state = 0xffffffff;
  for (; data.size() >= 8; data = data.subspan(8)) {
    std::uint64_t word = 0;
    std::memcpy(&word, data.data(), sizeof word);
    state = _mm_crc32_u64(state, word);
  }
  for (const std::uint8_t byte : data) state = _mm_crc32_u8(static_cast<std::uint32_t>(state), byte);
  return ~static_cast<std::uint32_t>(state);
}
#elif defined(__AARCH64EL__)
/// The processor must have Arm's CRC32 extension, which covers both polynomials.
template <std::uint32_t Polynomial>
[[gnu::target("+crc")]] std::uint32_t by_instruction(Bytes data) noexcept {
  static_assert(Polynomial == castagnoli || Polynomial == ieee);
  std::uint32_t state = 0xffffffff;
  for (; data.size() >= 8; data = data.subspan(8)) {
    std::uint64_t word = 0;
    std::memcpy(&word, data.data(), sizeof word);
    state = Polynomial == ieee ? __crc32d(state, word) : __crc32cd(state, word);
  }
  for (const std::uint8_t byte : data) state = Polynomial == ieee ? __crc32b(state, byte) : __crc32cb(state, byte);
  return ~state;
}
#endif

}  // namespace kparse::portable_crc
