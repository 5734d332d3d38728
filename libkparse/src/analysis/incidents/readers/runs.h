// SPDX-License-Identifier: MIT
// A run of samples in which a reader is behind in one partition.
#pragma once

#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents {

/// Subject: topic, the partition as number, and the reader. Two runs are never joined.
struct Run {
  static constexpr bool named_by_group = true, numbered_by_partition = true;
  std::int64_t at_first = 0, at_last = 0;  ///< How far it was behind, in the unit of its kind.
  std::int64_t length_ns = 0;

  void map(auto as) { as.counter(at_first).newest(at_last).sum(length_ns); }
  /// Whether it has grown by a quarter, and by at least `least`.
  [[nodiscard]] bool has_grown(std::int64_t least) const noexcept {
    return saturated_difference(at_last, at_first) >= std::max(least, at_first / 4);
  }
};

class RunRecorder {
 public:
  /// Continues or begins a run, and records it once it has lasted for `least_ns`.
  void add(Log& log, const SignalType<Run>& type, const auto& subject, const Stamp& at, std::int64_t behind,
           std::int64_t least_ns) {
    if (first_.packet == 0 || at.time_ns < first_.time_ns) {
      first_ = at;
      at_first_ = behind;
    }
    if (at.time_ns - first_.time_ns < least_ns) return;
    if (!track_) track_ = log.track(type, subject());
    auto e = log.extend(track_, first_, at);
    e.at_first = at_first_;
    e.at_last = behind;
    e.length_ns = at.time_ns - first_.time_ns;
  }
  void end() noexcept { first_ = {}; }

 private:
  TrackOf<Run> track_;
  Stamp first_;
  std::int64_t at_first_ = 0;
};

/// Calls `add(who, worst run, failure)` for each line. A line has the overlapping runs of one group or client.
void list_runs(Facts& facts, const SignalType<Run>& type, const auto& is_failure, const auto& add) {
  const auto key = [&](const Row<Run>& row) {
    return std::tuple(is_failure(row), row.subject->name, row.subject->name.empty() ? id_or_host(*row.subject) : "");
  };
  for (const auto& rows : fold(facts, facts.rows(type), 0, key)) {
    const Row<Run>& worst = largest(rows, &Run::at_last);
    add(Participants(facts, rows), worst, is_failure(worst));
  }
}

}  // namespace kparse::analysis::incidents
