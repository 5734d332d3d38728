// SPDX-License-Identifier: MIT
// Lists the lines of all kinds in time order.
#include "analysis/incidents/verdict.h"

#include "analysis/incidents/earlier_releases.h"
#include "analysis/incidents/lag/reader.h"
#include "analysis/incidents/lines.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/guard.h"
#include "base/support/extract_inputs.h"
#include "base/support/sort_rows.h"
#include "model/consumers/offsets.h"

namespace kparse::analysis {
namespace incidents {
namespace {

/// Adds the lines of the cluster that `facts` has selected.
void add_lines(Facts& facts, std::string_view cluster, Basis available, std::vector<Line>& all) {
  const auto key_of = [](const Line& line) {
    return std::tuple(line.evidence.front().packet.packet, line.cause, line.summary);
  };
  std::map<decltype(key_of(all.front())), std::size_t> of_other_clusters;
  for (std::size_t i = 0; i < all.size(); ++i) of_other_clusters.emplace(key_of(all[i]), i);

  for (const Kind* kind : kinds) {
    if (kind->basis > available) continue;
    Lines lines(facts);
    kind->list(facts, lines);
    earlier_releases::add_lines(facts, kind->id, lines);
    for (Line& line : lines.kept()) {
      line.cause = kind->id;
      line.cluster_id = cluster;
      sort_rows(line.evidence, earlier, &Evidence::packet);
      // What names only a client is in each cluster that the client uses.
      if (const auto known = of_other_clusters.find(key_of(line)); known != of_other_clusters.end())
        all[known->second].cluster_id.clear();
      else
        all.push_back(std::move(line));
    }
  }
}

void add_readers(Facts& facts, std::string_view cluster, std::vector<ReaderState>& all) {
  for (ReaderState& reader : readers::measure(facts)) {
    reader.who.group = facts.label_of_group(reader.who.group);
    if (!cluster.empty()) reader.cluster_id = cluster;
    all.push_back(std::move(reader));
  }
}

Parties parties_of(const ReaderState& reader) {
  Parties parties{.client_ids = {reader.who.client_id}, .hosts_of_ids = {reader.who.address}};
  parties.shared = !reader.who.group.empty();
  if (parties.shared) parties.groups.emplace(model::name_in_label(reader.who.group));
  return parties;
}

}  // namespace

Verdict list_events(const Summary& summary) {
  Facts facts(judged_summary(summary), summary.observations.value().max_lag_ns);
  return list_events(summary, facts);
}

Verdict list_events(const Summary& summary, Facts& facts) {
  const Summary& judged = facts.summary();
  const bool is_extract = extract_mark::of_inputs(judged.run).selected;
  Verdict verdict;
  verdict.several_clusters = facts.clusters().size() > 1;
  Basis available = is_extract ? Basis::order : Basis::timing;
  if (has_two_clocks(judged.run.tcp)) available = Basis::statement;
  verdict.has_timing = available == Basis::timing;

  std::vector<Line> lines;
  std::vector<ReaderState> readers;
  for (const std::string_view cluster : facts.clusters()) {
    facts.select(cluster);
    add_lines(facts, cluster, available, lines);
    add_readers(facts, cluster, readers);
  }
  sort_rows(lines, {}, &Line::start_ns);
  sort_rows(readers, std::greater(), [](const ReaderState& state) {
    return std::tuple(state.behind_ns.value_or(0), state.lag, state.sent_again);
  });

  std::optional<Concern> concern;
  if (&judged != &summary) concern.emplace(summary);
  for (Line& line : lines) {
    const Concerns concerns = concern ? concern->of(line.parties) : Concerns::yes;
    if (concerns == Concerns::yes) {
      (line.failure ? verdict.list : verdict.events).push_back(std::move(line));
    } else if (line.failure) {
      ++verdict.unselected;
      verdict.possibly_selected += concerns == Concerns::possibly ? 1 : 0;
    }
  }
  if (concern)
    std::erase_if(readers, [&](const ReaderState& row) { return concern->of(parties_of(row)) != Concerns::yes; });
  if (!is_extract &&
      coverage_count(judged, "summaries with readers") >= std::max<std::uint64_t>(judged.run.merged.parts, 1))
    verdict.readers = std::move(readers);
  verdict.limits = facts.limits();
  return verdict;
}

}  // namespace incidents

Status find_incidents(const Summary& summary, Incidents& incidents) noexcept {
  return guarded([&]() -> Status {
    if (!summary.observations)
      return {Failure::bad_argument, "the summary was made without AnalyzerOptions::incidents"};
    incidents = incidents::list_events(summary);
    return {};
  });
}

}  // namespace kparse::analysis
