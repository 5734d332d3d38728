// SPDX-License-Identifier: MIT
#include <CLI/App.hpp>
#include <algorithm>

#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/injected_faults.h"
#include "commands/incident_gate.h"
#include "commands/option_kinds.h"

namespace kparse::cli {

void IncidentGate::add_option(CLI::App& app) {
  // A flag takes its value only after "=", so a capture's name may follow it.
  app.add_flag("--fail-on-incident{low}", least_,
               "Exit with status 1 if there is an incident (=high: of high confidence; default: =low), or 3 if that "
               "cannot be told")
      ->group(option_group::output)
      ->excludes("--brief")
      ->transform(CLI::IsMember({"low", "high"}, CLI::ignore_case).description(""));
  app.add_flag("--allow-injected", allow_injected_,
               "Leave the faults that kparse proxy injected out of --fail-on-incident")
      ->group(option_group::output);
}

std::string IncidentGate::check(const std::vector<std::string>& inputs) const {
  for (const char* level : {"low", "high"})
    if (!least_.empty() && std::ranges::count(inputs, level) > 0)
      return fmt::format("write --fail-on-incident={0}, or ./{0} for a file of that name", level);
  return "";
}

int IncidentGate::status_for(Context& context, const Summary& summary, int status) const {
  if (least_.empty() || status != status_done) return status;
  std::string unknown = "the summaries were saved with --brief";
  if (summary.observations) {
    const auto counts = [this](const Incident& incident) {
      // A symptom may be the client's own mistake.
      if (allow_injected_ && incident.cause == incidents::injected_fault && incident.symptoms.empty()) return false;
      return least_ == "low" || incident.high_confidence();
    };
    if (std::ranges::any_of(incidents::judge(summary).list, counts)) return status_findings;
    // A selection is the user's own choice.
    const bool selected = summary.observations->filtered && summary.run.merged.missing.empty() &&
                          summary.run.unmatched.empty() && summary.run.connections.with_requests > 0;
    unknown = selected ? "" : incidents::blind_spot(summary);
  }
  if (unknown.empty()) return status_done;
  context.diagnostics.error("", "--fail-on-incident: the result is inconclusive: " + unknown);
  return status_input;
}

}  // namespace kparse::cli
