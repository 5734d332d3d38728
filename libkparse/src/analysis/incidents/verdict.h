// SPDX-License-Identifier: MIT
// All that the judges conclude from a summary.
#pragma once

#include <set>
#include <vector>

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

struct Detector;

/// It refers to the summary's findings.
struct Verdict : Incidents {
  std::vector<Operation> operations;                  ///< In time order.
  std::vector<std::vector<const Finding*>> findings;  ///< For each incident, the warnings and errors that it explains.
  std::optional<std::vector<ReaderState>> readers;    ///< Unknown if a summary is from 0.3.0 or earlier.
  std::set<const Finding*> explained;
};

/// The summary must have observations. Tests leave out the incidents of `disabled`. Throws std::bad_alloc.
[[nodiscard]] Verdict judge(const Summary& summary, const Detector* disabled = nullptr);

}  // namespace kparse::analysis::incidents
