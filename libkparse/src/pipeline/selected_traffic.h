// SPDX-License-Identifier: MIT
// The selection of a run, as results record and show it.
#pragma once

#include <string>
#include <vector>

#include "kparse/analysis/selection.h"

namespace kparse::analysis {

[[nodiscard]] SelectedTraffic selected_traffic(const PipelineOptions& options);

/// Whether it has --client, --group or --topic. Incidents and findings are judged without these, and then selected.
[[nodiscard]] inline bool selects_by_name(const FilterOptions& filter) noexcept {
  return !filter.clients.empty() || !filter.groups.empty() || !filter.topics.empty();
}

/// The same without --client, --group and --topic.
[[nodiscard]] inline FilterOptions without_names(const FilterOptions& filter) {
  return {.apis = filter.apis, .hosts = filter.hosts, .conversations = filter.conversations};
}

/// The options as they could be typed, each after a space. The text is not printable yet.
[[nodiscard]] std::string as_typed(const SelectedTraffic& selected);

}  // namespace kparse::analysis
