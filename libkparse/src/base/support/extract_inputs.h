// SPDX-License-Identifier: MIT
// What `kparse extract` has done to any of the inputs of a run.
#pragma once

#include "base/support/extract_comments.h"

namespace kparse::extract_mark {

/// `run` is an analysis::RunStats, which this layer may not include.
[[nodiscard]] Marks of_inputs(const auto& run) noexcept {
  Marks marks;
  for (const auto& file : run.inputs) marks |= {file.selected, file.redacted, file.redacted_names};
  return marks;
}

}  // namespace kparse::extract_mark
