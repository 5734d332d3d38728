// SPDX-License-Identifier: MIT
// How far each committed offset has moved, and since when records have waited at it. Unlike a Backlog, this needs no
// commit: any message that shows the position will do.
#pragma once

#include "analysis/incidents/lag/signals.h"
#include "analysis/incidents/tracker.h"
#include "model/consumers/assignments.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis::incidents::readers {

/// Whether the group has committed an offset beyond the last end that was seen, and well after it.
[[nodiscard]] bool has_stale_end(const model::Progress* progress);

class Positions {
 public:
  using OfGroup = std::vector<const model::Progress*>;

  Positions(Model& model, Log& log);
  Positions(const Positions&) = delete;

  /// Call it when a commit has succeeded.
  void confirm(const model::Progress& progress);
  /// Call it for each model::LagMeasured.
  void measure(const model::Progress& progress);

  /// Whether no record has waited in the partition for longer than `allowed_ns`.
  [[nodiscard]] bool is_up_to_date(const model::Progress& progress, std::int64_t allowed_ns) const;
  /// Those that a member has given up for one outside the capture, whose commits are not seen.
  [[nodiscard]] OfGroup read_elsewhere(const OfGroup& partitions, std::int64_t allowed_ns) const;
  void add_unread(Log& log, const Subject& group, const OfGroup& partitions, std::int64_t allowed_ns) const;

 private:
  struct Position {
    std::int64_t offset = -1;
    model::SeenOffset waiting;  ///< The first end that was seen beyond `offset`.
    std::int64_t shown_ns = 0;  ///< When a message last had `offset`.
    bool began_with_commit = false, moved = false;
  };
  struct Growth {
    model::SeenOffset first_end;
    std::int64_t ordinary_end = -1, ordinary_ns = 0;  ///< Of the newest write outside a transaction.
    bool leader_seen = false;
  };

  void on_settled(const model::OffsetSettled& settled);
  void on_appended(const model::Appended& appended);
  void on_end_moved(const model::EndMoved& moved);
  void on_joined(const model::PartitionsJoined& joined);
  /// Null unless records, and not only markers, have waited for longer than that.
  [[nodiscard]] const Position* overdue(const model::Progress& progress, std::int64_t allowed_ns) const;

  const model::Connections& seen_;
  const model::Assignments& assignments_;
  Log& log_;
  model::Slot<model::Progress, Position> positions_;
  model::Slot<model::Partition, Growth> growth_;
  model::Slot<model::Group, std::uint64_t> asked_on_;  ///< The connection of the newest OffsetFetch, plus one.
};

}  // namespace kparse::analysis::incidents::readers
