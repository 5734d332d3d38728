// SPDX-License-Identifier: MIT
// The results of lint, as plain data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/table_limit.h"
#include "kparse/lint.h"

namespace kparse::analysis {

/// What the capture shows of the records that were acknowledged in it. Nothing is known of those in no other count.
struct AcknowledgedRecords {
  std::uint64_t count = 0;       ///< Also 0 if no selected rule follows them.
  std::uint64_t seen_again = 0;  ///< A consumer has fetched their offsets, and no difference was found.
  std::uint64_t uncompared = 0;  ///< Those of `seen_again` whose contents could not be compared.
  std::uint64_t lost = 0, stored_twice = 0, changed = 0;
  std::uint64_t forgotten = 0;  ///< They were dropped for lack of room before anything else was known.
  bool filtered = false;        ///< Filters selected the traffic.
  bool per_part = false;        ///< The traffic was divided, and each part was compared only with itself.
};

struct Findings {
  std::vector<Finding> findings;   ///< The worst first. Finding::rule points into the static rule catalogue.
  std::uint64_t known = 0;         ///< How many the caller has removed because a baseline lists them.
  std::uint64_t left_out = 0;      ///< Occurrences beyond LintOptions::max_findings, and of expired findings.
  std::vector<TableLimit> limits;  ///< Tables of rules that were full, named as in "KP-THROTTLE: clients of an API".
  AcknowledgedRecords acknowledged{};
  std::uint64_t unselected = 0;  ///< How many a filter on clients, groups or topics has left out.
  /// Those of them, apart from infos, that may concern the selection after all. While there is one, the verdict has a
  /// doubt. The caller removes those that a baseline lists, or that are too mild for its check.
  std::vector<Finding> undecided = {};
};

/// Identifies a finding across captures: its rule, client id (or host), API, topic, group, error code and cause.
/// The message has no part in it. Throws std::bad_alloc.
[[nodiscard]] std::string fingerprint(const Finding& finding);

}  // namespace kparse::analysis
