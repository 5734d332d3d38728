// SPDX-License-Identifier: MIT
// What the connections of one reading have in common.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "analysis/pipeline/coverage.h"
#include "analysis/pipeline/event_queue.h"
#include "analysis/pipeline/path_finder.h"
#include "base/support/hash_table.h"
#include "capture/tcp/waits.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

class LaterStages;

struct DialogShared {
  static constexpr std::size_t most_listeners = 4096;

  DialogShared(Coverage& totals, StreamFacts& into)
      : coverage(totals), facts(into), paths(into.paths, totals.selection().criteria()) {}

  /// Queues an event at this position.
  void enqueue(std::uint64_t position, Dialog&, const Event&);
  /// Delivers the first queued event from before `horizon`. False: there is none.
  bool deliver_next(std::uint64_t horizon);

  std::function<void(Dialog*, const Closed&)> on_closed;  ///< after a queued Closed event was delivered
  capture::Waits* waits = nullptr;
  capture::Waits::Owner* owner = nullptr;  ///< of the waits of dialogs, whose subject is the Dialog
  LaterStages* stages = nullptr;           ///< null: events go to the observer at once
  std::int64_t last_message_ns = 0;
  Coverage& coverage;
  StreamFacts& facts;
  PathFinder paths;
  EventQueue queue;
  capture::HashSet<std::string> listeners;  ///< "ip:port" of the servers that have answered a Kafka request
};

}  // namespace kparse::analysis
