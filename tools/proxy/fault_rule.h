// SPDX-License-Identifier: MIT
// One --fault rule, and its parser.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/schema.h"

namespace kparse::proxy {

struct FaultRule {
  enum class Action : std::uint8_t { none, error, refuse, cut, blackhole, max_version };

  std::string text;  ///< As typed.

  const Api* api = nullptr;
  std::optional<std::string> topic, client;
  std::optional<std::int32_t> partition;

  std::uint64_t nth = 1;               ///< The first matching request that it can apply to, counted from 1.
  std::uint64_t every = 1;             ///< The distance from one such request to the next.
  std::optional<std::uint64_t> times;  ///< How often it applies at most.
  std::optional<double> chance;

  Action action = Action::none;
  bool before_forwarding = false;  ///< The broker never gets the request.
  std::int16_t error_code = 0;
  std::int16_t max_version = 0;
  std::optional<std::chrono::nanoseconds> delay;
  std::optional<std::int32_t> throttle_ms;

  /// Whether the client never gets the broker's response.
  [[nodiscard]] bool replaces_response() const noexcept {
    return action == Action::refuse || action == Action::cut || action == Action::blackhole;
  }
};

struct RuleError {
  std::string message;
  std::string word = {};                  ///< A word that is not known, if that is the mistake.
  std::vector<std::string> choices = {};  ///< What it could have been, in the same case.
};

using ApiFinder = const Api* (*)(std::string_view name);

/// Reads a rule such as "api=Produce,nth=2,cut" into a default `rule`. `find_named` knows further spellings of an API.
[[nodiscard]] std::optional<RuleError> parse_fault_rule(std::string_view text, FaultRule& rule,
                                                        ApiFinder find_named = nullptr);

}  // namespace kparse::proxy
