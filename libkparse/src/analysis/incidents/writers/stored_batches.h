// SPDX-License-Identifier: MIT
// A refused batch that is stored soon after, by a retry or after a split, is no harm.
#pragma once

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents::stored_batches {

/// The clients and errors whose refused batches were all stored. Each has client_id, host, and the code as number.
[[nodiscard]] std::set<Subject> all_stored(Facts& facts);

}  // namespace kparse::analysis::incidents::stored_batches
