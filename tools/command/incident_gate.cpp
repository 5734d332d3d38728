// SPDX-License-Identifier: MIT
#include <algorithm>

#include "analysis/incidents/context/injected_faults.h"
#include "analysis/incidents/incidents_out.h"
#include "command/incident_gate.h"
#include "options/check_status.h"
#include "options/lint/settings.h"
#include "options/option_kinds.h"
#include "platform/files.h"

namespace kparse::cli {

void IncidentGate::declare(OptionTable& table) {
  Option& gate = add_choice(table,
                            {"--fail-on-incident", "",
                             "Exit with status 1 if there is an incident, and otherwise 3 if too little was seen. With "
                             "--fail-on-incident=high, only incidents of high confidence count",
                             option_group::output},
                            {"low", "high"}, [this](std::size_t index) { least_ = index == 0 ? "low" : "high"; });
  gate.kind = Option::Kind::attached_value;
  gate.type = "";
  gate.implied = "low";
  gate.excludes = "--brief";
  add_flag(table, "--allow-injected", allow_injected_,
           "With --fail-on-incident, do not count the faults that kparse proxy injected", option_group::output);
}

void IncidentGate::explain_missing_files(Context& context, const std::vector<std::string>& inputs) const {
  for (const std::string& name : inputs)
    if (given() && findings::parse_fail_on(name) && !platform::exists(name))
      context.diagnostics.error(
          "", fmt::format("--fail-on means --fail-on-incident here, which takes no severity, so '{0}' "
                          "is read as a file. To check findings, use kparse lint --fail-on {0}",
                          name));
}

std::string IncidentGate::check(const std::vector<std::string>& inputs) const {
  for (const char* level : {"low", "high"})
    if (!least_.empty() && std::ranges::count(inputs, level) > 0)
      return fmt::format("write --fail-on-incident={0}, or ./{0} for a file of that name", level);
  return "";
}

int IncidentGate::status_for(Context& context, const Summary& summary, int status) const {
  if (!given() || status == status_usage) return status;
  Check check{.option = "--fail-on-incident", .doubt = "the summaries were saved with --brief"};
  if (context.options.separate && summary.run.inputs.size() == 1) check.file = summary.run.inputs.front().name;
  if (summary.observations) {
    const auto counts = [this](const Incident& incident) {
      // A symptom may be the client's own mistake.
      if (allow_injected_ && incident.cause == incidents::injected_faults::cause && incident.symptoms.empty())
        return false;
      return least_ == "low" || incident.high_confidence();
    };
    const incidents::Verdict found = incidents::judge(summary);
    check.failed = std::ranges::any_of(found.list, counts);
    check.doubt = incidents::check_of(summary, &found).doubt;
  }
  return check_status(context, check, status);
}

}  // namespace kparse::cli
