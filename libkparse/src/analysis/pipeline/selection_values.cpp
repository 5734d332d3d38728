// SPDX-License-Identifier: MIT
#include "analysis/pipeline/selection_values.h"

#include <algorithm>
#include <charconv>

namespace kparse::analysis {
namespace {

std::optional<capture::Endpoint> address_without_port(std::string_view text) {
  const bool needs_brackets = text.find(':') != text.npos && !text.starts_with('[');
  return capture::parse_endpoint(needs_brackets ? "[" + std::string(text) + "]:1" : std::string(text) + ":1");
}

}  // namespace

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
