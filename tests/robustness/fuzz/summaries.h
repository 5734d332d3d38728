// SPDX-License-Identifier: MIT
// What the targets that make or read a Summary share.
#pragma once

#include <string>

#include "kparse/analysis/render.h"

namespace kparse::fuzz {

/// The statistics of a run over one file with one Kafka connection.
[[nodiscard]] analysis::RunStats one_capture();

/// Every view that the summary has, in every format, as one text. Aborts if a JSON document is malformed.
[[nodiscard]] std::string render_all(const analysis::Summary& summary, bool with_trace = true);

[[nodiscard]] std::string stored(const analysis::Summary& summary);
/// Aborts unless deserialize() accepts what serialize() wrote.
[[nodiscard]] analysis::Summary stored_and_loaded(const analysis::Summary& summary);

}  // namespace kparse::fuzz
