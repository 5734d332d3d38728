// SPDX-License-Identifier: MIT
// Reports an application that keeps trying without success, whatever the protocol and the error.
#include "analysis/incidents/clients/errors.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/work/signals.h"
#include "analysis/incidents/work/work.h"

namespace kparse::analysis::incidents::work {
namespace {

constexpr std::int64_t certain_attempts = 50;  ///< Fewer may be the deliveries of a few bad records.

Failing failing_of(const AnyRow* row) { return static_cast<Failing>(row->subject->number); }

Candidate describe_waste(Facts& facts, RowList<WastedWork> rows) {
  // The earlier kinds of failure cause the later ones, as a release causes a repeated delivery.
  const Failing how = failing_of(*std::ranges::min_element(rows, {}, failing_of));
  std::erase_if(rows, [how](const AnyRow* row) { return failing_of(row) != how; });
  const auto all = joined(rows);
  const bool share = !all.subject->name.empty();
  Candidate incident = about_consumers(facts, how == Failing::refused ? "requests-refused" : "consumer-stopped", rows);
  incident.fault = how == Failing::refused && !share ? Fault::retries : Fault::repeats;
  incident.ongoing = facts.near_end(incident.end_ns, short_lull);
  if (how == Failing::refused) incident.reason = Proof::error_code;
  const std::string group =
      incident.culprit.group.empty() ? "" : (share ? " in share group " : " in group ") + incident.culprit.group;
  incident.summary = fmt::format(
      "For {}, {}{} made {} progress on {}: records were {} {}, and {} {}.", duration_text(all.length()),
      clients_text(incident), group, all.completed == 0 ? "no" : "little", servers_text(facts, incident.servers),
      how == Failing::repeated ? "delivered again" : failing_names[index_of(how)],
      plural(static_cast<std::uint64_t>(all.attempts), "time"),
      all.completed == 0 ? "none was" : plural(all.completed, "was", "were"), share ? "accepted" : "completed");
  for (const auto* row : facts.rows(failed))
    if (*row->subject == *all.subject && !row->detail.empty())
      incident.summary += fmt::format(" The last error: {}.", row->detail);
  incident.evidence = {{all.first, "The first of these attempts."}, {all.last, "The last one."}};
  if (share && how != Failing::rejected)
    incident.next =
        "See the application's log. The broker gives a record up when it reaches group.share.delivery.count.limit.";
  const bool complete = !facts.client_has(incomplete.name, *all.subject, {INT64_MIN + 1, INT64_MAX});
  const bool stuck = share && how != Failing::rejected && all.completed == 0 && all.attempts >= certain_attempts;
  incident.prove_if(complete && stuck, Proof::count,
                    complete ? "The application may intend this."
                             : "The capture lacks some of its traffic, which may have completed work.");
  return incident;
}

}  // namespace

void add_wasted_work(Facts& facts, std::vector<Candidate>& all) {
  const auto rows = facts.suspects(wasted, [&](const auto& row) {
    // A consumer that discards what it has prefetched gets records again, but its commits advance.
    const bool commits = failing_of(&row) == Failing::repeated &&
                         facts.client_has(signals::committing.name, *row.subject, row.period().later_half());
    return index_of(row.subject->number) < failing_names.size() && !commits;
  });
  std::set<std::pair<std::string_view, std::string_view>> dropping;
  for (const auto* row : facts.rows(refused_batches))
    if (drops_batch(row->subject->number)) dropping.emplace(row->subject->client_id, row->subject->host);
  for (const auto* row : rows) {
    const Subject& who = *row->subject;
    // A record that is rejected or dropped waits no longer.
    if (failing_of(row) == Failing::rejected ||
        (failing_of(row) == Failing::refused && dropping.contains({who.client_id, who.host})))
      continue;
    facts.waits.push_back({{.address = who.host, .client_id = who.client_id, .group = who.name},
                           failing_of(row) == Failing::refused ? Waiting::refused : Waiting::repeated,
                           WaitSums::of(row->period()),
                           fmt::format("for {}, {} at {} failed", duration_text(row->length()),
                                       plural(static_cast<std::uint64_t>(row->attempts), "attempt"),
                                       facts.name_of(facts.server(who.server), false)),
                           true});
  }
  const auto party = [](const auto& row) {
    return row.subject->name.empty() ? id_or_host(*row.subject) : row.subject->name;
  };
  for (const auto& burst : bursts_by(rows, short_lull, party)) {
    Candidate incident = describe_waste(facts, burst);
    const Faults same_kind =
        faults::errors | Fault::too_few_replicas | Fault::repeats | Fault::failed_connections | faults::rebalances;
    const auto covers_it = [&](const Candidate& c) {
      return same_kind.has(c.fault) && c.period().touches(incident.period()) &&
             (c.more_affected || std::ranges::find_first_of(c.affected, incident.affected) != c.affected.end());
    };
    if (std::ranges::none_of(all, covers_it)) all.push_back(std::move(incident));
  }
}

}  // namespace kparse::analysis::incidents::work
