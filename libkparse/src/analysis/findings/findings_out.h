// SPDX-License-Identifier: MIT
// Findings, written.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/common/check_result.h"
#include "analysis/common/describe.h"
#include "analysis/common/inferred_names.h"
#include "analysis/render/page.h"
#include "kparse/analysis/findings.h"
#include "kparse/analysis/output.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

/// Findings with the names of the captures that their stamps refer to.
struct Found {
  const Findings& all;
  const std::vector<std::string>& captures;
  const InferredNames* inferred = nullptr;  ///< For SARIF.

  [[nodiscard]] std::string_view capture(const Stamp& at) const {
    return at.file < captures.size() ? std::string_view(captures[at.file]) : std::string_view{};
  }
};

/// What a Linter or a lint::Engine has found. `findings` are those of its finish() or findings_so_far().
template <class L>
[[nodiscard]] Findings findings_of(const L& linter, std::vector<Finding> findings) {
  Findings found{std::move(findings), 0, linter.findings_left_out(), {}};
  for (const LintLimit& l : linter.limits())
    found.limits.push_back(
        {std::string(l.rule.empty() ? "several rules" : l.rule).append(": ").append(l.what), l.limit, l.left_out});
  return found;
}

/// Stands for the first sentences of a message, if they were printed when the finding occurred.
inline constexpr std::string_view as_above = "As above";

[[nodiscard]] Style style_of(Severity);
/// Whether RuleInfo::fix adds anything to a finding. It does not if there is nothing to do, or if the advice depends on
/// the error code and is in the message.
[[nodiscard]] bool has_own_advice(const RuleInfo&);
/// RuleInfo::why or RuleInfo::fix as it is shown. It is for all clients, so it names the settings of each library.
[[nodiscard]] std::string for_any_client(std::string_view text);
/// Finding::message for people: it also says whether the finding is an injected fault.
[[nodiscard]] std::string marked_message(const Finding&);
/// The first packets of a finding, each once: several frames may be in one.
[[nodiscard]] std::vector<Stamp> packets_of(const Finding&);
/// Sentences on the tables that were full.
[[nodiscard]] std::vector<std::string> unsaid(const Findings&);
/// Says how many batches were too large to decompress, or returns "".
[[nodiscard]] std::string skipped_batches(const Findings& found);
/// Lint's verdict on the findings of all shards. Its result is the worst severity.
[[nodiscard]] CheckResult check_of_findings(const Summary& summary);

void describe(Fields&, const Finding&, bool every_member = false);
/// The member "findings".
void describe_list(Fields&, const Findings&);
/// The same, and "known", "leftOut" and "limits".
void describe(Fields&, const Findings&);
/// The member "guarantees", and the same in sentences. Both are empty if no record was acknowledged.
void describe(Fields&, const AcknowledgedRecords&);
[[nodiscard]] std::string what_held(const AcknowledgedRecords&);
/// SARIF 2.1.0, with one run for each; unsaid() and the doubt as notifications.
void write_sarif(Output&, const std::vector<Found>&, const CheckResult& check = {});
/// For people: by severity and rule, each rule with what to do. `all`: every finding, however many there are of a rule.
/// Without `all` or `list_infos`, info findings are only counted. So is a finding without a message, which stands for
/// one that was printed when it occurred.
void compose(Page&, const Found&, bool all, bool list_infos, const CheckResult& check = {});
/// One line with its line feed, for a finding that has just occurred.
[[nodiscard]] std::string finding_line(const Finding&, bool color);
/// The line with the rule's advice that may follow it, or "" if this finding needs none.
[[nodiscard]] std::string advice_line(const Finding&, bool color);
/// For a report: the first error of each rule, with its time of day, and one line for the other findings.
void compose_top(Page&, const Found&, const RunStats&);

}  // namespace kparse::analysis
