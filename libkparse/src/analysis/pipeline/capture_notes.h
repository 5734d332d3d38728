// SPDX-License-Identifier: MIT
// Puts into words what a reader of the results must know about how the traffic was captured: NAT, proxies, clocks.
#pragma once

#include <vector>

#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

/// The entries for RunStats::notes, from the summary's other members.
[[nodiscard]] std::vector<CaptureNote> list_capture_notes(const RunStats& summary);

}  // namespace kparse::analysis
