// SPDX-License-Identifier: MIT
#include "analysis/incidents/order.h"

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "checks/lint/errors/error_severity.h"

namespace kparse::analysis::incidents {
namespace {

/// The error with which a broker says that the fault is its own, or 0.
std::int16_t reported_fault(const Candidate& c) {
  if (!(Fault::broker_errors | Fault::too_few_replicas | Fault::retries).has(c.fault)) return 0;
  for (const std::int16_t code : c.errors) {
    const lint::ErrorAdvice* const error = lint::error_advice(code);
    // These two only tell an administrator that an election was not possible.
    const bool of_election = error != nullptr && (error->name == "PREFERRED_LEADER_NOT_AVAILABLE" ||
                                                  error->name == "ELIGIBLE_LEADERS_NOT_AVAILABLE");
    if (error != nullptr && !of_election && (error->kind == "cluster" || error->kind == "fault")) return code;
  }
  return 0;
}

// A stop is dated from the last success, which may be a commit interval or two before the first error.
bool begins_with(const Candidate& trouble, const Candidate& fault) {
  constexpr Faults of_clients = faults::stuck_clients | faults::delays | Fault::repeats | Fault::fenced | Fault::load |
                                Fault::hot_partition | Fault::old_lag;
  return of_clients.has(trouble.fault) && reported_fault(trouble) == 0 &&
         instant(fault.start_ns).widened(short_lull, longest_respite).contains(trouble.start_ns);
}

bool share_a_party(const Candidate& a, const Candidate& b) {
  const auto any_in = [](const auto& items, const std::set<std::string>& others) {
    return std::ranges::any_of(items, [&](const std::string& item) { return others.contains(item); });
  };
  return any_in(a.servers, b.servers) || any_in(a.coordinators, b.servers) || any_in(a.topics, b.topics) ||
         any_in(a.affected, {b.affected.begin(), b.affected.end()});
}

}  // namespace

void put_in_order(std::vector<Candidate>& all) {
  sort_rows(all, std::greater(), [](const Candidate& c) {
    const bool of_broker =
        (faults::outage | Fault::broker_errors | Fault::slow_follower | Fault::slow_broker).has(c.fault);
    return std::tuple(c.high_confidence(), c.caused_by.empty(), of_broker);
  });
  const auto move_before_effects = [&all](const auto& explains) {
    for (auto cause = all.begin(); cause != all.end(); ++cause) {
      const auto effect = std::find_if(all.begin(), cause, [&](const Candidate& c) { return explains(*cause, c); });
      std::rotate(effect, cause, cause + 1);
    }
  };
  const auto reports_cause = [](const Candidate& fault, const Candidate& c) {
    return reported_fault(fault) != 0 && c.cluster_id == fault.cluster_id && begins_with(c, fault);
  };
  move_before_effects(reports_cause);
  move_before_effects([](const Candidate& cause, const Candidate& c) {
    return c.caused_by == cause.cause && c.cluster_id == cause.cluster_id &&
           cause.period().widened(short_lull, longest_respite).touches(c.period());
  });
  for (Candidate& c : all) {
    const auto fault = std::ranges::find_if(
        all, [&](const Candidate& other) { return reports_cause(other, c) && share_a_party(c, other); });
    if (fault != all.end())
      c.next = fmt::format("This began at about the time of {}, so resolve that first. If it remains: {}",
                           error_text(reported_fault(*fault)), c.next);
  }
}

}  // namespace kparse::analysis::incidents
