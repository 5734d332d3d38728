// SPDX-License-Identifier: MIT
// Removes the figures of a report that describe the filler of a redacted copy instead of the traffic.
#pragma once

#include "base/support/extract_inputs.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::report {

/// Counting filler and then forgetting it costs ordinary captures nothing.
inline void forget_filler(Summary& summary) {
  const extract_mark::Marks marks = extract_mark::of_inputs(summary.run);
  if (!marks.content || !summary.traffic) return;
  Traffic& traffic = *summary.traffic;
  for (auto& [key, header] : traffic.headers.by_key) header.invalid = 0;
  for (auto& [key, header] : traffic.client_headers.by_key) {
    header.malformed = 0;
    header.type.clear();
  }
  // A selection compresses its filler anew, whereas a whole copy keeps the length of each batch.
  if (marks.selected) traffic.seen.compressed_bytes = traffic.seen.uncompressed_bytes = 0;
}

}  // namespace kparse::analysis::report
