// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>
#include <cstdint>

#include "kparse/bytes.h"
#include "kparse/varint.h"

namespace kparse {

/// A Produce request's acks, -1 where the bytes don't tell. Source: ProduceRequest.json.
[[gnu::always_inline]] inline int acks_of(int version, bool flexible, Bytes body) noexcept {
  std::size_t at = 0;
  if (version >= 3) {
    if (flexible) {
      std::uint32_t n = 0;
      const std::uint8_t* p = read_uvarint(body.data(), body.data() + body.size(), n);
      if (!p) return -1;
      at = static_cast<std::size_t>(p - body.data()) + (n > 0 ? n - 1 : 0);
    } else {
      if (body.size() < 2) return -1;
      const auto n = load_be<std::int16_t>(body.data());
      at = 2 + static_cast<std::size_t>(n > 0 ? n : 0);
    }
  }
  return at + 2 <= body.size() ? load_be<std::int16_t>(body.data() + at) : -1;
}

}  // namespace kparse
