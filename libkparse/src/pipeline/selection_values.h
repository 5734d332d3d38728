// SPDX-License-Identifier: MIT
// Topic ids, topic patterns and hosts in the forms that people copy from logs and tools.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "capture/net/endpoint.h"

namespace kparse::analysis {

/// Accepts base64 in either alphabet, with or without padding, and 32 hex digits with or without dashes.
[[nodiscard]] std::optional<std::array<std::uint8_t, 16>> topic_id_of(std::string_view text) noexcept;

/// It has `*` or `?`, which no topic name may contain.
[[nodiscard]] bool is_topic_pattern(std::string_view text) noexcept;
[[nodiscard]] bool matches_pattern(std::string_view pattern, std::string_view name) noexcept;

/// "10.0.0.1", "10.0.0.1:9092", "[::1]:9092", "10.0.0.0/24", Java's "kafka/10.0.0.1:9092", or a listener such as
/// "PLAINTEXT://10.0.0.1:9092". Host names match nothing, because they are not resolved.
class HostPattern {
 public:
  explicit HostPattern(std::string_view text);
  /// `endpoint` is written as Endpoint::text() writes it.
  [[nodiscard]] bool matches(std::string_view endpoint) const;

 private:
  std::string address_;  ///< With or without a port.
  std::optional<capture::Endpoint> network_;
  unsigned prefix_bits_ = 0;
};

}  // namespace kparse::analysis
