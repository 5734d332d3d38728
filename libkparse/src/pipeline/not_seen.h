// SPDX-License-Identifier: MIT
// What a command could not see. This is the only place that puts it into words.
#pragma once

#include <string_view>
#include <vector>

#include "pipeline/options.h"
#include "pipeline/summary.h"

namespace kparse::cli {

class Diagnostics;

/// The entries for Summary::not_seen, from the summary's other members.
[[nodiscard]] std::vector<NotSeen> list_not_seen(const Summary& summary, const CommonOptions& options);

/// Warns of the summary's `not_seen`, `notes` and `unmatched`. With `expects_kafka`, also if no Kafka traffic was read.
void warn_of_not_seen(const Summary& summary, bool expects_kafka, Diagnostics& diagnostics);

/// What a command prints in place of "Nothing found" and the like when Summary::analysed_nothing().
[[nodiscard]] std::string_view nothing_analysed_line(const Summary& summary) noexcept;

/// Whether a TLS connection that stayed encrypted for this reason may have carried data. A failed handshake has none.
[[nodiscard]] bool hides_data(TlsSealed reason) noexcept;

}  // namespace kparse::cli
