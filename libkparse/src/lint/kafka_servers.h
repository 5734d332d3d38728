// SPDX-License-Identifier: MIT
// Is a port Kafka's? For bytes on it that aren't.
#pragma once

#include <charconv>
#include <set>
#include <string>
#include <string_view>

#include "lint/rule.h"

namespace kparse::lint {

/// Servers that speak Kafka in the capture. Ask when all of it was seen.
class KafkaServers {
 public:
  explicit KafkaServers(Rule& r) : room_(r, "Kafka ports") {}

  void learn(const Conn& c) {
    if (c.kafka) learn_port(c);
  }
  void learn_port(const Conn& c) {
    const std::string_view port = port_of(c.server());
    if (!ports_.contains(port) && room_.beside(ports_.size())) ports_.emplace(port);
  }
  /// Somebody speaks Kafka on this port, or it is the usual one for it: 9092 to 9096 and 9098, also with a digit in front.
  [[nodiscard]] bool likely(std::string_view server) const {
    const std::string_view port = port_of(server);
    if (ports_.contains(port)) return true;
    const int n = number_of(port) % 10'000;
    return (n >= 9092 && n <= 9096) || n == 9098;
  }
  /// For encrypted connections, which may be Kafka on any port. Beside Kafka traffic, the ports of other well-known
  /// services are taken to be theirs.
  [[nodiscard]] bool possible(std::string_view server) const {
    const int n = number_of(port_of(server));
    return ports_.empty() || (n >= 1024 && n != 8443) || likely(server);
  }

 private:
  static int number_of(std::string_view port) {
    int n = 0;
    std::from_chars(port.data(), port.data() + port.size(), n);
    return n;
  }
  static std::string_view port_of(std::string_view endpoint) { return endpoint.substr(endpoint.rfind(':') + 1); }
  std::set<std::string, std::less<>> ports_;
  Room room_;
};

/// Text of an address and its side: "client 10.0.0.1:4711".
[[nodiscard]] inline std::string_view name_of_side(Side s) noexcept { return s == Side::client ? "client" : "server"; }
[[nodiscard]] inline std::string_view address_of(const Conn& c, Side s) noexcept {
  return s == Side::client ? c.client() : c.server();
}

}  // namespace kparse::lint
