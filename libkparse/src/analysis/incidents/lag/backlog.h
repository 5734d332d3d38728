// SPDX-License-Identifier: MIT
// Measures the lag of a consumer or follower over all its partitions, and its trend.
#pragma once

#include "analysis/incidents/lag/signals.h"
#include "model/cluster/partitions.h"

namespace kparse::analysis::incidents::readers {

inline constexpr std::int64_t least_lag = 10;  ///< Transaction markers and a batch in flight explain a smaller lag.
inline constexpr std::int64_t least_change = 2 * least_lag;  ///< A change of lag has that error at both ends.
inline constexpr std::int64_t least_wait = 5 * second;       ///< Records are overdue after the default commit interval.
inline constexpr std::uint64_t least_steps = 3;              ///< Two rises of the lag may be two bursts.
inline constexpr std::int64_t step_time = 2 * second;        ///< Closer samples are one round of fetches or commits.
inline constexpr std::int64_t least_trend = 8 * second;      ///< A trend must outlast an ordinary rebalance.
inline constexpr std::int64_t late_read = least_wait / 2;    ///< Half of least_wait, to notice a growing delay early.
/// Three automatic commits, less their jitter. Applications pause a partition for shorter times.
inline constexpr std::int64_t least_standstill = 3 * least_wait - second / 2;

/// After this time, a reader has gone. Kafka Connect commits every minute.
inline constexpr std::int64_t longest_silence = 70 * second;

void add_late_read(Log& log, Subject reader, const Stamp& at, std::int64_t wait_ns);

/// Where a reader is in one partition.
struct Place {
  std::int64_t position = -1, end = -1;
  std::int64_t counted = 0;             ///< Its lag, or 0 if it has reached the end that the previous sample showed.
  std::int64_t mark = -1, mark_ns = 0;  ///< An end that it has not reached, and since when that is known.
  Stamp still_since, seen;
  std::int64_t still_end = -1;                             ///< The end at `still_since`.
  std::int64_t first_end = -1, first_ns = 0, grew_ns = 0;  ///< For the rate of writes since it has been behind.
  std::uint32_t rises = 0;

  [[nodiscard]] std::int64_t lag() const noexcept;
  /// The least time for which its oldest unread record has waited.
  [[nodiscard]] std::int64_t wait_ns() const noexcept { return counted > 0 ? seen.time_ns - mark_ns : 0; }
};

class Backlog {
 public:
  struct Sample {
    Stamp at;
    std::int64_t position, end;  ///< Neither is negative.
    const model::Partition& partition;
    const model::Client* client;
  };

  /// What is known of a standstill that lasts until the end of the capture.
  struct Unfinished {
    bool open = false, deserted = false;  ///< The latter: the group has no members.
    const Stamp* last_commit = nullptr;
  };

  /// `owner` has the server or the group, and the broker id of a follower as number.
  Backlog(const LagSignals& signals, Subject owner) : signals_(&signals), owner_(std::move(owner)) {}

  void add(Log& log, Place& place, const Sample& sample);
  /// Records the standstill that `place` has had until `sample`, if it is long enough.
  void add_standstill(Log& log, const Place& place, const Sample& sample, const Unfinished& state) const;

  /// A snapshot works on a copy: it calls include() for each place that is still read, and then finish().
  void include(const Place& place) noexcept;
  void finish(Log& log, bool outdated = false);  ///< See FinalBacklog::outdated.
  [[nodiscard]] const Stamp& seen() const noexcept { return now_.at; }

 private:
  struct Point {
    Stamp at;
    std::int64_t lag = 0;
    std::int64_t change = 0;  ///< Of the lag, without what partitions had when they were first seen.
    std::int64_t arrived = 0;
    std::shared_ptr<const Subject> worst;  ///< The partition with the highest lag, and its client.
  };
  /// From a low to the highest lag since, or the reverse.
  struct Trend {
    std::int64_t sign;
    Point first = {}, last = {};
    std::int64_t first_step_ns = 0, last_step_ns = 0, largest_jump = 0;
    std::uint32_t steps = 0;
    bool overdue = false;

    [[nodiscard]] std::int64_t size_at(const Point& point) const noexcept {
      return sign * (point.change - first.change);
    }
    [[nodiscard]] bool is_notable() const noexcept;
  };

  [[nodiscard]] std::shared_ptr<const Subject> subject_of(const Sample& sample) const;
  void end_round(Log& log);
  void record(Log& log, const Trend& trend, bool open) const;

  const LagSignals* signals_;
  Subject owner_;
  Point now_, caught_up_;
  std::pair<const void*, const void*> worst_;  ///< Only compared, so that both can expire.
  std::array<Trend, 2> trends_{{{1}, {-1}}};
  std::int64_t round_ns_ = 0, worst_lag_ = 0;
  bool overdue_ = false;  ///< In this round.
  std::int64_t included_ = 0, longest_wait_ns_ = 0;
  double growing_ = 0, rate_ = 0, longest_delay_ = 0;  ///< Of the included places that grow, in records and seconds.
};

}  // namespace kparse::analysis::incidents::readers
