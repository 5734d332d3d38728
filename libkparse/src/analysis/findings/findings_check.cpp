// SPDX-License-Identifier: MIT
// Lint's verdict.
#include <algorithm>
#include <optional>

#include "analysis/common/blind_spot.h"
#include "analysis/findings/findings_out.h"
#include "analysis/render/human.h"
#include "base/support/format.h"

namespace kparse::analysis {

CheckResult check_of_findings(const Summary& summary) {
  CheckOutcome outcome{.found = "", .nothing = "noFinding"};
  std::optional<Severity> worst;
  std::uint64_t unselected = 0, undecided = 0;
  for (const Shard& shard : summary.shards) {
    if (!shard.findings) continue;
    const Findings& found = *shard.findings;
    for (const Finding& finding : found.findings) worst = std::max(worst, std::optional(finding.severity()));
    unselected += found.unselected;
    undecided += found.undecided.size();
    if (outcome.doubt.empty()) outcome.doubt = skipped_batches(found);
    outcome.limited = outcome.limited || found.left_out > 0 || !found.limits.empty();
  }
  if (outcome.doubt.empty()) outcome.doubt = blind_spot(summary);
  if (outcome.doubt.empty()) outcome.doubt = blind_spot_in_batches(summary);
  if (worst) outcome.found = kparse::name_of(*worst);
  if (undecided > 0) {
    outcome.selection_doubt = format_text("the capture does not show whether {} the selection",
                                          plural(undecided, "finding concerns", "findings concern"));
  }
  CheckResult check = check_result(summary.run, std::move(outcome));
  check.unselected = unselected;
  return check;
}

}  // namespace kparse::analysis
