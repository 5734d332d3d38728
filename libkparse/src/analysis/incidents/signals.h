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
/// A server acknowledges nothing. Subject: server. count, total: retransmissions. clients: hosts.
inline constexpr SignalType unreachable{"unreachable", 0, 3};
/// Large segments are lost, and small ones are not. Subject: server, host of the client, and as name the sender,
/// "client" or "server". count: connections. total: those that rule out an outage. peak: the bytes that got stuck.
inline constexpr SignalType black_hole{"black-hole", 300 * second};
/// A follower fetches. Subject: host and number of the follower, server of the leader. count: prompt fetches. total:
/// the pauses before them in ns.
inline constexpr SignalType following{"following", 5 * second};
/// A follower pauses before its next Fetch. Subject: as above. count: pauses. total, peak: their length in ns.
inline constexpr SignalType pausing{"follower-pausing", 2 * second, 4 * second};
/// A server acts as the active controller. Subject: server. count: responses. clients: hosts.
inline constexpr SignalType controlling{"controlling", 3 * second};
/// Members of a group join, leave or get partitions. Subject: name. count: joins. clients: the members.
inline constexpr SignalType rebalancing{"rebalancing", second};
/// A consumer gets records. Subject: client_id, host, topic. value: 1 with read_committed.
inline constexpr SignalType receiving{"receiving", 5 * second};
/// A topic gets records. Subject: topic, name (how that was seen). total: records.
inline constexpr SignalType written{"written", 5 * second};

}  // namespace kparse::analysis::incidents::signals
