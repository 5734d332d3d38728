// SPDX-License-Identifier: MIT
// What came of reading captures: plain data, for those who write about it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kparse/analysis/capture_stats.h"
#include "kparse/analysis/encapsulation.h"
#include "kparse/analysis/file_info.h"
#include "kparse/analysis/live_source.h"
#include "kparse/analysis/paths.h"
#include "kparse/analysis/selection.h"
#include "kparse/analysis/table_limit.h"
#include "kparse/tls_info.h"

namespace kparse::analysis {

/// Of the connections that --port, --host and --conversation select.
struct ConnectionCounts {
  std::uint64_t all = 0;
  std::uint64_t kafka = 0;                               ///< with at least one Kafka message
  std::uint64_t with_requests = 0;                       ///< of these; responses cannot be decoded without them
  std::map<std::string, std::uint64_t> other_protocols;  ///< "TLS", "HTTP", ...
  std::map<TlsSealed, std::uint64_t> encrypted;          ///< not decrypted, or only in part, by reason
  std::uint64_t client_only = 0, server_only = 0;        ///< Kafka or TLS, with no packet from the other side
  std::uint64_t other_one_way = 0;                       ///< the same of connections that are neither
  std::uint64_t lossy = 0;                               ///< Kafka, with lost bytes
  std::uint64_t lost_bytes = 0, cut_bytes = 0;           ///< cut: the part of lost that the snapshot length cut off
  std::uint64_t unplaced_bytes = 0;                      ///< of Kafka connections, in which no message was found
  bool draft_messages = false;                           ///< records of a KIP-82 draft were found, and there was no decoder
  std::uint64_t dropped_bodies = 0;                      ///< of messages, to stay within PipelineOptions::memory_budget

  void count_directions(bool one_way, int client_direction) noexcept {
    // The first packet defines direction 0, so only direction 1 can be absent.
    if (one_way) ++(client_direction == 1 ? server_only : client_only);
  }
};

/// One thing that a command could not see.
struct NotSeen {
  std::string what;         ///< a stable name for scripts
  std::uint64_t count = 0;  ///< 0: nothing countable
  std::string message;      ///< printable; completes "Not seen: "
};

/// Something about how the traffic was captured that matters to whoever reads the results.
struct CaptureNote {
  std::string message;  ///< printable
  bool warning;         ///< it changes what times or counts mean, so every command says it
};

/// What turned up while messages were put into order.
struct StreamFacts {
  Paths paths;
  std::uint64_t steps_back = 0;  ///< messages that are over a second older than the one before
  std::uint64_t unordered = 0;   ///< events that left the queue early, because it had grown too large
  std::uint64_t injected = 0;    ///< packets that `kparse proxy` has marked with a fault
};

/// With Split::captured_hosts: the traffic that another host's capture should have too. Merging compares the two.
struct SharedTraffic {
  static constexpr std::size_t max_rows = 20'000;
  /// TCP payload in bytes, by the client's "ip" and the server's "ip:port".
  using Volumes = std::map<std::pair<std::string, std::string>, std::uint64_t>;
  Volumes left;                ///< Not analysed, because it belongs to another host's run.
  Volumes kept;                ///< Analysed, with a client on another of the hosts.
  Volumes foreign;             ///< Analysed, with neither end on any of the hosts.
  std::uint64_t left_out = 0;  ///< Packets beyond max_rows.
};

/// What merge_parts() says of its result. The sentences are printable.
struct MergeFacts {
  std::uint64_t parts = 0;           ///< 0: not the result of merge_parts().
  std::vector<std::string> caveats;  ///< Where the result may differ from that of a single run.
  std::vector<NotSeen> missing;      ///< What no part has. RunStats::not_seen repeats it.
};

/// What was read, whatever was asked of it.
struct RunStats {
  std::vector<capture::FileInfo> inputs;
  capture::TcpStats tcp;
  StreamFacts streams;
  std::vector<capture::ClockOffset> clocks;
  std::uint64_t packets = 0;  ///< of all inputs, before any filter
  std::uint64_t not_tcp = 0;
  std::uint64_t undecodable = 0;  ///< a header is cut off or contradicts itself, or the link type is unknown
  bool stopped = false;           ///< by PipelineOptions::stop: the rest was not read
  bool unreadable = false;        ///< an input could not be read at all (exit status 3)
  bool bad_filter = false;        ///< --filter is no filter: nothing was read (exit status 2)
  capture::UnreadPackets unread;
  std::uint64_t incomplete_datagrams = 0;
  TableLimit topic_ids{"topic ids"};  ///< what Cluster left out
  std::uint64_t names_cut = 0;        ///< see Cluster::names_cut()
  ConnectionCounts connections;
  std::vector<NotSeen> not_seen;       ///< derived from the other members
  std::vector<CaptureNote> notes;      ///< likewise
  std::vector<std::string> unmatched;  ///< printable sentences on options that select nothing
  std::vector<std::string> unmatched_names;  ///< likewise on single values of an option that selects something
  Drops drops;
  SharedTraffic shared;
  MergeFacts merged;
  /// PipelineOptions::memory_budget. Merging uses and keeps the larger one.
  std::uint64_t memory_budget = default_memory_budget;
  SelectedTraffic selected = {};  ///< Empty in a summary of 0.5.0 or earlier.
  /// The selected requests whose header `lint` or `incidents` could read. Unknown without both, and before 0.6.0.
  std::optional<std::uint64_t> judged_requests = {};
  /// By topic, the records that a filter on topics has skipped although they may be of a selected one, because nothing
  /// pairs that topic's id with its name.
  std::map<TopicKept, std::uint64_t> skipped_records = {};
  bool saw_selected_records = false;  ///< With such a filter: it has also selected a record.
  /// The caller sets it if `stopped` is the usual end of an endless input. A check can then pass.
  bool stop_was_expected = false;

  RunStats();
  RunStats(const RunStats& other);
  RunStats(RunStats&& other) noexcept;
  RunStats& operator=(const RunStats& other);
  RunStats& operator=(RunStats&& other) noexcept;
  ~RunStats();

  /// No Kafka message reached the command, so an empty result proves nothing.
  [[nodiscard]] bool analysed_nothing() const noexcept { return connections.kafka == 0 || !unmatched.empty(); }
};

/// No packet was read, since an input could not be: there is nothing to report on.
inline bool read_nothing(const RunStats& s) noexcept { return s.unreadable && s.packets == 0; }

}  // namespace kparse::analysis
