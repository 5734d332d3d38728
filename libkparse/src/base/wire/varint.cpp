// SPDX-License-Identifier: MIT
#include "kparse/varint.h"

namespace kparse::detail {

LongVarint long_varint(const std::uint8_t* at, const std::uint8_t* end, int max_bytes) noexcept {
  std::uint64_t value = 0;
  for (int n = 0; n < max_bytes && at < end; ++n) {
    const std::uint8_t byte = *at++;
    value |= std::uint64_t{byte & 0x7fu} << (7 * n);
    if (byte < 0x80) return {at, value};
  }
  return {nullptr, 0};
}

}  // namespace kparse::detail
