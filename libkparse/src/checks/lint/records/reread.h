// SPDX-License-Identifier: MIT
// For rules that need single records of some batches: the shared pass has no hook for each record.
#pragma once

#include "checks/lint/passes/facts.h"
#include "kparse/record_walk.h"

namespace kparse::lint {

/// In end_batch: gives the records of that batch to `sink` once more. A batch of magic 2 is still open, so it is
/// neither decompressed nor checked again, and only `sink.record()` is called. Older formats go through read_records().
template <class S>
void reread_records(const BatchFacts& facts, const RecordOptions& options, Scratch& scratch, S& sink) {
  if (facts.batch.magic != 2 || facts.batch.draft) {
    read_records(facts.bytes, options, scratch, sink);
  } else if (facts.opened) {
    Batch uncompressed = facts.batch;
    uncompressed.codec = Codec::none;
    uncompressed.payload = facts.batch.opened;
    (void)detail::walk_batch(uncompressed, 0, options, scratch, sink);  // The shared pass has reported its errors.
  }
}

}  // namespace kparse::lint
