// SPDX-License-Identifier: MIT
// From TCP streams to Kafka events: one Dialog for each connection.
#pragma once

#include <memory>

#include "analysis/pipeline/connection_split.h"
#include "analysis/pipeline/coverage.h"
#include "analysis/pipeline/lane.h"
#include "analysis/pipeline/tls_gate.h"
#include "capture/tcp/tcp.h"
#include "kparse/analysis/options.h"
#include "kparse/analysis/run_stats.h"
#include "kparse/cluster.h"
#include "kparse/events.h"

namespace kparse::analysis {

class LaterStages;

/// A stream handler that emits the events of all connections to an observer, in capture order.
class Dialogs : public capture::StreamHandler {
 public:
  /// Adds the open connections, which Coverage counts only when they close.
  virtual void count_open(ConnectionCounts& counts) const = 0;
  /// Whether events of the packets so far may still come, because a connection waits for more data.
  [[nodiscard]] virtual bool holds_events() const noexcept = 0;
};

/// The arguments must outlive the result. A second lane needs `stages`, and an observer that wants the same events.
[[nodiscard]] std::unique_ptr<Dialogs> make_dialogs(const PipelineOptions&, TlsShared&, Coverage&, std::vector<LaneEnd>,
                                                    StreamFacts&, StreamListener* streams = nullptr,
                                                    const ConnectionSplit* split = nullptr,
                                                    LaterStages* stages = nullptr, bool reads_drafts = false);

}  // namespace kparse::analysis
