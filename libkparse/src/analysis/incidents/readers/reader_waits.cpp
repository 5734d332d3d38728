// SPDX-License-Identifier: MIT
// The least times for which the records of a consumer or follower have waited. Estimates do not count.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"

namespace kparse::analysis::incidents::readers {

void add_waits(Facts& facts, const Reader& reader) {
  const auto add = [&](Waiting reason, const Period& wait, std::string detail) {
    facts.waits.push_back({reader.state.who, reason, WaitSums::of(wait), std::move(detail)});
  };
  const auto partition_of = [&](const AnyRow* row) {
    return fmt::format("{}-{}", facts.topic(*row->subject).shown(), row->subject->number);
  };
  for (const auto* row : reader.returns)
    if (is_loop(*row))
      add(Waiting::repeated, row->period(),
          fmt::format("went back {} to offset {} of {}", plural(row->times, "time"), row->offset, partition_of(row)));
  for (const auto* row : reader.starved)
    add(row->reason == Starvation::uncommitted ? Waiting::transaction : Waiting::broker, row->period(),
        fmt::format("was sent nothing at offset {} of {} for {}", row->offset, partition_of(row),
                    least_duration_text(row->length())));

  for (const auto* row : reader.still)
    add(Waiting::itself, row->period(),
        fmt::format("was not seen to advance on {} for {}, while records waited", partition_of(row),
                    duration_text(row->length())));
  for (const auto* row : reader.unread)
    add(Waiting::itself, row->period(),
        fmt::format("was not seen to advance on {} for {}, while records waited", unread_partitions(facts, *row),
                    duration_text(row->length())));

  const auto add_backlog = [&](const AnyRow* row, std::int64_t wait_ns) {
    // Only the signals of commits have no server.
    const bool commits = row->subject->server.empty();
    if (wait_ns <= 0 || (commits && reader.state.lag_uncertain)) return;
    add(Waiting::itself, instant(row->last.time_ns).widened(wait_ns, 0),
        fmt::format("records waited {} to be {}", least_duration_text(seconds(wait_ns)),
                    commits ? "committed" : "fetched"));
  };
  // The commits of a partition that has moved to another host are out of sight.
  const bool stale = !reader.lags.empty() && reader.lags.back()->evidence == GroupLag::stale;
  for (const auto* row : reader.backlogs)
    if (!stale || !row->subject->server.empty()) add_backlog(row, row->longest_wait_ns);
  // Such a trend is recorded only if records were overdue during it.
  for (const auto* row : reader.behind) add_backlog(row, least_wait);

  // A merge has a round's longest wait from each summary, and a single run only the longest of all.
  std::map<std::int64_t, Peak> rounds;
  for (const auto* row : reader.late_reads)
    rounds[row->wait_ns.at.time_ns / step_time].raise(row->wait_ns, row->wait_ns.at);
  if (rounds.empty()) return;
  WaitSums sums;
  for (const auto& [round, wait] : rounds)
    sums.add(instant(wait.at.time_ns).widened(wait, 0), facts.captured_around(wait.at.time_ns).from);
  facts.waits.push_back({reader.state.who, Waiting::itself, sums,
                         "fetched records that were " + least_duration_text(sums.longest_s) + " old"});
}

}  // namespace kparse::analysis::incidents::readers
