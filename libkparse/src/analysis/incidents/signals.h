// SPDX-License-Identifier: MIT
// The signals that several detectors read. The others are private to their detector.
#pragma once

#include "analysis/incidents/log.h"

namespace kparse::analysis::incidents::signals {

/// What is behind an address. Subject: server, the cluster id as name, and the broker id as number. Either may be
/// unknown.
inline constexpr SignalType identity{"identity", 3'600 * second};
/// The ports of `--port`. Subject: the first of a range as number. value: the last.
inline constexpr SignalType given_ports{"given-ports", 3'600 * second};
/// The time of `--from`, as the first of an episode. count: the summaries that were made with it.
inline constexpr SignalType given_start{"given-start", INT64_MAX};
/// A server responds. Subject: server, and as number Server::route(). count: responses in time. total: how long these
/// took beyond their wait, in ns.
inline constexpr SignalType responding{"responding", second};
/// Responses came late or never. Subject: server. count: requests. total, peak: time overdue in ns. note: an API.
inline constexpr SignalType late{"late", 3 * second, 2 * second};
/// The same for requests that wait for replication.
inline constexpr SignalType late_replicated{"late-replicated", 3 * second, 2 * second};
/// The capture lacks bytes of a connection, somewhere between its last response and now. What seems to be a silence may
/// then be none. Subject: server, client_id, host. count: gaps.
inline constexpr SignalType missing{"missing", 0, 60 * second};
/// A throttle that was announced before a connection's first captured request held that request back. Subject: server,
/// client_id, host. count: connections.
inline constexpr SignalType muted{"muted", 0, 0};
/// Retransmissions get no acknowledgement. Subject: server, client_id, host, and as name the sender, "client" or
/// "server". count, total: retransmissions. value: 1 if the receiver's own packets still arrive. note: "connect" for a
/// SYN. clients: the client's host. Summaries of 0.2.0 have only the server as subject.
inline constexpr SignalType unreachable{"unreachable", 15 * second, 3};
/// A host acknowledges data, as a Gauge records it. Subject: host. note: its only peer, if any. clients: applications.
inline constexpr SignalType quick_acks{"quick-acks", 3 * second};
inline constexpr SignalType slow_acks{"slow-acks", 0, 10 * second};
/// Connections end without useful work. Subject: server, client_id, host, and an Ending as number. count, total:
/// connections. notes: details.
inline constexpr SignalType failed_connections{"failed-connections", 35 * second, 3};
enum Ending : std::int32_t {
  refused,
  closed_at_once,
  handshake_failed,
  closed_in_setup,
  dropped,
  abandoned,
  cut_off,
  handshake_abandoned
};
/// Requests to a broker were estimated from TLS records. Subject: server, host.
inline constexpr SignalType estimated{"estimated", 60 * second};
/// A broker asks for a controlled shutdown. Subject: its host, and its id as number.
inline constexpr SignalType shutting_down{"shutting-down", 10 * second, 0};
/// These three have the subject client_id, host, name (the group) and server. count: requests.
inline constexpr SignalType heartbeats{"heartbeats", 6 * second};
inline constexpr SignalType leaving{"leaving", second};
/// Only commits that advance an offset.
inline constexpr SignalType committing{"committing", 6 * second};
/// What the measures have had to work with. Subject: as name, what `count` counts. See harm/coverage.cpp.
inline constexpr SignalType coverage{"coverage", INT64_MAX};
/// Large segments are lost, and small ones are not. Subject: server, host of the client, and as name the sender,
/// "client" or "server". count: connections. total: those that rule out an outage. peak: the bytes that got stuck.
inline constexpr SignalType black_hole{"black-hole", 300 * second};
/// A follower fetches. Subject: host and number of the follower, server of the leader. count: prompt fetches. total:
/// the pauses before them in ns.
inline constexpr SignalType following{"following", 5 * second};
/// A follower pauses before its next Fetch. Subject: as above. count: pauses. total, peak: their length in ns.
/// value: 0 if it was out of sync throughout.
inline constexpr SignalType pausing{"follower-pausing", 2 * second, 4 * second};
/// A server acts as the active controller. Subject: server. count: responses. clients: hosts.
inline constexpr SignalType controlling{"controlling", 3 * second};
/// Members of a group join, leave or get partitions. Subject: name. count: joins. clients: the members.
inline constexpr SignalType rebalancing{"rebalancing", second};
/// The last stable offset stays below the high watermark. Subject: topic, number, and the producer's client_id, host
/// and name (its transactional id) if they are known. total: ns. value: the offset. peak: the records behind it, and
/// peak_at: the last response that showed it. note: the name that the producer gave the topic. count: 1 if its start
/// was seen. clients: the consumers with read_committed that were shown it.
inline constexpr SignalType held{"held", 0, 8 * second};
/// A transactional id is used from another host than before. Subject: name. count, total: times. clients: the hosts.
inline constexpr SignalType taken_over{"taken-over", 70 * second, 3};
/// A consumer gets records. Subject: client_id, host, topic. value: 1 with read_committed.
inline constexpr SignalType receiving{"receiving", 5 * second};
/// A topic gets records. Subject: topic, name (how that was seen). total: records.
inline constexpr SignalType written{"written", 5 * second};

}  // namespace kparse::analysis::incidents::signals
