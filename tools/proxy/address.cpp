// SPDX-License-Identifier: MIT
#include "proxy/address.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/support/format.h"
#include "base/support/url.h"
#include "platform/addresses.h"
#include "process/words.h"

namespace kparse::proxy {
namespace {

bool parse_port(std::string_view text, std::uint16_t& port) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  return error == std::errc() && end == text.data() + text.size();
}

bool is_ipv6(std::string_view host) {
  std::array<std::uint8_t, 16> ignored{};
  return platform::parse_ip(true, host, ignored.data());
}

bool is_loopback(const std::string& host) {
  std::array<std::uint8_t, 16> address{};
  if (platform::parse_ip(false, host, address.data())) return address[0] == 127;
  return platform::parse_ip(true, host, address.data()) && platform::ip_text(true, address.data()) == "::1";
}

/// Replaces the parts of `address` that the text has.
bool split_address(std::string_view text, Address& address) {
  if (is_ipv6(text)) {
    address.host = text;
    return true;
  }
  if (cli::take_prefix(text, "[")) {
    address.host = cli::take_while(text, [](char c) { return c != ']'; });
    if (!cli::take_prefix(text, "]") || !is_ipv6(address.host)) return false;
  } else {
    const std::string_view host = cli::take_while(
        text, [](char c) { return cli::is_letter(c) || is_digit(c) || c == '.' || c == '-' || c == '_'; });
    if (!host.empty()) address.host = host;
  }
  return text.empty() || (cli::take_prefix(text, ":") && parse_port(text, address.port));
}

/// Removes the name of a listener and "://", and returns the name.
std::string_view take_listener(std::string_view& text) noexcept {
  const std::size_t end = text.find("://");
  if (end == std::string_view::npos) return "";
  const std::string_view name = text.substr(0, end);
  text.remove_prefix(end + 3);
  return name;
}

std::optional<Address> parse_host_and_port(std::string_view text, std::uint16_t default_port) {
  Address address{"", default_port};
  // A host of digits alone is a port that lacks its host.
  if (!split_address(text, address) || std::ranges::all_of(address.host, is_digit)) return std::nullopt;
  return address;
}

}  // namespace

std::string Address::text() const {
  return contains(host, ":") ? format_text("[{}]:{}", host, port) : format_text("{}:{}", host, port);
}

std::optional<Address> parse_broker(std::string_view text) {
  const std::optional<Address> address = parse_host_and_port(text, 9092);
  return address && address->port != 0 ? address : std::nullopt;
}

std::string parse_broker_list(std::string_view text, std::vector<ListedBroker>& brokers) {
  // This comes before the list is split, since a password may have commas.
  if (contains(text, "@")) return "a broker's address cannot have a user or a password";
  if (url::without_credentials(text) != text) return "a broker's address cannot have a query";
  text = trimmed(text);
  if (cli::take_prefix(text, "bootstrap.servers")) text = trimmed(text, " =:");
  if (text.starts_with('[') && text.ends_with(']') && !parse_broker(text)) text = text.substr(1, text.size() - 2);
  while (!(text = trimmed(text, ", \t\r\n\"'")).empty()) {
    std::string_view item = cli::take_while(text, [](char c) { return !contains(", \t\r\n\"'", {&c, 1}); });
    const std::string_view listener = take_listener(item);
    const std::optional<Address> address = parse_broker(item);
    if (!address) return format_text("invalid broker '{}' (expected HOST or HOST:PORT)", item);
    brokers.push_back({std::string(listener), *address});
  }
  return brokers.empty() ? "missing the broker, such as localhost:9092" : "";
}

bool AddressMap::add(std::string_view text) {
  const auto parse = [](std::string_view side) {
    side = trimmed(side);
    take_listener(side);
    return parse_host_and_port(side, 0);
  };
  const std::optional<Address> from = parse(cli::take_while(text, [](char c) { return c != '='; }));
  const std::optional<Address> to = cli::take_prefix(text, "=") ? parse(text) : std::nullopt;
  if (from && to) entries_.emplace_back(*from, *to);
  return from && to;
}

Address AddressMap::reachable(const Address& advertised) const {
  for (const auto& [from, to] : entries_)
    if (equal_ignoring_case(from.host, advertised.host) && (from.port == 0 || from.port == advertised.port))
      return {to.host, to.port != 0 ? to.port : advertised.port};
  return advertised;
}

std::string parse_listen_address(std::string_view text, Address& address) {
  if (!(std::ranges::all_of(text, is_digit) ? parse_port(text, address.port) : split_address(text, address)))
    return format_text("'{}' is not HOST:PORT, :PORT or a port from 0 to 65535", text);
  if (equal_ignoring_case(address.host, "localhost")) address.host = "127.0.0.1";
  if (is_loopback(address.host)) return "";
  return format_text(
      "'{}' is not a loopback address such as 127.0.0.1 or [::1]. The proxy has no authentication or encryption of "
      "its own, so other machines could use your access to the brokers",
      address.host);
}

}  // namespace kparse::proxy
