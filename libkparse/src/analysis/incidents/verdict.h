// SPDX-License-Identifier: MIT
// The events of a summary, and the state of its readers.
#pragma once

#include <optional>
#include <vector>

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

struct Verdict : Incidents {
  std::optional<std::vector<ReaderState>> readers;  ///< The furthest behind first. Unknown if a summary predates 0.4.0.
  bool several_clusters = false;
  bool has_timing = true;  ///< False if the kinds that rest on Basis::timing could not be measured.
  /// The failures that were left out because of the selection, and those among them that possibly concern it.
  std::uint64_t unselected = 0, possibly_selected = 0;
};

/// The summary whose events count: Summary::unselected if it has observations, and otherwise `summary` itself.
[[nodiscard]] inline const Summary& judged_summary(const Summary& summary) noexcept {
  return !summary.unselected.empty() && summary.unselected.front().observations ? summary.unselected.front() : summary;
}

/// The summary must have observations. Throws std::bad_alloc.
[[nodiscard]] Verdict list_events(const Summary& summary);
/// The same, for a caller that needs the facts too. They must be those of judged_summary().
[[nodiscard]] Verdict list_events(const Summary& summary, Facts& facts);

}  // namespace kparse::analysis::incidents
