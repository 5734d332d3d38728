// SPDX-License-Identifier: MIT
// The options of a TCP header (RFC 9293, 3.1).
#pragma once

#include <cstdint>
#include <optional>

#include "capture/net/segment.h"
#include "kparse/bytes.h"

namespace kparse::capture {

enum class TcpOption : std::uint8_t { mss = 2, window_scale = 3, timestamps = 8 };

/// The value of the first option of this kind, without its kind and length bytes. Empty if there is none, or if the
/// list is malformed before it.
inline Bytes find_option(Bytes options, TcpOption kind) noexcept {
  while (!options.empty() && options[0] != 0) {
    if (options[0] == 1) {
      options = options.subspan(1);
      continue;
    }
    if (options.size() < 2 || options[1] < 2 || options[1] > options.size()) break;
    if (options[0] == static_cast<std::uint8_t>(kind)) return options.subspan(2, options[1] - 2u);
    options = options.subspan(options[1]);
  }
  return {};
}

/// The sender's clock (RFC 7323, 3.2). Real TCP stacks nearly all send it, and generated captures hardly ever do.
inline std::optional<std::uint32_t> timestamp_of(const Segment& s) noexcept {
  const Bytes value = find_option(s.options, TcpOption::timestamps);
  return value.size() == 8 ? std::optional(load_be<std::uint32_t>(value.data())) : std::nullopt;
}

}  // namespace kparse::capture
