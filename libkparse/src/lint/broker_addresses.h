// SPDX-License-Identifier: MIT
// Which advertised broker a connection's server address belongs to.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "lint/rule.h"

namespace kparse::lint {

/// The rule that owns it passes on on_broker().
class BrokerAddresses {
 public:
  enum class Serves : std::uint8_t { yes, no, unknown };

  BrokerAddresses(Rule& rule, const Desk& desk) : desk_(desk), room_(rule, "brokers", 1000) {}

  void add(const BrokerSeen& broker) { brokers_.get(broker.id, room_); }

  /// Whether broker `node` is advertised at `server` ("ip:port"). A host name cannot be compared with an address.
  [[nodiscard]] Serves serves(std::int32_t node, std::string_view server) const {
    const Cluster::Endpoint* const endpoint = desk_.cluster().broker(node);
    if (endpoint == nullptr) return Serves::unknown;
    const std::string port = ':' + std::to_string(endpoint->port);
    if (!server.ends_with(port)) return Serves::no;
    std::string_view host = server.substr(0, server.size() - port.size());
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    if (host == endpoint->host) return Serves::yes;
    const bool is_address = endpoint->host.find_first_not_of("0123456789.") == std::string::npos ||
                            endpoint->host.find(':') != std::string::npos;
    return is_address ? Serves::no : Serves::unknown;
  }

  /// True if `server` is advertised, but not as broker `node`. Behind NAT no server is advertised, so this is false.
  [[nodiscard]] bool is_another_broker(std::int32_t node, std::string_view server) {
    return serves(node, server) == Serves::no && std::ranges::any_of(brokers_, [&](const auto& broker) {
             return serves(broker.first, server) == Serves::yes;
           });
  }

 private:
  const Desk& desk_;
  Room room_;
  Bounded<std::int32_t, bool> brokers_;
};

}  // namespace kparse::lint
