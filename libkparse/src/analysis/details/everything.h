// SPDX-License-Identifier: MIT
// All that `report --details` adds: plain data.
#pragma once

#include "capture/tcp/tcp.h"
#include "analysis/details/detail_observer.h"
#include "analysis/details/network_observer.h"
#include "analysis/groups/group_observer.h"
#include "kparse/lint.h"
#include "analysis/trace/trace_rows.h"
#include "analysis/transactions/txn_observer.h"

namespace kparse::details {

/// A result of the lint rule KP-FETCH-STUCK, with the name of its topic.
struct Stuck {
  StuckFetch fetch;
  story::TopicLabel topic;
};

struct Everything {
  groups::GroupsSeen groups;
  txns::TxnsSeen txns;
  DetailsSeen details;
  NetworkObserver::Rows network;
  std::uint64_t network_left_out = 0;
  capture::TcpStats tcp;
  trace::TraceSeen trace;  ///< Only the delays, without the lists of records.
  std::vector<Stuck> stuck;
  std::vector<story::Limit> stuck_limits;
};

/// Adds what the linter found, after its last event.
void add_stuck_fetches(Everything&, const Linter&, const Cluster&);
/// The rows of `trace` in which at least one delay was measured.
[[nodiscard]] std::vector<const trace::Delay*> measured_delays(const Everything&);
/// The tables of all sections that were full, each once.
[[nodiscard]] std::vector<story::Limit> limits_reached(const Everything&);

}  // namespace kparse::details
