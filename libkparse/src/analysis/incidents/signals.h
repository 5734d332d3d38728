// SPDX-License-Identifier: MIT
// The signals that several files read. The others are private to their kind.
#pragma once

#include "analysis/incidents/log.h"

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
/// What the trackers had to work with. Subject: as name, what is counted. See context/coverage.cpp.
inline constexpr SignalType<Occurrences> coverage{"coverage", INT64_MAX};
/// A server was counted for the first cluster until its own became known. Subject: server.
inline constexpr SignalType<Presence> placed_late{"placed-late", INT64_MAX};
/// The ports of `--port`. Subject: the first of a range as number.
struct PortRange {
  std::int64_t last_port = -1;
  void map(auto as) { as.newest(last_port); }
};
inline constexpr SignalType<PortRange> given_ports{"given-ports", 3'600 * second};

// Brokers

/// A server has responded. Subject: server, and Server::route() as number.
inline constexpr SignalType<Presence> responding{"responding", INT64_MAX};
/// A follower fetches. Subject: the leader as server, and the follower's client_id, host and broker id as number.
inline constexpr SignalType<Presence> following{"following", INT64_MAX};

// Readers

/// A group member's requests. Only commits that advance count. Subject: server, client_id, host, the group as name.
inline constexpr SignalType<Presence> heartbeats{"heartbeats", INT64_MAX}, committing{"committing", INT64_MAX};
/// A describe response or a share request shows a member. Subject: as `heartbeats`.
inline constexpr SignalType<Presence> members{"members", INT64_MAX};
/// Members of a group join, leave or get partitions. Subject: the group as name.
inline constexpr SignalType<Presence> rebalancing{"rebalancing", second};
/// A consumer gets records. Subject: client_id, host.
inline constexpr SignalType<Presence> receiving{"receiving", 5 * second};

// Writers

/// The last stable offset stays below the high watermark. Subject: topic, the partition as number, and if known the
/// producer's client_id, host and transactional id as name.
struct HeldOffset {
  static constexpr bool numbered_by_partition = true;
  std::int64_t held_ns = 0, offset = -1, waiting_records = 0;
  std::string topic_name;  ///< As the producer gave it.
  Names clients;           ///< The consumers with read_committed that were shown the offset.
  void map(auto as) {
    as.length(held_ns).newest(offset).maximum(waiting_records);
    as.label(topic_name).names(clients);
  }
};
inline constexpr SignalType<HeldOffset> held{"held", 0, 8 * second};

}  // namespace signals
}  // namespace kparse::analysis::incidents
