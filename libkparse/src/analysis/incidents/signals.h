// SPDX-License-Identifier: MIT
// The signals that several detectors read. The others are private to their detector.
#pragma once

#include "analysis/incidents/gauge.h"

namespace kparse::analysis::incidents {

/// For a signal of which only the times matter.
struct Presence {
  void map(auto /*as*/) {}
};
struct Occurrences {
  std::uint64_t times = 0;
  void map(auto as) { as.counter(times); }
};

namespace signals {

// Context

/// The time of `--from`, as the start of an episode. It occurs once for each summary that was made with that option.
inline constexpr SignalType<Occurrences> given_start{"given-start", INT64_MAX};
/// What the detectors had to work with. Subject: as name, what is counted. See context/coverage.cpp.
inline constexpr SignalType<Occurrences> coverage{"coverage", INT64_MAX};
/// Requests to a broker were estimated from TLS records. Subject: server, host.
inline constexpr SignalType<Presence> estimated{"estimated", 60 * second};
/// A server was counted for the first cluster until its own became known. Subject: server.
inline constexpr SignalType<Presence> placed_late{"placed-late", INT64_MAX};
/// A broker asks for a controlled shutdown. Subject: its host, and its id as number.
inline constexpr SignalType<Presence> shutting_down{"shutting-down", 10 * second, 0};
/// The capture lacks the bytes of a request that would show that. Subject: host.
inline constexpr SignalType<Presence> maybe_shutting_down{"maybe-shutting-down", 10 * second, 0};

/// The ports of `--port`. Subject: the first of a range as number.
struct PortRange {
  std::int64_t last_port = -1;
  void map(auto as) { as.newest(last_port); }
};
inline constexpr SignalType<PortRange> given_ports{"given-ports", 3'600 * second};

/// The capture lacks bytes of a connection, so an apparent silence may be none. Subject: server, client_id, host.
struct CaptureGaps {
  std::uint64_t gaps = 0;
  std::int64_t length_ns = 0;  ///< From the last response before the gaps.
  void map(auto as) { as.counter(gaps).sum(length_ns); }
};
inline constexpr SignalType<CaptureGaps> missing{"missing", 0, 60 * second};

// Brokers

/// Activity, with the number of messages that came promptly and the sum of their small delays.
struct Promptness {
  std::uint64_t prompt = 0;
  std::int64_t delay_ns = 0;
  void map(auto as) { as.counter(prompt).sum(delay_ns); }
};
/// A server responds. Subject: server, and Server::route() as number.
inline constexpr SignalType<Promptness> responding{"responding", second};
/// A follower fetches. Subject: the leader as server, and the follower's client_id, host and broker id as number.
inline constexpr SignalType<Promptness> following{"following", 5 * second};

/// Responses come late or never. The second signal has the requests that wait for replication. Subject: as
/// `responding`.
struct LateRequests {
  std::uint64_t requests = 0;
  std::int64_t overdue_ns = 0;
  Peak longest_ns;
  std::string slowest_api;
  Names clients;
  void map(auto as) { as.counter(requests).sum(overdue_ns).maximum(longest_ns).label(slowest_api).names(clients); }
};
inline constexpr SignalType<LateRequests> late{"late", 3 * second, 2 * second};
inline constexpr SignalType<LateRequests> late_replicated{"late-replicated", 3 * second, 2 * second};

/// A follower pauses before its next Fetch. Subject: as `following`.
struct Pauses {
  std::uint64_t pauses = 0;
  std::int64_t paused_ns = 0;
  Peak longest_ns;
  enum InSync : std::int64_t { unknown = -1, never, at_times } in_sync = unknown;
  void map(auto as) { as.counter(pauses).sum(paused_ns).maximum(longest_ns).newest(in_sync); }
};
inline constexpr SignalType<Pauses> pausing{"follower-pausing", 2 * second, 4 * second};

// Network

/// The names in the subjects of the next two signals: who sends the segments.
inline constexpr const char *from_client = "client", *from_server = "server";

/// Retransmissions get no acknowledgement. Subject: server, client_id, host, name. In summaries of 0.2.0, only server.
struct Timeouts {
  std::uint64_t retransmissions = 0;
  Peak longest_ns;  ///< For which one segment was retransmitted.
  bool receiver_sends = false, only_syns = false;
  Names client_hosts;
  void map(auto as) {
    as.ranked_counter(retransmissions).maximum(longest_ns).newest(receiver_sends).names(client_hosts);
    as.label(only_syns, {"", "connect"});
  }
};
inline constexpr SignalType<Timeouts> unreachable{"unreachable", 15 * second, 3};
inline constexpr double least_timeouts_s = 2.5;  ///< TCP recovers from ordinary loss sooner.
inline bool outlasts_loss(const Row<Timeouts>& row) {
  return row.retransmissions > 1 && row.length() >= least_timeouts_s;
}

/// Large segments are lost, and small ones are not. Subject: server, the client's host, name.
struct StuckConnections {
  std::uint64_t connections = 0;
  std::int64_t certain = 0;  ///< Those that rule out an outage.
  Peak stuck_bytes;
  Names clients;
  void map(auto as) { as.counter(connections).sum(certain).maximum(stuck_bytes).names(clients); }
};
inline constexpr SignalType<StuckConnections> black_hole{"black-hole", 300 * second};

/// The times in which a host acknowledges data. Subject: host.
struct AckTimes : Durations {
  static constexpr std::string_view several = "several";
  std::string peer;  ///< The host that got the slow acknowledgements, or `several`.
  void map(auto as) { Durations::map(as.label(peer)); }
};
inline constexpr SignalType<AckTimes> quick_acks{"quick-acks", 3 * second}, slow_acks{"slow-acks", 0, 10 * second};

// Clients

/// A throttle from before the capture held back a connection's first request. Subject: server, client_id, host.
inline constexpr SignalType<Occurrences> muted{"muted", 0, 0};

/// Connections end without useful work. Subject: server, client_id, host, and an Ending as number.
struct FailedConnections {
  std::uint64_t connections = 0;
  Labels details;  ///< Why the TLS handshake failed, or else the API that got no response.
  void map(auto as) { as.ranked_counter(connections).labels(details); }
};
inline constexpr SignalType<FailedConnections> failed_connections{"failed-connections", 35 * second, 3};
enum Ending : std::int32_t {
  refused,
  closed_at_once,
  handshake_failed,
  closed_in_setup,
  dropped,
  abandoned,
  cut_off,
  handshake_abandoned,
  given_up  ///< Only in a private signal, since a client that exits does the same.
};

// Readers

/// A group member's requests. Only commits that advance count. Subject: server, client_id, host, the group as name.
inline constexpr SignalType<Occurrences> heartbeats{"heartbeats", 6 * second}, leaving{"leaving", second},
    committing{"committing", 6 * second};

/// A describe response or a share request shows a member. Subject: as `heartbeats`.
inline constexpr SignalType<Presence> members{"members", INT64_MAX};

/// Members of a group join, leave or get partitions. Subject: the group as name.
struct Rebalance {
  static constexpr bool named_by_group = true;
  std::uint64_t joins = 0;
  Names clients;
  void map(auto as) { as.counter(joins).names(clients); }
};
inline constexpr SignalType<Rebalance> rebalancing{"rebalancing", second};
/// A consumer without a member id asks to join. Subject: the group as name.
inline constexpr SignalType<Presence> newcomers{"newcomers", second};

/// A consumer gets records. Subject: client_id, host, topic.
struct Receipt {
  enum Isolation : std::int64_t { unknown = -1, read_uncommitted, read_committed } isolation = unknown;
  void map(auto as) { as.newest(isolation); }
};
inline constexpr SignalType<Receipt> receiving{"receiving", 5 * second};

// Writers

/// The last stable offset stays below the high watermark. Subject: topic, the partition as number, and if known the
/// producer's client_id, host and transactional id as name.
struct HeldOffset {
  std::uint64_t starts_seen = 0;  ///< 0 if the hold began before the capture.
  std::int64_t held_ns = 0, offset = -1, waiting_records = 0;
  Stamp last_shown;
  std::string topic_name;  ///< As the producer gave it.
  Names clients;           ///< The consumers with read_committed that were shown the offset.
  void map(auto as) {
    as.counter(starts_seen).sum(held_ns).newest(offset).maximum(waiting_records).packet(last_shown);
    as.label(topic_name).names(clients);
  }
};
inline constexpr SignalType<HeldOffset> held{"held", 0, 8 * second};

/// A transactional id is used from another host than before. Subject: that id as name.
struct Takeovers {
  std::uint64_t times = 0;
  Names hosts;
  void map(auto as) { as.ranked_counter(times).names(hosts); }
};
inline constexpr SignalType<Takeovers> taken_over{"taken-over", 70 * second, 3};

/// A topic gets records. Subject: topic, and as name how that was seen, "produced" or "fetched".
struct Writes {
  std::int64_t records = 0;
  void map(auto as) { as.sum(records); }
};
inline constexpr SignalType<Writes> written{"written", 5 * second};

}  // namespace signals
}  // namespace kparse::analysis::incidents
