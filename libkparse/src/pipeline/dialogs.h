// SPDX-License-Identifier: MIT
// From TCP streams to Kafka events: one Dialog for each connection.
#pragma once

#include <memory>

#include "capture/tcp/tcp.h"
#include "kparse/cluster.h"
#include "kparse/events.h"
#include "pipeline/coverage.h"
#include "pipeline/options.h"
#include "pipeline/summary.h"
#include "pipeline/tls_gate.h"

namespace kparse::cli {

/// A stream handler that emits the events of all connections to `observer`, in capture order. The arguments must
/// outlive it. `last`: see CommonOptions::last_reading.
[[nodiscard]] std::unique_ptr<capture::StreamHandler> make_dialogs(const CommonOptions&, TlsShared&, Cluster&,
                                                                   Coverage&, Observer& observer, StreamFacts&,
                                                                   bool last);

}  // namespace kparse::cli
