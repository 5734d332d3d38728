// SPDX-License-Identifier: MIT
// All that the judges conclude from a summary.
#pragma once

#include <set>
#include <vector>

#include "analysis/incidents/application.h"
#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

struct Detector;

/// It refers to the summary's findings.
struct Verdict : Incidents {
  std::vector<Operation> operations;                  ///< In time order.
  std::vector<std::vector<const Finding*>> findings;  ///< For each incident, the warnings and errors that it explains.
  std::optional<std::vector<ReaderState>> readers;  ///< The furthest behind first. Unknown if a summary predates 0.4.0.
  /// The worst served first. Unknown if a summary predates 0.5.0, and for a selection by `kparse extract`.
  std::optional<std::vector<Application>> applications;
  std::set<const Finding*> explained;
  bool several_clusters = false;
  /// The incidents that were left out because of the selection, and those among them that possibly concern it.
  std::uint64_t unselected = 0, possibly_selected = 0;
  /// Under a selection, `applications` and `readers` count only its messages. These rows are what was judged: those of
  /// all the traffic that concern the selection.
  std::optional<std::vector<Application>> judged_applications;
  std::optional<std::vector<ReaderState>> judged_readers;
};

/// The summary whose incidents count: Summary::unselected if it has observations, and otherwise `summary` itself.
[[nodiscard]] inline const Summary& judged_summary(const Summary& summary) noexcept {
  return !summary.unselected.empty() && summary.unselected.front().observations ? summary.unselected.front() : summary;
}

/// The summary must have observations. Tests leave out the incidents of `disabled`. Throws std::bad_alloc.
[[nodiscard]] Verdict judge(const Summary& summary, const Detector* disabled = nullptr);

}  // namespace kparse::analysis::incidents
