// SPDX-License-Identifier: MIT
// Streams that stay stuck behind bytes that the network has lost.
#pragma once

#include "analysis/incidents/signals.h"

namespace kparse::analysis::incidents::stuck_streams {

/// Subject: as signals::black_hole.
inline constexpr SignalType<signals::StuckConnections> stuck{"stuck-streams", longest_respite};

}  // namespace kparse::analysis::incidents::stuck_streams
