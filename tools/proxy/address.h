// SPDX-License-Identifier: MIT
// The addresses of brokers and of the proxy's listeners.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace kparse::proxy {

struct Address {
  std::string host;  ///< A name or an IP address, without brackets.
  std::uint16_t port = 0;

  auto operator<=>(const Address&) const = default;
  /// "broker:9092" or "[::1]:9092".
  [[nodiscard]] std::string text() const;
};

/// HOST or HOST:PORT. The port defaults to 9092.
[[nodiscard]] std::optional<Address> parse_broker(std::string_view text);

/// HOST:PORT, HOST, :PORT or PORT. What is left out keeps its value in `address`, whose host is then an IP address.
/// Returns what is wrong, or "".
[[nodiscard]] std::string parse_listen_address(std::string_view text, Address& address);

}  // namespace kparse::proxy
