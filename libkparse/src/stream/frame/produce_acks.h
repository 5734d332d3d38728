// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>
#include <cstdint>

#include "kparse/bytes.h"
#include "kparse/varint.h"

namespace kparse {

/// Where a Produce request has its acks, which its timeout follows. It may be beyond the body.
/// Source: ProduceRequest.json.
[[gnu::always_inline]] inline std::size_t acks_offset(int version, bool flexible, Bytes body) noexcept {
  std::size_t at = 0;
  if (version >= 3) {
    if (flexible) {
      std::uint32_t n = 0;
      const std::uint8_t* p = read_uvarint(body.data(), body.data() + body.size(), n);
      if (!p) return body.size();
      at = static_cast<std::size_t>(p - body.data()) + (n > 0 ? n - 1 : 0);
    } else {
      if (body.size() < 2) return body.size();
      const auto n = load_be<std::int16_t>(body.data());
      at = 2 + static_cast<std::size_t>(n > 0 ? n : 0);
    }
  }
  return at;
}

/// A Produce request's timeout in ms, -1 where the bytes don't tell.
[[gnu::always_inline]] inline std::int32_t produce_timeout_of(int version, bool flexible, Bytes body) noexcept {
  const std::size_t at = acks_offset(version, flexible, body) + 2;
  return at + 4 <= body.size() ? load_be<std::int32_t>(body.data() + at) : -1;
}

/// Its acks, likewise.
[[gnu::always_inline]] inline int acks_of(int version, bool flexible, Bytes body) noexcept {
  const std::size_t at = acks_offset(version, flexible, body);
  return at + 2 <= body.size() ? load_be<std::int16_t>(body.data() + at) : -1;
}

}  // namespace kparse
