// SPDX-License-Identifier: MIT
// All that `report --details` adds, and the figures that its text and its fields share.
#pragma once

#include <cstdint>
#include <vector>

#include "analysis/common/describe.h"
#include "kparse/analysis/summary.h"
#include "analysis/render/page.h"

namespace kparse::analysis::details {

/// A view of a shard that has details.
struct Everything {
  /// `whole` is given if the shard is its only one: the network is then a part of the details.
  Everything(const Shard& shard, const Summary* whole)
      : groups(shard.groups.value()),
        txns(shard.transactions.value()),
        details(shard.details.value()),
        trace(shard.delays.value()),
        with_network(whole != nullptr && whole->network ? whole : nullptr) {}

  const groups::GroupsSeen& groups;
  const txns::TxnsSeen& txns;
  const DetailsSeen& details;
  const trace::TraceSeen& trace;
  const Summary* with_network;
};

struct TxnTotals {
  std::uint64_t transactional = 0, committed = 0, aborted = 0, others = 0, open = 0, repeated = 0, gaps = 0;
};
[[nodiscard]] TxnTotals totals_of(const txns::TxnsSeen& seen);
[[nodiscard]] std::uint64_t count_events(const groups::Group& group, groups::What what);
/// Over all partitions. -1 if no partition's lag is known.
[[nodiscard]] std::int64_t total_lag(const groups::Group& group, const groups::GroupsSeen& seen);
/// The rows of `trace` in which at least one delay was measured.
[[nodiscard]] std::vector<const trace::Delay*> measured_delays(const Everything& all);
/// The tables of all sections that were full, each once.
[[nodiscard]] std::vector<TableLimit> limits_reached(const Everything& all);
[[nodiscard]] TableLimit limit_of(const Network& network);

/// The member "details".
void describe(Fields& f, const Everything& all);
void compose(Page& page, const Everything& all);
/// The member "network", of a summary that has one.
void describe_network(Fields& f, const Summary& summary);
void compose_network(Page& page, const Summary& summary);
/// The member "clientHosts", of a summary that has a network.
void describe_client_hosts(Fields& f, const Network& network);
/// At most `most` hosts, and only those with more trouble than any network has.
void compose_client_hosts(Page& page, const Network& network, std::size_t most);

}  // namespace kparse::analysis::details
