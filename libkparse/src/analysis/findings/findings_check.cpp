// SPDX-License-Identifier: MIT
// Lint's verdict.
#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "analysis/common/concern.h"
#include "analysis/findings/findings_out.h"
#include "render/human.h"

namespace kparse::analysis {

CheckResult check_of_findings(const Summary& summary) {
  CheckOutcome outcome{.found = "", .nothing = "noFinding"};
  std::optional<Severity> worst;
  for (const Shard& shard : summary.shards) {
    if (!shard.findings) continue;
    const Findings& found = *shard.findings;
    for (const Finding& finding : found.findings) worst = std::max(worst, std::optional(finding.severity()));
    if (outcome.doubt.empty()) outcome.doubt = skipped_batches(found);
    outcome.limited = outcome.limited || found.left_out > 0 || !found.limits.empty();
  }
  if (worst) outcome.found = kparse::name_of(*worst);
  const UnselectedFindings unselected = unselected_findings(summary);
  if (unselected.possibly_serious > 0) {
    outcome.selection_doubt =
        fmt::format("the capture does not show whether {} the selection",
                    plural(unselected.possibly_serious, "warning or error concerns", "warnings or errors concern"));
  }
  CheckResult check = check_result(summary.run, std::move(outcome));
  check.unselected = unselected.count;
  return check;
}

}  // namespace kparse::analysis
