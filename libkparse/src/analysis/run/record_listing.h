// SPDX-License-Identifier: MIT
// The listing of records with another destination than text.
#pragma once

#include "analysis/records/record_out.h"
#include "kparse/analysis/listing.h"

namespace kparse::analysis {

/// Like list() for Listing::records. It writes nothing to `out`, but ends when that is no longer wanted.
Status list_records_into(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                         const ListingOptions& options, Output& out, RecordOut& records) noexcept;

}  // namespace kparse::analysis
