// SPDX-License-Identifier: MIT
#include "analysis/details/everything.h"

#include <algorithm>

#include "base/support/saturate.h"

namespace kparse::analysis::details {

TxnTotals totals_of(const txns::TxnsSeen& seen) {
  TxnTotals totals;
  for (const txns::Producer& p : seen.producers) {
    totals.transactional += p.transactional ? 1 : 0;
    totals.committed += p.committed;
    totals.aborted += p.aborted;
    totals.others += p.others;
    totals.repeated += p.repeated;
    totals.gaps += p.gaps;
    totals.open +=
        static_cast<std::uint64_t>(std::ranges::count(p.transactions, txns::Outcome::open, &txns::Txn::outcome));
  }
  return totals;
}

std::uint64_t count_events(const groups::Group& group, groups::What what) {
  return static_cast<std::uint64_t>(std::ranges::count(group.events, what, &groups::Event::what));
}

std::int64_t total_lag(const groups::Group& group, const groups::GroupsSeen& seen) {
  std::int64_t lag = -1;
  for (const groups::Lag& l : groups::lags(group, seen))
    if (l.lag() >= 0) lag = saturated_sum(std::max<std::int64_t>(lag, 0), l.lag());
  return lag;
}

TableLimit limit_of(const Network& network) {
  return {"brokers of the network section", Network::max_rows, network.left_out};
}

std::vector<const trace::Delay*> measured_delays(const Everything& all) {
  std::vector<const trace::Delay*> rows;
  for (const trace::Delay& row : all.trace.delays) {
    if (row.ns.count() > 0) rows.push_back(&row);
  }
  return rows;
}

std::vector<TableLimit> limits_reached(const Everything& all) {
  std::vector<TableLimit> reached;
  // Several analyzers report the limits of the tables that they share.
  const auto add = [&reached](const TableLimit& l) {
    const auto same = [&l](const TableLimit& other) { return other.name == l.name && other.limit == l.limit; };
    if (l.left_out > 0 && std::ranges::none_of(reached, same)) reached.push_back(l);
  };
  for (const auto* limits :
       {&all.details.limits, &all.groups.limits, &all.txns.limits, &all.trace.limits, &all.details.stuck_limits}) {
    std::ranges::for_each(*limits, add);
  }
  if (all.with_network != nullptr) add(limit_of(all.with_network->network.value()));
  return reached;
}

}  // namespace kparse::analysis::details
