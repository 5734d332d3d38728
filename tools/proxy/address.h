// SPDX-License-Identifier: MIT
// The addresses of brokers and of the proxy's listeners.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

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

struct ListedBroker {
  std::string listener;  ///< What came before "://", such as SASL_SSL, or "".
  Address address;
};

/// Reads a list as Kafka's settings and logs have it, such as "[SSL://a:9093, SSL://b:9093]". Returns what is wrong,
/// or "".
[[nodiscard]] std::string parse_broker_list(std::string_view text, std::vector<ListedBroker>& brokers);

/// Where to connect in place of the addresses that brokers advertise.
class AddressMap {
 public:
  /// ADVERTISED=REACHABLE. Without a port, the first stands for any port, and the second keeps it. False: it is
  /// invalid.
  [[nodiscard]] bool add(std::string_view text);
  /// By the first entry that matches, or else the same address.
  [[nodiscard]] Address reachable(const Address& advertised) const;

 private:
  std::vector<std::pair<Address, Address>> entries_;
};

/// HOST:PORT, HOST, :PORT or PORT. What is left out keeps its value in `address`, whose host is then an IP address.
/// Returns what is wrong, or "".
[[nodiscard]] std::string parse_listen_address(std::string_view text, Address& address);

}  // namespace kparse::proxy
