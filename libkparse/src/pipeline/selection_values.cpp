// SPDX-License-Identifier: MIT
#include "pipeline/selection_values.h"

#include <algorithm>
#include <charconv>

#include "kparse/convert.h"

namespace kparse::analysis {
namespace {

std::optional<capture::Endpoint> address_without_port(std::string_view text) {
  const bool needs_brackets = text.find(':') != text.npos && !text.starts_with('[');
  return capture::parse_endpoint(needs_brackets ? "[" + std::string(text) + "]:1" : std::string(text) + ":1");
}

}  // namespace

std::optional<std::array<std::uint8_t, 16>> topic_id_of(std::string_view text) noexcept {
  if (text.size() == uuid_text_size + 2 && text.ends_with("==")) text.remove_suffix(2);
  std::array<char, 32> digits{};
  if (text.size() == uuid_text_size) {
    std::transform(text.begin(), text.end(), digits.begin(), [](char c) {
      return c == '+' ? '-' : c == '/' ? '_' : c;
    });
    return uuid_from_text({digits.data(), uuid_text_size});
  }
  if (text.size() - static_cast<std::size_t>(std::count(text.begin(), text.end(), '-')) != digits.size())
    return std::nullopt;
  std::remove_copy(text.begin(), text.end(), digits.begin(), '-');
  std::array<std::uint8_t, 16> id{};
  return read_hex({digits.data(), digits.size()}, id.data()) ? std::optional(id) : std::nullopt;
}

bool is_topic_pattern(std::string_view text) noexcept { return text.find_first_of("*?") != text.npos; }

bool matches_pattern(std::string_view pattern, std::string_view name) noexcept {
  std::size_t p = 0, n = 0, star = pattern.npos, resume = 0;
  while (n < name.size()) {
    if (p < pattern.size() && pattern[p] == '*') {
      star = p++;
      resume = n;
    } else if (p < pattern.size() && (pattern[p] == '?' || pattern[p] == name[n])) {
      ++p;
      ++n;
    } else if (star != pattern.npos) {
      p = star + 1;
      n = ++resume;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of('*', p) == pattern.npos;
}

HostPattern::HostPattern(std::string_view text) {
  if (const std::size_t slash = text.rfind('/'); slash != text.npos) {
    const std::string_view after = text.substr(slash + 1);
    const auto [end, error] = std::from_chars(after.data(), after.data() + after.size(), prefix_bits_);
    if (error == std::errc{} && end == after.data() + after.size()) {
      network_ = address_without_port(text.substr(0, slash));
      if (network_ && prefix_bits_ > (network_->v6 ? 128U : 32U)) network_.reset();
      return;
    }
    text = after;
  }
  if (const std::optional<capture::Endpoint> host = address_without_port(text))
    address_ = without_port(host->text());
  else if (const std::optional<capture::Endpoint> endpoint = capture::parse_endpoint(text))
    address_ = endpoint->text();
  else
    address_ = text;
}

bool HostPattern::matches(std::string_view endpoint) const {
  if (!network_) return !address_.empty() && (endpoint == address_ || without_port(endpoint) == address_);
  const std::optional<capture::Endpoint> seen = capture::parse_endpoint(endpoint);
  if (!seen || seen->v6 != network_->v6) return false;
  const std::size_t whole = prefix_bits_ / 8, rest = prefix_bits_ % 8;
  return std::equal(seen->ip.begin(), seen->ip.begin() + whole, network_->ip.begin()) &&
         (rest == 0 || (seen->ip[whole] ^ network_->ip[whole]) >> (8 - rest) == 0);
}

}  // namespace kparse::analysis
