// SPDX-License-Identifier: MIT
// Passes the records of a broker's log segments to the outputs of `kparse records`.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "analysis/records/batch_fates.h"
#include "kparse/analysis/listing.h"

namespace kparse::analysis {

/// The first option that has a meaning only for traffic, such as "--port". Empty if there is none.
[[nodiscard]] std::string_view traffic_option(const PipelineOptions& pipeline, const ListingOptions& listing) noexcept;

/// Whether one of the files belongs to a topic whose records kparse decodes by itself.
[[nodiscard]] bool has_internal_segment(const std::vector<std::string>& files);

/// Reads the files in turn. Topics, partitions and times are filtered here, and all that is skipped or damaged goes to
/// the diagnostics. `outcomes` may be empty. `flush` is called before waiting for a pipe.
/// Throws std::bad_alloc.
Status read_segment_records(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                            const ListingOptions& listing, RecordOut& out, const OutcomeLookup& outcomes,
                            const std::function<void()>& flush);

}  // namespace kparse::analysis
