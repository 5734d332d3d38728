// SPDX-License-Identifier: MIT
// A run of samples in which a reader is behind in one partition.
#pragma once

#include "analysis/incidents/lag/backlog.h"
#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents {

/// Subject: topic, the partition as number, and the reader. Two runs are never joined.
struct Run {
  static constexpr bool named_by_group = true, numbered_by_partition = true;
  static constexpr int quarters = 4;
  std::int64_t at_first = 0, at_last = 0;  ///< How far it was behind, in the unit of its kind.
  std::int64_t length_ns = 0;
  Peak advance;            ///< The offsets that it has passed meanwhile.
  bool caught_up = false;  ///< The next sample has ended the run by reaching the end.

  void map(auto as) {
    as.counter(at_first).newest(at_last).length(length_ns).maximum(advance).label(caught_up, {"", "caught up"});
  }
  /// Whether it has grown by a quarter, and by at least `least`.
  [[nodiscard]] bool has_grown(std::int64_t least) const noexcept {
    return saturated_difference(at_last, at_first) >= std::max(least, at_first / quarters);
  }
  /// For offsets: whether the reader hardly gains, and needs `time_ns` at its rate to read what it is behind.
  [[nodiscard]] bool stays_behind(std::int64_t time_ns) const noexcept {
    return saturated_difference(at_first, at_last) <= advance / quarters &&
           static_cast<double>(at_last) * seconds(length_ns) >= static_cast<double>(advance) * seconds(time_ns) &&
           advance > 0;
  }
};

class RunRecorder {
 public:
  /// Continues or begins a run, and records it once it has lasted for `least_ns`.
  void add(Log& log, const SignalType<Run>& type, const auto& subject, const Stamp& at, std::int64_t behind,
           std::int64_t least_ns, std::int64_t offset = 0) {
    if (first_.packet == 0 || at.time_ns < first_.time_ns) {
      first_ = at;
      at_first_ = behind;
      first_offset_ = offset;
    }
    if (at.time_ns - first_.time_ns < least_ns) return;
    if (!track_) track_ = log.track(type, subject());
    auto e = log.extend(track_, first_, at);
    e.at_first = at_first_;
    e.at_last = behind;
    e.advance = {saturated_difference(offset, first_offset_), at};
    e.length_ns = at.time_ns - first_.time_ns;
  }
  void end() noexcept { first_ = {}; }
  void end_caught_up() {
    if (first_.packet != 0 && track_ && !track_.empty() && track_.newest().first.packet == first_.packet)
      track_.newest()->caught_up = true;
    end();
  }

 private:
  TrackOf<Run> track_;
  Stamp first_;
  std::int64_t at_first_ = 0, first_offset_ = 0;
};

/// Calls `add(who, worst run, failure)` for each line. A line has the overlapping runs of one group or client.
void list_runs(Facts& facts, const SignalType<Run>& type, const auto& is_failure, const auto& add) {
  const auto key = [&](const Row<Run>& row) {
    return std::tuple(is_failure(row), row.subject->name, row.subject->name.empty() ? id_or_host(*row.subject) : "");
  };
  // Only a gap between two capture files leaves a run open, and its last figures are from after that.
  const auto is_whole = [](const AnyRow& row) { return !row.open; };
  for (const auto& rows : bursts_by(facts.rows(type, is_whole), 0, key)) {
    const Row<Run>& worst = largest(rows, &Run::at_last);
    add(Participants(facts, rows), worst, is_failure(worst));
  }
}

}  // namespace kparse::analysis::incidents
