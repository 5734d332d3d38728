// SPDX-License-Identifier: MIT
// What identifies a finding across captures.
#pragma once

#include <string>

#include "kparse/analysis/findings.h"

namespace kparse::analysis {

/// The parts of a fingerprint, by the names that they have in a baseline file.
struct FindingParts {
  std::string rule, client, api, topic, group;
  int error_code = 0;
  std::string cause;
};
[[nodiscard]] FindingParts parts_of(const Finding& finding);

}  // namespace kparse::analysis
