// SPDX-License-Identifier: MIT
// What is recorded of readers. The subject has client_id and host, with the server for fetches, and the group as name
// for commits.
#pragma once

#include "analysis/incidents/log.h"

namespace kparse::analysis::incidents::readers {

/// Fetches and commits have the same signals, but a merge finds those of commits again.
struct LagSignals {
  /// The lag grows or shrinks, or one partition stands still. Subject: also topic and number, of the worst partition.
  /// count: steps. total: the change in records. peak: the lag at the end. value: the broker id of a follower. note:
  /// "advancing", "still" or "left"; in summaries of 0.3.0, which has one episode for each partition, also "troughs"
  /// and "pausing".
  SignalType behind, catching_up, still;
  /// The last state, since the reader has been behind. Subject: also the broker id of a follower as number. total: the
  /// overdue records. count: those that arrived meanwhile. value: the change. peak: the longest wait that was seen, in
  /// ns.
  /// The time of peak_at is when the oldest of them was written, by the rate of writes.
  SignalType backlog;
};
inline constexpr LagSignals by_fetches{{"fetches-behind", 0, 1'000},
                                       {"catching-up", 0, INT64_MAX},
                                       {"fetches-still", 0, 1'000},
                                       {"fetch-backlog", 0, INT64_MAX}};
inline constexpr LagSignals by_commits{{"commits-behind", 0, 1'000},
                                       {"commits-catching-up", 0, INT64_MAX},
                                       {"commits-still", 0, 1'000},
                                       {"commit-backlog", 0, INT64_MAX}};

/// The last state of a group. Subject: name. total: its lag. count: the partitions in that. value: all of its topics.
/// peak: those of `count` that Metadata has listed, and with them the rest of their topics.
/// note: "committing" if its commits would have shown a backlog.
inline constexpr SignalType group_lag{"group-lag", 0, INT64_MAX};
/// Subject: as for a backlog. count: offsets that were sent again. peak: the age of the backlog by its timestamps, in
/// ns.
inline constexpr SignalType delivered{"delivered", 0, INT64_MAX};
/// A response has all the rest of a partition, which had to wait. Subject: without the server. peak: the wait in ns.
/// total: the time, so that the oldest are dropped.
inline constexpr SignalType late_reads{"late-reads", 0, INT64_MAX};
/// A consumer gets none of the records that the log has. Subject: also topic and number. value: the offset. peak: the
/// records that wait. note: "unreplicated" if they lie beyond the high watermark, or "uncommitted" beyond the last
/// stable offset.
inline constexpr SignalType starving{"starving", 5 * second, 10};
/// A consumer gets one offset again. Subject: also topic and number. count, total: times. value: the offset. note:
/// "session" if its requests did not name the partition.
inline constexpr SignalType returning{"returning", 0, 3};
/// A consumer advertises a zero window. Subject: without the server. count: times. total: ns.
inline constexpr SignalType not_reading{"not-reading", 5 * second, 10 * second};

}  // namespace kparse::analysis::incidents::readers
