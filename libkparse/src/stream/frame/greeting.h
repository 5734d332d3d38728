// SPDX-License-Identifier: MIT
// Reads the greeting with which a client asks a proxy for a tunnel, and the proxy's reply. The tunnelled bytes follow.
// Sources: RFC 1928 and RFC 1929 (SOCKS5, with or without a password); RFC 9110, 9.3.6 (HTTP CONNECT).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "kparse/bytes.h"

namespace kparse {

/// All that one side sends before the tunnel is open.
struct Greeting {
  /// `cut`: the bytes so far fit, but more must follow. Only a reply can be `refused`.
  enum class State : std::uint8_t { none, cut, whole, refused };
  struct Range {
    std::size_t at, size;
  };

  State state = State::none;
  std::string_view protocol;  ///< "SOCKS5" or "HTTP". Empty while too few bytes are there.
  std::size_t length = 0;     ///< Of a whole greeting. Of a cut one, all the bytes so far.
  /// Where a whole greeting has addresses, credentials and free text. It stays a greeting if letters replace them.
  std::vector<Range> private_parts;
};

/// These take the first bytes of a client, and of a server.
[[nodiscard]] Greeting read_greeting(Bytes);
[[nodiscard]] Greeting read_greeting_reply(Bytes);

}  // namespace kparse
