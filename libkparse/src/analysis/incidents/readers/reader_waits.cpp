// SPDX-License-Identifier: MIT
// Measures how long the records of a consumer or follower have waited.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"

namespace kparse::analysis::incidents::readers {
namespace {

std::string backlog_detail(const Facts& facts, const Reader& reader) {
  if (!reader.unread.empty()) {
    const auto& worst = largest(reader.unread, &Unread::lag);
    const std::string owner = id_or_host(*worst.subject);
    return fmt::format("nothing committed for {}{}", unread_partitions(facts, worst),
                       owner.empty() ? "" : ", owned by " + owner);
  }
  const ReaderState& state = reader.state;
  if (state.behind_ns.value_or(0) == 0 || reader.only_late) return {};
  return fmt::format("{}{} behind at the end{}{}", state.behind_at_least ? "at least " : "",
                     duration_text(seconds(state.behind_ns.value_or(0))), state.trend.empty() ? "" : ", ", state.trend);
}

}  // namespace

void add_waits(Facts& facts, const Reader& reader) {
  const ReaderState& state = reader.state;
  const auto place_of = [&](const auto* row) {
    return fmt::format("offset {} of {}-{}", row->offset, facts.topic(*row->subject).shown(), row->subject->number);
  };
  for (const auto* row : reader.returns)
    if (is_loop(*row))
      facts.waits.push_back({state.who, Waiting::repeated, WaitSums::of(row->period()),
                             fmt::format("went back {} to {}", plural(row->times, "time"), place_of(row))});
  for (const auto* row : reader.starved)
    facts.waits.push_back({state.who, row->reason == Starvation::uncommitted ? Waiting::transaction : Waiting::broker,
                           WaitSums::of(row->period()), "was sent nothing at " + place_of(row)});
  for (const auto* row : reader.not_reading) {
    const Period closed =
        instant(row->last.time_ns).widened(std::min(row->closed_ns, row->last.time_ns - row->first.time_ns), 0);
    facts.waits.push_back(
        {state.who, Waiting::itself,
         WaitSums::steady(seconds(row->closed_ns) / 2 / std::max(static_cast<double>(row->times), 1.0), closed),
         "keeps its TCP window closed"});
  }

  std::vector<Period> waits;
  for (const auto* row : reader.still) waits.push_back(row->period());
  // A merge has a round's longest wait from each summary, and a single run only the longest of all.
  std::map<std::int64_t, Peak> rounds;
  for (const auto* row : reader.late_reads)
    rounds[row->wait_ns.at.time_ns / step_time].raise(row->wait_ns, row->wait_ns.at);
  for (const auto& [round, wait] : rounds) waits.push_back(instant(wait.at.time_ns).widened(wait, 0));
  const std::int64_t behind_ns = state.behind_ns.value_or(0);
  if (behind_ns > 0) waits.push_back(instant(facts.end_ns()).widened(behind_ns, 0));
  if (waits.empty()) return;
  sort_rows(waits, {}, [](const Period& wait) { return std::pair(wait.to, wait.from); });
  WaitSums sums;
  for (const Period& wait : waits) sums.add(wait, facts.captured_around(wait.to).from);
  if (!reader.backlogs.empty() && reader.unread.empty()) {
    // Only the last age of a backlog is known. Its mean is taken to be lower by half of its growth.
    const auto all = joined(reader.backlogs);
    const double grown =
        std::clamp(reader.change * all.length() / std::max(static_cast<double>(all.overdue), 1.0), 0.0, 1.0);
    const WaitSums backlog = WaitSums::steady(seconds(behind_ns) * (1 - grown / 2), all.period());
    if (backlog.age_s2 > sums.age_s2) sums = backlog;
  }
  std::string detail = backlog_detail(facts, reader);
  if (detail.empty()) detail = "records waited up to " + duration_text(sums.longest_s);
  facts.waits.push_back({state.who, Waiting::itself, sums, std::move(detail)});
}

}  // namespace kparse::analysis::incidents::readers
