// SPDX-License-Identifier: MIT
#include "rewrite/extract/names.h"

#include <algorithm>
#include <utility>

#include "base/support/format.h"
#include "platform/addresses.h"

namespace kparse::cli {
namespace {

/// Loopback and unspecified addresses are the same everywhere, and rules know them.
bool is_anonymous(const capture::Endpoint& e) {
  const bool zeros = std::all_of(e.ip.begin(), e.ip.end() - 1, [](std::uint8_t b) { return b == 0; });
  return (zeros && e.ip.back() <= 1) || (!e.v6 && e.ip[0] == 127);
}

std::size_t dotted_length(const capture::Endpoint& e) { return e.text().rfind(':'); }

/// Address `number` of those whose text has this length: 10.1.1.1, 10.1.1.10, 10.1.10.10 and so on.
capture::Endpoint numbered_ipv4(std::size_t length, std::uint32_t number) {
  constexpr std::uint32_t lowest[] = {0, 1, 10, 100}, choices[] = {0, 9, 90, 155};
  const std::size_t first = length == 7 ? 1 : length == 15 ? 3 : 2, rest = length - 3 - first;
  capture::Endpoint e;
  for (std::size_t i = 4; i-- > 0;) {
    const std::size_t digits = i == 0 ? first : (rest + i - 1) / 3;
    e.ip[i] = static_cast<std::uint8_t>(lowest[digits] + number % choices[digits]);
    number /= choices[digits];
  }
  return e;
}

capture::Endpoint numbered_ipv6(std::uint32_t number) {
  capture::Endpoint e{.ip = {0xfd}, .v6 = true};
  for (std::size_t i = 0; i < 4; ++i) e.ip[15 - i] = static_cast<std::uint8_t>(number >> 8 * i);
  return e;
}

/// An address of numbered_ipv6() with as many zeros as `length` needs, as far as that is possible.
std::string ipv6_text(const capture::Endpoint& e, std::size_t length) {
  if (e.ip[12] != 0 || e.ip[13] != 0) return {};
  const std::string last = format_text("{:x}", e.ip[14] << 8 | e.ip[15]);
  std::size_t extra = length - std::min(length, last.size() + 6);
  const bool full = extra >= 11;
  const std::size_t zero_groups = full ? 6 : extra / 2;
  extra -= full ? 11 : 2 * zero_groups;
  const auto group = [&extra](const std::string& digits) {
    const std::size_t zeros = std::min(extra, 4 - digits.size());
    extra -= zeros;
    return std::string(zeros, '0') + digits;
  };
  std::string out = full ? "fd00:" : "fd00::";
  for (std::size_t i = 0; i < zero_groups; ++i) out += group("0") + ':';
  return out + group(last);
}

constexpr std::string_view name_alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
constexpr std::string_view small_letters = name_alphabet.substr(0, 26);

/// `number` with `length` digits, or "" if it needs more.
std::string numbered_name(std::uint64_t number, std::size_t length, std::string_view digits) {
  std::string name(length, digits[0]);
  for (std::size_t i = length; i-- > 0; number /= digits.size()) name[i] = digits[number % digits.size()];
  return number == 0 ? name : "";
}

}  // namespace

bool is_standard_word(std::string_view word) noexcept {
  static constexpr std::string_view words[] = {
      // protocol and group types
      "consumer", "connect", "share", "streams", "classic",
      // assignors, and Connect's protocols
      "range", "roundrobin", "sticky", "cooperative-sticky", "stream", "uniform", "simple", "compatible", "sessioned",
      "eager", "default",
      // SASL mechanisms
      "PLAIN", "GSSAPI", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"};
  return std::ranges::count(words, word) > 0;
}

std::optional<capture::Endpoint> parse_address(std::string_view text) {
  capture::Endpoint e{.v6 = text.find(':') != std::string_view::npos};
  if (!platform::parse_ip(e.v6, text, e.ip.data())) return std::nullopt;
  return e;
}

void Pseudonyms::replace_host(char* text, std::size_t size) {
  const std::optional<capture::Endpoint> host = parse_address({text, size});
  const bool is_local = host ? is_anonymous(*host) : std::string_view(text, size) == "localhost";
  if (!matching_hosts_ || !is_local) replace(text, size);
}

bool Pseudonyms::replace_address(char* text, std::size_t size) {
  const std::optional<capture::Endpoint> host = parse_address({text, size});
  if (!host || is_anonymous(*host)) return false;
  const capture::Endpoint other = address(*host);
  const std::string written = other.v6 ? ipv6_text(other, size) : other.text().substr(0, dotted_length(other));
  if (written.size() != size) return false;
  written.copy(text, size);
  return true;
}

void Pseudonyms::replace_link_address(std::span<std::uint8_t> address) {
  if (std::ranges::all_of(address, [](std::uint8_t b) { return b == 0; })) return;
  const auto next = static_cast<std::uint32_t>(link_addresses_.size() + 1);
  std::uint32_t number = link_addresses_.try_emplace(std::string(address.begin(), address.end()), next).first->second;
  for (std::size_t i = address.size(); i-- > 1; number >>= 8) address[i] = static_cast<std::uint8_t>(number);
  address[0] = 2;  // locally administered
}

std::string Pseudonyms::next_name(std::size_t length) {
  UsedNames& used = used_[length];
  std::string name = numbered_name(used.of_small_letters++, length, small_letters);
  if (!name.empty()) return name;
  do {
    name = numbered_name(used.of_alphabet++, length, name_alphabet);
  } while (!name.empty() && name.find_first_not_of(small_letters) == std::string::npos);
  return name;
}

const std::string* Pseudonyms::replacement(std::string_view name) {
  constexpr std::size_t max_bytes = 256U << 20, bytes_of_entry = 96;
  std::string key(name);
  if (const auto known = replacements_.find(key); known != replacements_.end()) return &known->second;
  if (bytes_ > max_bytes) return nullptr;
  const std::string filler(name.size(), filling);
  std::string other;
  do {
    other = next_name(name.size());
  } while (other == name || other == filler);
  if (other.empty()) return nullptr;
  bytes_ += 2 * name.size() + bytes_of_entry;
  return &replacements_.emplace(std::move(key), std::move(other)).first->second;
}

void Pseudonyms::replace(char* text, std::size_t size) {
  if (size == 0 || (matching_hosts_ && replace_address(text, size))) return;
  if (const std::string* const other = replacement({text, size})) {
    other->copy(text, size);
    return;
  }
  std::fill_n(text, size, filling);
  ++unreplaced_;
}

capture::Endpoint Pseudonyms::address(capture::Endpoint e) {
  if (matching_hosts_) {
    if (is_anonymous(e)) return e;
    const std::uint16_t port = std::exchange(e.port, 0);
    const auto [entry, fresh] = hosts_.try_emplace(e);
    if (fresh) {
      const std::size_t length = e.v6 ? 0 : dotted_length(e);
      const std::uint32_t used = hosts_used_[length]++;
      entry->second = e.v6 ? numbered_ipv6(used + 1) : numbered_ipv4(length, used);
    }
    return {entry->second.ip, port, e.v6};
  }
  const auto number = addresses_.try_emplace(e.ip, static_cast<std::uint32_t>(addresses_.size() + 1)).first->second;
  e.ip = {};
  if (e.v6) {
    e.ip = {0x20, 0x01, 0x0d, 0xb8};
  } else {
    e.ip[0] = 10;
  }
  for (std::size_t i = 0; i < 3; ++i) e.ip[(e.v6 ? 15u : 3u) - i] = static_cast<std::uint8_t>(number >> 8 * i);
  return e;
}

}  // namespace kparse::cli
