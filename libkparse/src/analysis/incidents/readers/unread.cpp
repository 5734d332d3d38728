// SPDX-License-Identifier: MIT
// Finds the partitions that a consumer or follower leaves unread, and how long their records have waited.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"

namespace kparse::analysis::incidents::readers {
namespace {

std::string unread_partitions(const Facts& facts, const Row<Unread>& row) {
  return fmt::format("{}-{}{}", facts.topic(*row.subject).shown(), row.partition,
                     row.partitions > 1 ? " and " + plural(row.partitions - 1, "other partition") : "");
}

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

bool is_being_read(Facts& facts, const Reader& reader, const Row<Unread>& row) {
  const AnyRows members = row.subject->host.empty() ? AnyRows(reader.heartbeats) : AnyRows{&row};
  return std::ranges::any_of(members, [&](const AnyRow* member) {
    return facts.client_has(signals::receiving.name, *member->subject, row.period().later_half());
  });
}

std::optional<Candidate> judge_unread(Facts& facts, const Reader& reader) {
  if (reader.unread.empty() || !reader.all_commits_seen) return std::nullopt;
  const auto& worst = largest(reader.unread, &Unread::growth);
  const Subject& who = *worst.subject;
  if (worst.growth < least_change || worst.length() < seconds(least_standstill) ||
      any_touches(reader.rebalances, worst.period()))
    return std::nullopt;
  // The broker may see another address than the capture has, so only the client id is compared.
  const auto is_alive = [&](const AnyRow* beats) {
    return (who.host.empty() || beats->subject->client_id == who.client_id) && beats->period().touches(worst.period());
  };
  const bool alive = std::ranges::any_of(reader.heartbeats, is_alive);
  const bool gone = !alive && !who.host.empty() && facts.summary().run.connections.encrypted.empty();
  // A sink that commits rarely still fetches, and a group without members may be abandoned.
  const bool known_partition =
      worst.context == Unread::others_advance || (worst.context == Unread::leader_seen && !who.host.empty());
  if (!gone && (!alive || !known_partition || is_being_read(facts, reader, worst))) return std::nullopt;

  Candidate incident = about_clients("consumer-stopped", {&worst});
  incident.fault = Fault::lag;
  incident.ongoing = true;
  incident.culprit.group = who.name;
  incident.culprit.topic = facts.topic(who).shown();
  incident.topics = {incident.culprit.topic};
  incident.summary = fmt::format(
      "Group {} did not advance on {}: its lag there grew by {} in {}.", who.name, unread_partitions(facts, worst),
      plural(static_cast<std::uint64_t>(worst.growth), "offset"), duration_text(worst.length()));
  if (!who.host.empty())
    incident.summary += fmt::format(" The owner is {}{}.", client_name(who.client_id, who.host),
                                    gone ? ", which sent no heartbeat" : "");
  incident.evidence = {{worst.first, "Records are waiting."}, {worst.lag.at, "The group's committed offset."}};
  incident.next =
      gone ? "Check whether that process is running. It keeps its partitions until its session times out."
           : "Look in the owner's log for a record that keeps failing, and in a thread dump for calls of pause().";
  if (!gone || facts.drops_packets())
    incident.doubt =
        "It may have been paused on purpose, or read from another broker and commit rarely. Check the client's log.";
  return incident;
}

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
