// SPDX-License-Identifier: MIT
// What identifies a finding across captures.
#pragma once

#include <string>
#include <string_view>

#include "kparse/analysis/findings.h"

namespace kparse::analysis {

/// The parts of a fingerprint, by the names that they have in a baseline file.
struct FindingParts {
  std::string rule, client, api, topic, group, message;
};
[[nodiscard]] FindingParts parts_of(const Finding& finding);
[[nodiscard]] std::string fingerprint(const FindingParts& parts);

}  // namespace kparse::analysis
