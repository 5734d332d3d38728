// SPDX-License-Identifier: MIT
// Combines the fetches and commits of one consumer or follower from all brokers.
#pragma once

#include "analysis/incidents/candidate.h"
#include "analysis/incidents/readers/signals.h"

namespace kparse::analysis::incidents::readers {

/// A group, a follower, or a client whose group is not known.
struct Reader {
  ReaderState state;
  RowList<LagChange> behind, still, catching_up;
  RowList<FinalBacklog> backlogs;
  RowList<GroupLag> lags;
  RowList<Delivery> delivered;
  RowList<LateRead> late_reads;
  RowList<ZeroWindows> not_reading;
  RowList<Rereading> returns;
  RowList<Starvation> starved;
  RowList<Unread> unread;
  RowList<Occurrences> heartbeats;
  RowList<signals::Rebalance> rebalances;
  bool all_commits_seen = false;  ///< The capture was taken on its coordinator.
  bool rebalanced = false;
  bool member_seen = false;  ///< The capture has heartbeats or commits of the group.

  std::vector<RowList<LagChange>> setbacks;  ///< The periods in which it lost ground or left a partition unread.
  RowList<LateRead> longer_waits;   ///< Late reads, each later than the one before, up to the end. Mostly empty.
  double arrivals = 0, change = 0;  ///< Of its overdue records, per second.
  bool overstated = false;          ///< Cut responses hide the records that it gets again, which then seem a gain.
  bool dated = false;               ///< Timestamps confirm state.behind_ns.

  /// Under a sticky partitioner, one broker's partitions gain or lose a third of what arrives by chance.
  [[nodiscard]] bool gains() const noexcept { return change < -arrivals / 2; }
};

[[nodiscard]] std::vector<Reader> measure(Facts& facts);
/// The change of lag during `period`. Commits and fetches may show the same partitions, so the larger sum counts.
[[nodiscard]] double change_in(const RowList<LagChange>& rows, const Period& period);
[[nodiscard]] bool all_are(const RowList<LagChange>& rows, LagChange::Kind kind);

/// Whether the reader has gone back more often, and for longer, than after a rebalance.
[[nodiscard]] bool is_loop(const Row<Rereading>& row);

/// "orders-1 and 2 other partitions"
[[nodiscard]] std::string unread_partitions(const Facts& facts, const Row<Unread>& row);
/// Whether the owner, or else any member, got records in the later half of the time.
[[nodiscard]] bool is_being_read(Facts& facts, const Reader& reader, const Row<Unread>& row);
/// The incident, if any, of a group whose partitions stand still although it has no commits there that show it.
[[nodiscard]] std::optional<Candidate> judge_unread(Facts& facts, const Reader& reader);
/// Adds to Facts::waits.
void add_waits(Facts& facts, const Reader& reader);

/// Also fills in Facts::readers.
void judge(Facts& facts, std::vector<Candidate>& found);

}  // namespace kparse::analysis::incidents::readers
