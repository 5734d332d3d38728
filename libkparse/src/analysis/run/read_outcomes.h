// SPDX-License-Identifier: MIT
// The first of two readings for --without-aborted: a transaction's outcome comes after its records.
#pragma once

#include "analysis/records/transaction_outcomes.h"  // IWYU pragma: export
#include "kparse/analysis/listing.h"

namespace kparse::analysis {

/// Ignores the filters on messages, and reports nothing, since the second reading does. Of a pipe or a live source, it
/// reads nothing.
[[nodiscard]] TransactionOutcomes read_outcomes(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                                                const ListingOptions& listing, bool segments = false);

}  // namespace kparse::analysis
