// SPDX-License-Identifier: MIT
#include "analysis/sheets/coverage.h"

#include "analysis/incidents/incidents_out.h"
#include "support/extract_inputs.h"

namespace kparse::analysis::sheets {

std::string unintended_blind_spot(const Summary& summary) {
  const RunStats& run = summary.run;
  const bool selected = summary.observations && summary.observations->filtered && run.merged.missing.empty() &&
                        !extract_mark::of_inputs(run).selected && run.unmatched.empty() &&
                        run.connections.with_requests > 0;
  return selected ? "" : incidents::blind_spot(summary);
}

Coverage coverage_of(const Summary& summary, bool limited) {
  const RunStats& run = summary.run;
  const std::string unfinished = incidents::unfinished_file(run);
  if (run.stopped) return {"insufficient", "reading was stopped before the end"};
  if (run.packets == 0 && !unfinished.empty()) return {"unreadable", "no packet could be read"};
  if (run.packets == 0) return {"empty", "there are no packets"};
  const std::string doubt = unfinished.empty() ? unintended_blind_spot(summary) : unfinished;
  if (run.connections.kafka == 0 && !run.connections.encrypted.empty()) return {"encrypted", doubt};
  if (!run.unmatched.empty()) return {"unmatched", run.unmatched.front()};
  if (run.connections.kafka == 0) return {"noKafka", doubt};
  if (!doubt.empty()) return {"insufficient", doubt};
  if (run.drops.by_kernel + run.drops.by_analysis > 0) return {"insufficient", "packets were dropped"};
  if (summary.observations && summary.observations->filtered) return {"selected"};
  return {limited || !run.not_seen.empty() ? "partial" : "full"};
}

}  // namespace kparse::analysis::sheets
