// SPDX-License-Identifier: MIT
// Records, batches, messages, findings and the timeline as rows with fixed, typed columns, for formats such as Arrow.
//
// A visitor gets one object for each row. All rows of a kind have the same fields in the same order. These are the
// members of the ndjson output, but keys, values and header values are FieldType::binary, and a member that a line
// would lack is null. A list that is null comes as a null field.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kparse/analysis/fields.h"
#include "kparse/analysis/listing.h"

namespace kparse::analysis {

enum class RowKind : std::uint8_t { records, frames, findings, timeline, batches };

/// Visits a placeholder row, which has one item in each list. Only its names and types mean anything.
Status describe_columns(RowKind kind, FieldVisitor& visitor) noexcept;

/// Like list(), for Listing::records and Listing::frames. To end it early, use PipelineOptions::stop.
Status list_rows(const std::vector<std::string>& files, const PipelineOptions& pipeline, const ListingOptions& options,
                 FieldVisitor& visitor) noexcept;

/// For RowKind::findings and RowKind::timeline. The timeline has a row for each bucket of each series. Returns
/// bad_argument for another kind, or if the summary lacks these results.
Status describe_rows(const Summary& summary, RowKind kind, FieldVisitor& visitor) noexcept;

}  // namespace kparse::analysis
