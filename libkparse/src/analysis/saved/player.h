// SPDX-License-Identifier: MIT
// Turns the event logs of several parts back into one stream of events, in time order.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <vector>

#include "analysis/trace/trace_observer.h"
#include "kparse/analysis/status.h"
#include "kparse/cluster.h"

namespace kparse::analysis::parts {

struct EventLog {
  std::string name;                 ///< Of its part.
  std::vector<std::string> blocks;  ///< Part::events
  /// Where the part's files and connections begin in the merged summary.
  std::uint32_t first_file = 0;
  std::uint64_t first_connection = 0;
};

/// `delays` may be null. It must be among the receivers of the model's events, and also gets the offsets of records.
/// Returns bad_summary if a log is damaged. Ends early when `stop` becomes true. Throws std::bad_alloc.
/// `at_end` is called after a whole replay. Once play() has returned, connections that are still open must not be read.
Status play(const std::vector<EventLog>& logs, Cluster& cluster, Model& model, trace::TraceObserver* delays,
            const std::atomic<bool>* stop, const std::function<void()>& at_end = {});

}  // namespace kparse::analysis::parts
