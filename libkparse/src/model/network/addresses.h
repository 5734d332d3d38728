// SPDX-License-Identifier: MIT
// Compares the addresses that servers advertise with those in the packets. No name but localhost is resolved.
#pragma once

#include <string>

#include "kparse/api_key.h"
#include "kparse/convert.h"
#include "model/network/ports.h"

namespace kparse::model {

/// Whether a host, without brackets, is an IP address and no name.
[[nodiscard]] inline bool is_numeric(std::string_view host) noexcept {
  std::size_t dots = 0;
  for (const char c : host) {
    if (c >= '0' && c <= '9') continue;
    if (c != '.') return host.find(':') != std::string_view::npos;
    ++dots;
  }
  return dots == 3;
}
[[nodiscard]] inline bool is_loopback(std::string_view host) noexcept {
  return (host.starts_with("127.") && is_numeric(host)) || host == "localhost" || host == "::1" ||
         host == "0:0:0:0:0:0:0:1";
}
/// A server can listen on such a host, but it tells a client nothing.
[[nodiscard]] inline bool is_wildcard(std::string_view host) noexcept {
  return host.empty() || host == "0.0.0.0" || host == "::" || host == "0:0:0:0:0:0:0:0";
}

/// "host:port", or "[host]:port" for IPv6.
[[nodiscard]] inline std::string endpoint(std::string_view host, std::int32_t port) {
  const bool bare_ipv6 = host.find(':') != std::string_view::npos && !host.starts_with('[');
  std::string address = bare_ipv6 ? '[' + std::string(host) + ']' : std::string(host);
  address += ':';
  address += std::to_string(port);
  return address;
}

/// A client sends these requests to its bootstrap server, even if it can reach no advertised address.
[[nodiscard]] inline bool is_preparation(std::int16_t key) noexcept {
  return key == api_key::api_versions || key == api_key::sasl_handshake || key == api_key::sasl_authenticate ||
         key == api_key::metadata || key == api_key::find_coordinator || key == api_key::init_producer_id ||
         key == api_key::describe_cluster || key == api_key::get_telemetry_subscriptions ||
         key == api_key::push_telemetry;
}

enum class Match : std::uint8_t { no, possible, yes };

/// Whether a client that is given the "host:port" `advertised` connects to the "ip:port" `address`.
[[nodiscard]] inline Match match(std::string_view advertised, std::string_view address) noexcept {
  if (port_of(advertised) != port_of(address)) return Match::no;
  const std::string_view given = host_of(advertised), host = host_of(address);
  if (given == host) return Match::yes;
  if (given == "localhost" || is_wildcard(given)) return is_loopback(host) ? Match::yes : Match::no;
  // Java writes the zeros of an IPv6 address that packets' addresses leave out.
  const bool other_spelling = given.find(":0") != std::string_view::npos && address.starts_with('[');
  return is_numeric(given) && !other_spelling ? Match::no : Match::possible;
}

/// Whether two "ip:port" are on one machine, as the listeners of one broker are. On loopback, whole clusters are.
[[nodiscard]] inline bool on_one_host(std::string_view a, std::string_view b) noexcept {
  return host_of(a) == host_of(b) && !is_loopback(host_of(a));
}

}  // namespace kparse::model
