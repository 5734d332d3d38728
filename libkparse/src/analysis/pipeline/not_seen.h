// SPDX-License-Identifier: MIT
// What a command could not see. This is the only place that puts it into words.
//
// To add a warning about unread traffic, count that traffic in RunStats, word the warning in not_seen.cpp, and test it
// in tests/analysis/pipeline/not_seen.py.
#pragma once

#include <string_view>
#include <vector>

#include "kparse/analysis/options.h"
#include "kparse/analysis/run_stats.h"

namespace kparse::analysis {

/// Whether the packets prove that the two directions have different clocks. They show only the least difference, so
/// nothing follows from times and order then.
[[nodiscard]] bool has_two_clocks(const capture::TcpStats& tcp) noexcept;

/// Sets `not_seen` and `notes` from the other members.
void explain(RunStats& stats);

/// Warns of the summary's `not_seen`, `notes` and `unmatched`. With `expects_kafka`, also if no Kafka traffic was read.
void warn_of_not_seen(const RunStats& summary, bool expects_kafka, DiagnosticHandler& diagnostics);

/// Begins the entry of RunStats::unmatched for a shard without connections.
inline constexpr std::string_view empty_shard = "No connections match --shard ";

/// NotSeen::what for RunStats::skipped_records.
inline constexpr std::string_view unpaired_topics = "unpairedTopics";

/// What a command prints in place of "Nothing found" and the like when RunStats::analysed_nothing().
[[nodiscard]] std::string_view nothing_analysed_line(const RunStats& summary) noexcept;

/// Ends a sentence on unread batches, of which so many exceeded a limit. Empty if none did.
[[nodiscard]] std::string batch_limit_advice(std::uint64_t over_limit);

/// Whether a TLS connection that stayed encrypted for this reason may have carried data. A failed handshake has none.
[[nodiscard]] bool hides_data(TlsSealed reason) noexcept;

}  // namespace kparse::analysis
