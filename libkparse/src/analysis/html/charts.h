// SPDX-License-Identifier: MIT
// The timeline as SVG charts on one time axis. They need no script, and stretch to any width.
#pragma once

#include <string>
#include <vector>

#include "analysis/incidents/incidents_out.h"
#include "analysis/timeline/timeline_view.h"

namespace kparse::analysis::html {

/// Empty if the timeline is. `events` are those that the page lists.
[[nodiscard]] std::string charts(const timeline::View& view, const std::vector<incidents::TimelineEntry>& events);

}  // namespace kparse::analysis::html
