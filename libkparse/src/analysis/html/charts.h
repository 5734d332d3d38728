// SPDX-License-Identifier: MIT
// The timeline as SVG charts on one time axis. They need no script, and stretch to any width.
#pragma once

#include <string>

#include "analysis/incidents/verdict.h"
#include "analysis/timeline/timeline_view.h"
#include "kparse/analysis/incidents.h"

namespace kparse::analysis::html {

/// Empty if the timeline is. `incidents` may be null.
[[nodiscard]] std::string charts(const timeline::View& view, const analysis::incidents::Verdict* incidents);

}  // namespace kparse::analysis::html
