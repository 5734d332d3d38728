// SPDX-License-Identifier: MIT
// Runs the judges of all detectors, and puts their incidents in order.
#include <algorithm>
#include <iterator>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/root_causes.h"
#include "render/guard.h"

namespace kparse::analysis {
namespace incidents {
namespace {

void tidy(Incident& incident) {
  std::vector<std::string>& affected = incident.affected;
  std::ranges::sort(affected);
  affected.erase(std::unique(affected.begin(), affected.end()), affected.end());
  std::ranges::sort(incident.symptoms);
  std::ranges::stable_sort(incident.evidence, earlier, &Evidence::packet);
}

}  // namespace

Incidents judge(const Summary& summary) {
  Facts facts(summary);
  std::vector<Candidate> all;
  for (const Detector* detector : detectors) {
    std::vector<Candidate> found;
    detector->judge(facts, found);
    std::ranges::stable_sort(found, std::greater(), [](const Candidate& c) { return c.period().length(); });
    std::ranges::move(found, std::back_inserter(all));
  }
  for (Candidate& c : all) {
    // The other causes follow from error codes, and not from the absence of something.
    const bool stated =
        c.cause == "throttled" || c.cause == "authentication-failed" || c.cause == "not-enough-replicas";
    if (summary.observations.value().filtered && !stated)
      c.doubt = summary.run.merged.parts > 0
                    ? "The saved summaries have only a selection of the messages, or lack shards or events. Complete "
                      "ones would settle it."
                    : "Only the selected messages were analysed. A report without that selection would settle it.";
  }
  absorb_symptoms(facts, all, summary.run);
  std::ranges::stable_sort(all, std::greater(), &Candidate::high_confidence);
  Incidents incidents;
  for (Candidate& c : all) tidy(incidents.list.emplace_back(std::move(static_cast<Incident&>(c))));
  incidents.limits = facts.limits();
  return incidents;
}

}  // namespace incidents

Status find_incidents(const Summary& summary, Incidents& incidents) noexcept {
  return guarded([&]() -> Status {
    if (!summary.observations)
      return {Failure::bad_argument, "the summary was made without AnalyzerOptions::incidents"};
    incidents = incidents::judge(summary);
    return {};
  });
}

}  // namespace kparse::analysis
