// SPDX-License-Identifier: MIT
// Which rule reports a diagnosis, and how the other rules relate to malformed bytes.
#pragma once

#include <cstdint>
#include <string_view>

#include "checks/diagnose/diagnoser.h"

namespace kparse::lint {

inline constexpr std::string_view encoding_rule = "KP-ENCODING", trail_rule = "KP-FRAME-TRAIL",
                                  under_rule = "KP-FRAME-UNDER";

enum class Relation : std::uint8_t {
  none,
  symptom,  ///< It describes how decoding fails.
  header,   ///< It runs at the start of a message, but judges bytes that a mistake can shift.
};
[[nodiscard]] Relation relation_of(std::string_view rule) noexcept;
/// Whether it describes what becomes of a connection after a malformed request.
[[nodiscard]] bool can_be_consequence(std::string_view rule) noexcept;

/// Empty if the message is fine, or if the rule of its symptom finds it without help.
[[nodiscard]] std::string_view rule_of_message(const diagnose::Diagnosis& diagnosis, bool doubtful);
/// Empty unless it is explained.
[[nodiscard]] std::string_view rule_of_batch(const diagnose::Diagnosis& diagnosis);
/// Whether an earlier release reported this rule's findings under the rule of their symptom.
[[nodiscard]] bool replaces_symptom(std::string_view rule) noexcept;

[[nodiscard]] inline bool runs_past_the_end(const Error& e) noexcept {
  return (e.code == Code::truncated || e.code == Code::badCount || e.code == Code::badLength) && e.need > e.have;
}

}  // namespace kparse::lint
