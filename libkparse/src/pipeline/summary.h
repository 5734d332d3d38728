// SPDX-License-Identifier: MIT
// What came of reading captures: plain data, for those who write about it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "capture/file/clocks.h"
#include "capture/file/file_info.h"
#include "capture/tcp/tcp.h"
#include "capture/net/unread.h"
#include "kparse/tls_info.h"
#include "pipeline/paths.h"

namespace kparse::cli {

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
  bool draft_messages = false;                           ///< records in the format of a KIP-82 draft were found

  void count_directions(const capture::Conn& tcp, int client_direction) noexcept {
    // The first packet defines direction 0, so only direction 1 can be absent.
    if (tcp.packets(1) == 0) ++(client_direction == 1 ? server_only : client_only);
  }
};

/// One thing that a command could not see.
struct NotSeen {
  std::string_view what;    ///< a stable name for scripts
  std::uint64_t count = 0;  ///< 0: nothing countable
  std::string message;      ///< printable; completes "Not seen: "
};

/// Something about how the traffic was captured that matters to whoever reads the results.
struct CaptureNote {
  std::string message;  ///< printable
  bool warning;         ///< it changes what times or counts mean, so every command says it
};

/// Messages that wait for another connection's earlier ones may take this much memory. Past it, waits are ended.
inline constexpr std::size_t most_queued_bytes = 8u << 20;
/// Ending waits turns held segments into further messages. Past this size they are emitted without regard to order.
inline constexpr std::size_t most_queued_bytes_ever = 96u << 20;

/// What turned up while messages were put into order.
struct StreamFacts {
  Paths paths;
  std::uint64_t steps_back = 0;  ///< messages that are over a second older than the one before
  std::uint64_t unordered = 0;   ///< events that left the queue because of most_queued_bytes_ever
};

/// What was read, whatever was asked of it.
struct Summary {
  std::vector<capture::FileInfo> inputs;
  capture::TcpStats tcp;
  StreamFacts streams;
  std::vector<capture::ClockOffset> clocks;
  std::uint64_t packets = 0;  ///< of all inputs, before any filter
  std::uint64_t not_tcp = 0;
  std::uint64_t undecodable = 0;  ///< a header is cut off or contradicts itself, or the link type is unknown
  bool stopped = false;           ///< by a signal: the rest was not read
  bool unreadable = false;        ///< an input could not be read at all (exit status 3)
  bool bad_filter = false;        ///< --filter is no filter: nothing was read (exit status 2)
  capture::UnreadPackets unread;
  std::uint64_t incomplete_datagrams = 0;
  ConnectionCounts connections;
  std::vector<NotSeen> not_seen;       ///< see list_not_seen()
  std::vector<CaptureNote> notes;      ///< see list_capture_notes()
  std::vector<std::string> unmatched;  ///< printable sentences on options that select nothing

  /// No Kafka message reached the command, so an empty result proves nothing.
  [[nodiscard]] bool analysed_nothing() const noexcept { return connections.kafka == 0 || !unmatched.empty(); }
};

/// No packet was read, since an input could not be: there is nothing to report on.
inline bool read_nothing(const Summary& s) noexcept { return s.unreadable && s.packets == 0; }

}  // namespace kparse::cli
