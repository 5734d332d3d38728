// SPDX-License-Identifier: MIT
// What is recorded of readers. The subject has client_id and host, with the server for fetches, and the group as name
// for commits.
#pragma once

#include "analysis/incidents/signals.h"

namespace kparse::analysis::incidents::readers {

/// The lag grows or shrinks, or one partition stands still. Subject: also topic and number, of the worst partition.
struct LagChange {
  static constexpr bool named_by_group = true;
  std::uint64_t steps = 0;
  std::int64_t records = 0, follower_id = -1;
  Peak final_lag;  ///< For a group that stands still until the end, its packet is the last commit.
  /// `left`: the group has no members. Only summaries of 0.3.0, with an episode for each partition, have the last two.
  enum Kind : std::uint8_t { unknown, advancing, still, left, troughs, pausing } kind = unknown;
  void map(auto as) {
    as.counter(steps).sum(records).newest(follower_id).maximum(final_lag);
    as.label(kind, {"", "advancing", "still", "left", "troughs", "pausing"});
  }
};

/// A reader's last state, from the time when it fell behind. Subject: also the broker id of a follower as number.
struct FinalBacklog {
  static constexpr bool named_by_group = true;
  std::uint64_t arrived = 0;
  std::int64_t overdue = 0, change = 0;  ///< All three count records.
  std::int64_t longest_wait_ns = 0;
  Stamp oldest_write;     ///< Its time is estimated from the rate of writes.
  bool outdated = false;  ///< The capture lacks later messages, in which the reader may have caught up.
  void map(auto as) {
    as.counter(arrived).sum(overdue).newest(change).maximum(longest_wait_ns).packet(oldest_write);
    as.label(outdated, {"", "outdated"});
  }
};

/// Fetches and commits have the same signals, but a merge finds those of commits again.
struct LagSignals {
  SignalType<LagChange> behind, catching_up, still;
  SignalType<FinalBacklog> backlog;
};
inline constexpr LagSignals by_fetches{{"fetches-behind", 0, 1'000},
                                       {"catching-up", 0, INT64_MAX},
                                       {"fetches-still", 0, 1'000},
                                       {"fetch-backlog", 0, INT64_MAX}};
inline constexpr LagSignals by_commits{{"commits-behind", 0, 1'000},
                                       {"commits-catching-up", 0, INT64_MAX},
                                       {"commits-still", 0, 1'000},
                                       {"commit-backlog", 0, INT64_MAX}};

inline constexpr LagSignals by_shares{{"shares-behind", 0, 1'000},
                                      {"shares-catching-up", 0, INT64_MAX},
                                      {"shares-still", 0, 1'000},
                                      {"share-backlog", 0, INT64_MAX}};

/// Records wait at committed offsets that do not move, until the end. Subject: also topic. Its client is the owner.
struct Unread {
  static constexpr bool named_by_group = true;
  std::uint64_t partitions = 0;
  std::int64_t growth = 0;
  std::int64_t partition = -1;  ///< The one with the highest lag.
  Peak lag;                     ///< Its packet has the committed offset.
  /// `leader_seen`: the capture would have the fetches. `others_advance`: in the same topic.
  enum Context : std::uint8_t { unknown, leader_seen, others_advance } context = unknown;
  void map(auto as) {
    as.counter(partitions)
        .sum(growth)
        .newest(partition)
        .maximum(lag)
        .label(context, {"", "leader-seen", "others-advance"});
  }
};
/// The second one holds only if the capture has the commits of every member.
inline constexpr SignalType<Unread> unread{"unread", 0, INT64_MAX}, maybe_unread{"maybe-unread", 0, INT64_MAX};

/// A host has asked for a group's offsets. Subject: server, host, name.
inline constexpr SignalType<Presence> looked_up{"looked-up", INT64_MAX};

/// The last state of a group. Subject: only name.
struct GroupLag {
  std::int64_t records = 0, partitions = -1;  ///< The latter counts all partitions of the group's topics.
  std::uint64_t measured = 0;                 ///< The partitions whose lag is in `records`.
  std::int64_t listed = 0;  ///< Those of them that Metadata has listed, together with the rest of their topics.
  /// `committing`: a backlog in any of those partitions would have shown. `stale`: some have grown out of sight.
  enum Evidence : std::uint8_t { weak, committing, stale } evidence = weak;
  void map(auto as) {
    as.sum(records).newest(partitions).counter(measured).maximum(listed).label(evidence, {"", "committing", "stale"});
  }
};
inline constexpr SignalType<GroupLag> group_lag{"group-lag", 0, INT64_MAX};

/// What a reader's responses contained. Subject: as for FinalBacklog.
struct Delivery {
  std::uint64_t sent_again = 0;  ///< Offsets.
  Peak age_ns;                   ///< Of the backlog, by its timestamps.
  void map(auto as) { as.counter(sent_again).maximum(age_ns); }
};
inline constexpr SignalType<Delivery> delivered{"delivered", 0, INT64_MAX};

/// A response has all the remaining records of a partition, but they had to wait. Subject: without the server.
struct LateRead {
  static constexpr bool named_by_group = true;
  std::int64_t time_ns = 0;  ///< Ranks the episodes, so that the oldest are dropped.
  Peak wait_ns;
  void map(auto as) { as.sum(time_ns).maximum(wait_ns); }
};
inline constexpr SignalType<LateRead> late_reads{"late-reads", 0, INT64_MAX};

/// A broker may send nothing for a while as it loads a segment, or as a follower falls out of sync.
inline constexpr std::int64_t least_starvation = 10 * second;

/// A consumer gets none of the records that the log has. Subject: also topic and number.
struct Starvation {
  static constexpr bool numbered_by_partition = true;
  std::uint64_t checks = 0;
  std::int64_t offset = -1;
  Peak waiting_records;
  /// Whether the records lie beyond the high watermark, the last stable offset, or the end of the replica that it
  /// reads.
  enum Reason : std::uint8_t { unknown, unreplicated, uncommitted, stale_replica } reason = unknown;
  void map(auto as) {
    as.ranked_counter(checks)
        .newest(offset)
        .maximum(waiting_records)
        .label(reason, {"", "unreplicated", "uncommitted", "stale-replica"});
  }
};
inline constexpr SignalType<Starvation> starving{"starving", 5 * second, 10};

/// A consumer gets one offset again. Subject: also topic and number.
struct Rereading {
  static constexpr bool numbered_by_partition = true;
  std::uint64_t times = 0;
  std::int64_t offset = -1;
  Peak waiting_records;
  void map(auto as) { as.ranked_counter(times).newest(offset).maximum(waiting_records); }
};
inline constexpr SignalType<Rereading> returning{"returning", 0, 3};

}  // namespace kparse::analysis::incidents::readers
