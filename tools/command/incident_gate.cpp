// SPDX-License-Identifier: MIT
#include <algorithm>
#include <sstream>

#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/kinds.h"
#include "base/support/ascii.h"
#include "command/incident_gate.h"
#include "command/unknown_kind.h"
#include "options/check_status.h"
#include "options/lint/settings.h"
#include "options/option_kinds.h"
#include "platform/files.h"

namespace kparse::cli {

constexpr const char* only_failures = "failures";

void IncidentGate::declare(OptionTable& table) {
  const OptionText text{"--fail-on-incident", "",
                        "Exit with status 1 if there is an incident, and otherwise 3 if too little was seen. With "
                        "--fail-on-incident=KIND,..., every event of those kinds counts too",
                        option_group::output};
  Option& gate = add_value(table, text, [this](const std::string& value) {
    given_ = true;
    kinds_.clear();
    std::istringstream list(value == only_failures ? "" : value);
    for (std::string kind; std::getline(list, kind, ',');) kinds_.emplace(trimmed(kind));
    return true;
  });
  gate.kind = Option::Kind::attached_value;
  gate.type = "";
  gate.implied = only_failures;
  gate.excludes = "--brief";
  add_flag(table, "--allow-injected", allow_injected_,
           "With --fail-on-incident, do not count the faults that kparse proxy injected", option_group::output);
}

void IncidentGate::explain_missing_files(Context& context, const std::vector<std::string>& inputs) const {
  for (const std::string& name : inputs)
    if (given() && findings::parse_fail_on(name) && !platform::exists(name))
      context.diagnostics.error(
          "", format_text("--fail-on means --fail-on-incident here, which takes no severity, so '{0}' "
                          "is read as a file. To check findings, use kparse lint --fail-on {0}",
                          name));
}

std::string IncidentGate::check(const std::vector<std::string>& inputs) const {
  for (const std::string& kind : kinds_)
    if (incidents::find_kind(kind) == nullptr) return "--fail-on-incident: " + unknown_kind(kind);
  for (const std::string& name : inputs)
    if (given_ && incidents::find_kind(name) != nullptr)
      return format_text("write --fail-on-incident={0}, or ./{0} for a file of that name", name);
  return "";
}

int IncidentGate::status_for(Context& context, const Summary& summary, int status) const {
  if (!given() || status == status_usage) return status;
  Check check{.option = "--fail-on-incident", .doubt = "the summaries were saved with --brief"};
  if (context.options.separate && summary.run.inputs.size() == 1) check.file = summary.run.inputs.front().name;
  if (summary.observations) {
    const auto counts = [this](const Incident& failure) {
      return !allow_injected_ || failure.cause != incidents::injected_fault::kind.id;
    };
    const auto is_named = [this](const Incident& event) { return kinds_.contains(event.cause); };
    const incidents::Verdict found = incidents::list_events(summary);
    check.failed = std::ranges::any_of(found.list, counts);
    // The report may say that no failure was measured.
    if (const auto named = std::ranges::find_if(found.events, is_named); !check.failed && named != found.events.end()) {
      check.failed = true;
      context.diagnostics.error(check.file,
                                format_text("--fail-on-incident: there is an event of the kind {}", named->cause));
    }
    check.doubt = incidents::check_of(summary, &found).doubt;
  }
  return check_status(context, check, status);
}

}  // namespace kparse::cli
