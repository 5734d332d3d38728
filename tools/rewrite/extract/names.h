// SPDX-License-Identifier: MIT
// Names in the place of names.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "capture/net/endpoint.h"

namespace kparse::cli {

inline constexpr std::uint8_t filling = 'x';

/// An IPv4 or IPv6 address without a port.
[[nodiscard]] std::optional<capture::Endpoint> parse_address(std::string_view text);

/// Whether a protocol word is one of Kafka's own. Any other, such as the name of a custom assignor, may identify its user.
[[nodiscard]] bool is_standard_word(std::string_view word) noexcept;

/// The same name for the same text, of the same length, and nothing else of it: "aaaaaa", "aaaaab" in order of
/// appearance. Capitals and digits follow when the small letters run out.
class Pseudonyms {
 public:
  /// `matching_hosts`: a text that is an IP address becomes the text of address(), so that advertised hosts still match
  /// the packets.
  explicit Pseudonyms(bool matching_hosts = false) : matching_hosts_(matching_hosts) {}

  /// Overwrites the text.
  void replace(char* text, std::size_t size);
  /// The same for a host. With matching hosts, loopback addresses and "localhost" stay.
  void replace_host(char* text, std::size_t size);
  /// How often a name became filler, because there was no replacement left for it.
  [[nodiscard]] std::uint64_t unreplaced() const noexcept { return unreplaced_; }
  /// 10.0.0.1 or 2001:db8::1 and on; the port stays. With matching hosts, an IPv4 address keeps the length of its text.
  [[nodiscard]] capture::Endpoint address(capture::Endpoint);
  /// Overwrites a MAC address, unless it is all zeros.
  void replace_link_address(std::span<std::uint8_t> address);

 private:
  struct UsedNames {
    std::uint64_t of_small_letters = 0, of_alphabet = 0;
  };

  [[nodiscard]] bool replace_address(char* text, std::size_t size);
  /// Empty if all names of this length are used.
  [[nodiscard]] std::string next_name(std::size_t length);
  /// Null if there is no replacement left.
  [[nodiscard]] const std::string* replacement(std::string_view name);

  bool matching_hosts_;
  std::map<capture::Endpoint, capture::Endpoint> hosts_;  ///< with port 0
  std::map<std::size_t, std::uint32_t> hosts_used_;       ///< by the length of the text; 0 for IPv6
  std::map<std::string, std::uint32_t> link_addresses_;
  std::unordered_map<std::string, std::string> replacements_;
  std::size_t bytes_ = 0;  ///< of replacements_, roughly
  std::uint64_t unreplaced_ = 0;
  std::unordered_map<std::size_t, UsedNames> used_;  ///< by length
  std::map<std::array<std::uint8_t, 16>, std::uint32_t> addresses_;
};

}  // namespace kparse::cli
