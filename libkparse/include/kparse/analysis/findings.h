// SPDX-License-Identifier: MIT
// The results of lint, as plain data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/table_limit.h"
#include "kparse/lint.h"

namespace kparse::analysis {

struct Findings {
  std::vector<Finding> findings;   ///< The worst first. Finding::rule points into the static rule catalogue.
  std::uint64_t known = 0;         ///< How many the caller has removed because a baseline lists them.
  std::uint64_t left_out = 0;      ///< Occurrences beyond LintOptions::max_findings, and of expired findings.
  std::vector<TableLimit> limits;  ///< Tables of rules that were full, named as in "KP-THROTTLE: clients of an API".
};

/// Identifies a finding across captures: its rule, client id (or host), API, topic, group, error code and cause.
/// The message has no part in it. Throws std::bad_alloc.
[[nodiscard]] std::string fingerprint(const Finding& finding);

}  // namespace kparse::analysis
