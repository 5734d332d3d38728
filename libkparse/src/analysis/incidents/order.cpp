// SPDX-License-Identifier: MIT
#include "analysis/incidents/order.h"

#include "analysis/incidents/culprits.h"

namespace kparse::analysis::incidents {
namespace {

// A stop is dated from the last success, which may be a commit interval or two before the first error.
bool begins_with(const Candidate& trouble, const Candidate& fault) {
  constexpr Faults of_clients = faults::stuck_clients | faults::delays | Fault::repeats | Fault::fenced | Fault::load |
                                Fault::hot_partition | Fault::old_lag;
  return of_clients.has(trouble.fault) && !is_reported_by_broker(trouble) &&
         instant(fault.start_ns).widened(short_lull, longest_respite).contains(trouble.start_ns);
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
    return is_reported_by_broker(fault) && c.cluster_id == fault.cluster_id && begins_with(c, fault);
  };
  move_before_effects(reports_cause);
  move_before_effects([](const Candidate& cause, const Candidate& c) {
    return c.caused_by == cause.cause && c.cluster_id == cause.cluster_id &&
           cause.period().widened(short_lull, longest_respite).touches(c.period());
  });
}

}  // namespace kparse::analysis::incidents
