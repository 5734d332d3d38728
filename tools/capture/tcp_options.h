// SPDX-License-Identifier: MIT
// The options of a TCP header (RFC 9293, 3.1).
#pragma once

#include <cstdint>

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

}  // namespace kparse::capture
