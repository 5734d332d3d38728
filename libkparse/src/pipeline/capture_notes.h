// SPDX-License-Identifier: MIT
// Puts into words what a reader of the results must know about how the traffic was captured: NAT, proxies, clocks.
#pragma once

#include <vector>

#include "pipeline/summary.h"

namespace kparse::cli {

/// The entries for Summary::notes, from the summary's other members.
[[nodiscard]] std::vector<CaptureNote> list_capture_notes(const Summary& summary);

}  // namespace kparse::cli
