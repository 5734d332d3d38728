// SPDX-License-Identifier: MIT
// Topic ids, topic patterns and hosts in the forms that people copy from logs and tools.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "capture/net/endpoint.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis {

using kparse::topic_id_of;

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
