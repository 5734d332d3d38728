// SPDX-License-Identifier: MIT
// The selection of a run, as results record and show it.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/selection.h"

namespace kparse::analysis {

[[nodiscard]] SelectedTraffic selected_traffic(const PipelineOptions& options);

/// The options as they could be typed, each after a space. The text is not printable yet.
[[nodiscard]] std::string as_typed(const SelectedTraffic& selected);

}  // namespace kparse::analysis
