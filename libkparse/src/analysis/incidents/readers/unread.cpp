// SPDX-License-Identifier: MIT
// Finds the partitions that a consumer or follower leaves unread.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/readers/backlog.h"
#include "analysis/incidents/readers/reader.h"

namespace kparse::analysis::incidents::readers {

std::string unread_partitions(const Facts& facts, const Row<Unread>& row) {
  return fmt::format("{}-{}{}", facts.topic(*row.subject).shown(), row.partition,
                     row.partitions > 1 ? " and " + plural(row.partitions - 1, "other partition") : "");
}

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

  Candidate incident = about_clients(facts, "consumer-stopped", reader.unread);
  incident.culprit = {.address = who.host, .client_id = who.client_id, .group = who.name};
  incident.fault = Fault::lag;
  incident.ongoing = true;
  incident.culprit.topic = facts.topic(who).shown();
  incident.summary =
      fmt::format("Group {} did not advance on {}: its lag there grew by about {} in {}.", who.name,
                  unread_partitions(facts, worst), plural(static_cast<std::uint64_t>(worst.growth), "offset"),
                  duration_text(worst.length()));
  if (!who.host.empty())
    incident.summary += fmt::format(" The owner is {}{}.", client_name(who.client_id, who.host),
                                    gone ? ", of which no heartbeat was seen" : "");
  incident.evidence = {{worst.first, "Records are waiting."}, {worst.lag.at, "The group's committed offset."}};
  incident.prove_if(gone && !facts.drops_packets(), Proof::exclusion,
                    "The capture does not rule out a deliberate pause, or a consumer that commits rarely.");
  return incident;
}

}  // namespace kparse::analysis::incidents::readers
