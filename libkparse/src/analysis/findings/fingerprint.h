// SPDX-License-Identifier: MIT
// What identifies a finding across captures.
#pragma once

#include <string>
#include <string_view>

#include "kparse/analysis/findings.h"

namespace kparse::analysis {

/// The parts of a fingerprint, by the names that they have in a baseline file.
struct FindingParts {
  std::string rule, client, api, topic, group;
  int error_code = 0;
  std::string cause;
};
[[nodiscard]] FindingParts parts_of(const Finding& finding);
/// SARIF's "kparse/v1". It has the message without its numbers, so it changes when the message is reworded.
[[nodiscard]] std::string message_fingerprint(const Finding& finding);

}  // namespace kparse::analysis
