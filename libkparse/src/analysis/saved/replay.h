// SPDX-License-Identifier: MIT
// Runs the analyzers whose subjects cross connections on the events of all parts.
#pragma once

#include "analysis/saved/player.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::parts {

/// For the shards of the same files. Replaces the signals of incidents::Scope::server in their added observations.
Status replay_servers(const std::vector<EventLog>& logs, Summary& summary, const std::atomic<bool>* stop);

/// `summary` has the added results and the shards of all parts. Replaces its lag, rebalances, leader changes and the
/// signals of incidents::Scope::cluster. `whole`, which needs logs with every event, gets the details unless it is
/// null. `with_servers` does the work of replay_servers() in the same pass.
/// After an error, or if `stop` became true, neither has changed. The `given` names hold from the first event.
/// Throws std::bad_alloc.
Status replay(const std::vector<EventLog>& logs, const TopicNames& given, Summary& summary, Shard* whole,
              bool with_servers, const std::atomic<bool>* stop);

}  // namespace kparse::analysis::parts
