// SPDX-License-Identifier: MIT
// A refused batch that is stored soon after, by a retry or after a split, is no harm.
#pragma once

#include "analysis/incidents/facts.h"

namespace kparse::analysis::incidents {

/// Removes the episodes of errors whose batches were all stored. Their subjects have the error code as number.
void remove_stored(Facts& facts, RowList& failures);

}  // namespace kparse::analysis::incidents
