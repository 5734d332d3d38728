// SPDX-License-Identifier: MIT
// A row in a table of Kafka's guarantees.
#pragma once

#include <cstdint>
#include <string_view>

namespace kparse::model {

struct Guarantee {
  /// It says who has broken the guarantee, and so which lint rule reports it.
  enum class Kind : std::uint8_t { server, client, loss, duplicate };

  std::string_view cause;  ///< Baselines store it.
  std::string_view text;
  std::string_view source;  ///< In Apache Kafka.
  bool needs_request = false;
  std::string_view redpanda{};  ///< When Redpanda departs from it on purpose, if it does.
  Kind kind = Kind::server;
};

}  // namespace kparse::model
