// SPDX-License-Identifier: MIT
// One analysis in several runs, on any number of machines: each run saves a Part, and merge_parts() joins them.
//
//   Part part;
//   Status status = analyze_part(files, {.split = {.shard = i, .shards = n}}, analyzers, part);
//   if (status.ok()) status = save_part(part, out);
//
// Counts and percentiles add up. Lag, groups, transactions, delays and some incidents cross connections, so a part also
// has a log of the changes behind them, which the merge replays in time order. See docs/large-captures.md.
// Merged shards can miss an unresolved advertised address, or a group that starts a new partition late. When the real
// test captures were split into four shards, about one finding in 90 was added or missed.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kparse/analysis/pipeline.h"

namespace kparse::analysis {

struct Part {
  /// The version that save_part() writes. load_part() reads this version and every earlier one.
  static constexpr int format_version = 7;
  static constexpr std::uint64_t default_max_event_bytes = std::uint64_t{64} << 20;

  std::string name;  ///< For error messages. It is not saved.
  Summary summary;
  Split split;
  std::vector<std::string> selection;  ///< For RenderOptions::selection. The caller sets it.
  /// The options on which the parts of one analysis must agree, by their names on the command line.
  std::map<std::string, std::string> settings;
  std::vector<std::string> events;  ///< Compressed blocks. They have no keys, values or headers of records.
  /// False if they exceeded the limit. `events` then has only the changes of offsets, groups, leaders and transactions,
  /// or nothing if these exceeded it too.
  bool events_complete = false;
  std::vector<std::string> lint_words = {}, frames_words = {};  ///< For RenderOptions. The caller sets them.
  std::vector<std::string> unselected_events = {};              ///< As `events`, for Summary::unselected.
  bool unselected_events_complete = false;
};

/// Runs a Pipeline on the files, with the same results and errors, and replaces `part` unless Pipeline::run() would
/// leave its summary unchanged. `analyzers` may have report, incidents, timeline, details, audit, lint and your own.
/// Part::events are kept in memory. With shards or details, they have every event, up to `max_event_bytes`. Otherwise
/// long series are sampled; a value above the default keeps them whole up to about that size.
Status analyze_part(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, Part& part,
                    std::uint64_t max_event_bytes = Part::default_max_event_bytes) noexcept;

/// Writes a binary file with a format version and checksums.
Status save_part(const Part& part, Output& out) noexcept;
/// Any bytes are safe to pass. Returns bad_summary if they are not a saved part, are damaged, or have a later format
/// version. On an error nothing changes.
Status load_part(std::string_view bytes, Part& part) noexcept;
/// Whether the first bytes of a file, of which 32 suffice, are those of a saved part.
[[nodiscard]] bool starts_part(std::string_view bytes) noexcept;

/// Replaces `summary` with the result of all parts. RunStats::merged says what is missing, and where it may differ from
/// a single run's. Returns bad_argument if the parts were made with different options or overlap, and bad_summary if
/// one is damaged; `summary` is unchanged then. When `stop` becomes true, the rest of the replay is skipped, and the
/// result is that of parts without events.
Status merge_parts(std::vector<Part> parts, Summary& summary, const std::atomic<bool>* stop = nullptr) noexcept;
/// The same, with names for the topic ids that no part names.
Status merge_parts_named(std::vector<Part> parts, const std::vector<NamedTopicId>& topic_ids, Summary& summary,
                         const std::atomic<bool>* stop = nullptr) noexcept;

struct CapturingHost {
  std::string address;   ///< For Split::captured_on. Empty if no host stands out, as on a switch port or on loopback.
  bool has_tcp = false;  ///< False if the whole file has no TCP packet.
};

/// Finds the IP address that is at one end of at least 99 % of the TCP packets among the file's first 50,000, loopback
/// aside. If two are, it is the server's. Returns unreadable_input if the file cannot be read.
Status find_capturing_host(const std::string& file, CapturingHost& host) noexcept;

}  // namespace kparse::analysis
