// SPDX-License-Identifier: MIT
// Which TCP ports count as Kafka's while a server has shown no readable Kafka traffic.
#pragma once

#include <algorithm>
#include <bitset>
#include <charconv>
#include <cstdint>
#include <string_view>

namespace kparse::model {

[[nodiscard]] constexpr bool is_usual_port(std::uint16_t port) noexcept {
  const bool conventional = port % 10'000 >= 9092 && port % 10'000 <= 9098;  // Containers add a digit in front.
  const bool amazon = port == 9194 || port == 9196 || port == 9198 || (port >= 20'092 && port <= 20'098);
  const bool google = port == 9192, digital_ocean = port == 25'062 || port == 25'073, redpanda = port == 30'292;
  return conventional || amazon || google || digital_ocean || redpanda;
}

/// Of "ip:port". 0 if it has none.
[[nodiscard]] inline std::uint16_t port_of(std::string_view address) noexcept {
  std::uint16_t port = 0;
  std::from_chars(address.data() + (address.rfind(':') + 1), address.data() + address.size(), port);
  return port;
}

/// Whether other services commonly use the port, so that one broker on it says nothing about other hosts.
[[nodiscard]] constexpr bool is_well_known_port(std::uint16_t port) noexcept { return port < 1024 || port == 8443; }

class KafkaPorts {
 public:
  /// Ports that the user has named.
  void add(std::uint16_t first, std::uint16_t last) noexcept {
    for (std::size_t port = first; port <= last; ++port) ports_[port] = true;
  }
  /// The brokers of a cluster mostly share their ports.
  void add_broker(std::string_view address) noexcept {
    if (const std::uint16_t port = port_of(address); !is_well_known_port(port)) ports_[port] = true;
  }
  [[nodiscard]] bool has(std::string_view address) const noexcept {
    const std::uint16_t port = port_of(address);
    return ports_[port] || is_usual_port(port);
  }

 private:
  std::bitset<65'536> ports_;
};

}  // namespace kparse::model
