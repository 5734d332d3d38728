// SPDX-License-Identifier: MIT
// Values that decode, but that no client or broker sends. They show that bytes were read at a wrong position.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/schema.h"

namespace kparse {

[[nodiscard]] constexpr bool is_plausible(Mark mark, std::int64_t value) noexcept {
  switch (mark) {
    case Mark::error:
      return value >= -1 && value <= 1000;
    case Mark::throttle:
      return value >= 0 && value <= 86'400'000;
    case Mark::acks:
      return value >= -1 && value <= 1;
    case Mark::port:
      return value >= -1 && value <= 65535;
    case Mark::broker_id:
    case Mark::partition:
      return value >= -5;
    default:
      return true;
  }
}

/// No control characters other than white space.
[[nodiscard]] inline bool is_plausible_text(std::string_view text) noexcept {
  return std::ranges::all_of(
      text, [](char c) { return static_cast<unsigned char>(c) >= 0x20 || c == '\n' || c == '\t' || c == '\r'; });
}

/// Whether the body of an ApiVersions response begins with UNSUPPORTED_VERSION. Brokers differ in what follows it.
[[nodiscard]] inline bool refuses_version(Bytes body) noexcept {
  constexpr std::int16_t unsupported_version = 35;
  return body.size() >= 2 && load_be<std::int16_t>(body.data()) == unsupported_version;
}

}  // namespace kparse
