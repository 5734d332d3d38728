// SPDX-License-Identifier: MIT
#include <algorithm>
#include <iterator>
#include <utility>

#include "analysis/common/topic_clusters.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/pipeline/selected_traffic.h"
#include "analysis/render/guard.h"
#include "analysis/saved/stored.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis {
namespace {

template <class T>
void append(std::vector<T>& to, std::vector<T>& from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

/// A selection that matches in one part matches in the whole.
void merge_unmatched(RunStats& to, RunStats& from) {
  if (!to.analysed_nothing() || !from.analysed_nothing()) return to.unmatched.clear();
  for (std::string& sentence : from.unmatched)
    if (std::ranges::count(to.unmatched, sentence) == 0) to.unmatched.push_back(std::move(sentence));
  if (to.connections.all + from.connections.all > 0)
    std::erase_if(to.unmatched, [](const std::string& sentence) { return sentence.starts_with(empty_shard); });
}

void merge_run(RunStats& to, RunStats& from) {
  merge_unmatched(to, from);
  // These list the values that one part saw, and would be wrong for the whole unless all parts say the same.
  std::erase_if(to.unmatched_names,
                [&](const std::string& sentence) { return std::ranges::count(from.unmatched_names, sentence) == 0; });
  append(to.inputs, from.inputs);
  append(to.clocks, from.clocks);
  add_up(to.tcp, from.tcp);
  add_up(to.streams, from.streams);
  add_up(to.packets, from.packets);
  add_up(to.not_tcp, from.not_tcp);
  add_up(to.undecodable, from.undecodable);
  const auto ended_as_expected = [](const RunStats& run) { return !run.stopped || run.stop_was_expected; };
  to.stop_was_expected = (to.stopped || from.stopped) && ended_as_expected(to) && ended_as_expected(from);
  add_up(to.stopped, from.stopped);
  if (!from.judged_requests) to.judged_requests.reset();
  if (to.judged_requests) *to.judged_requests += from.judged_requests.value_or(0);
  add_up(to.skipped_records, from.skipped_records);
  add_up(to.saw_selected_records, from.saw_selected_records);
  if (as_typed(to.selected).empty()) to.selected = std::move(from.selected);
  add_up(to.unreadable, from.unreadable);
  add_up(to.unread, from.unread);
  add_up(to.incomplete_datagrams, from.incomplete_datagrams);
  add_up(to.topic_ids.left_out, from.topic_ids.left_out);
  add_up(to.names_cut, from.names_cut);
  add_up(to.drops, from.drops);
  add_up(to.connections, from.connections);
  add_up(to.shared, from.shared);
  to.memory_budget = std::max(to.memory_budget, from.memory_budget);
  to.merged.parts += from.merged.parts;
  append(to.merged.caveats, from.merged.caveats);
  append(to.merged.missing, from.merged.missing);
}

/// Another summary may have named the topic of skipped records, and so shown that it is not a selected one.
void forget_other_topics(RunStats& run, const TopicNames& names) {
  const TopicMatcher selected(run.selected.filter.topics);
  std::erase_if(run.skipped_records, [&](const auto& entry) {
    const auto name = entry.first.has_id ? names.find(entry.first.id) : names.end();
    return name != names.end() && !selected.matches(name->second, entry.first.id.data());
  });
}

void merge_relations(ClientRelations& to, ClientRelations& from) {
  to.incomplete = to.incomplete || from.incomplete;
  for (auto& [client, row] : from.clients) {
    ClientRelations::Row& sum = to.clients[client];
    sum.servers.merge(row.servers);
    sum.topics.merge(row.topics);
    sum.groups.merge(row.groups);
    sum.apis.merge(row.apis);
    sum.fetches = sum.fetches || row.fetches;
  }
}

void renumber(timeline::Timeline& timeline, std::uint32_t files, std::uint64_t connections) {
  for (auto& [name, group] : timeline.groups) group.at.file += files;
  for (timeline::PartitionLag& lag : timeline.lags) lag.at.file += files;
  for (timeline::Unanswered& request : timeline.unanswered) {
    request.request.file += files;
    request.conversation += connections;
  }
}

void renumber(incidents::Observations& observations, std::uint32_t files) {
  observations.last.file += files;
  for (auto& [name, signal] : observations.signals)
    for (auto& [subject, track] : signal.tracks)
      for (incidents::Episode& episode : track.episodes)
        for (Stamp* stamp : {&episode.first, &episode.last, &episode.peak_at}) stamp->file += files;
}

/// Makes room for so many files and connections in front of the summary's own. Shards keep their own numbers.
void renumber(Summary& summary, std::uint32_t files, std::uint64_t connections) {
  for (capture::ClockOffset& clock : summary.run.clocks)
    for (capture::CapturePoint* point : {&clock.point, &clock.series, &clock.reference}) point->file += files;
  if (summary.traffic) {
    for (auto& [key, row] : summary.traffic->errors.by_key) row.first.file += files;
    for (auto& [key, row] : summary.traffic->topic_clients.by_key) row.first.file += files;
    for (auto& [key, row] : summary.traffic->client_headers.by_key)
      for (Stamp* stamp : {&row.first, &row.first_odd})
        if (stamp->packet != 0) stamp->file += files;
    for (report::SlowExchange& exchange : summary.traffic->slowest) {
      exchange.conversation += connections;
      for (Stamp* stamp : {&exchange.request, &exchange.request_last, &exchange.response, &exchange.last})
        stamp->file += files;
    }
  }
  if (summary.timeline) renumber(*summary.timeline, files, connections);
  if (summary.observations) renumber(*summary.observations, files);
  if (!summary.audit) return;
  for (audit::Client& client : summary.audit->clients) {
    for (auto& [key, call] : client.calls)
      for (Stamp* stamp : {&call.first, &call.last}) stamp->file += files;
  }
}

bool is_empty(const Summary& summary) {
  return summary.shards.empty() && summary.run.inputs.empty() && summary.metrics.empty() && !summary.traffic &&
         !summary.network && !summary.audit && !summary.timeline && !summary.observations;
}

/// Which analyzers have contributed.
auto analyzers_of(const Summary& summary) {
  const auto has = [&summary](auto member) { return !summary.shards.empty() && summary.shards.front().*member; };
  return std::tuple(summary.traffic.has_value(), summary.network.has_value(), summary.audit.has_value(),
                    summary.timeline.has_value(), summary.observations.has_value(), has(&Shard::details),
                    has(&Shard::groups), has(&Shard::transactions), has(&Shard::trace), has(&Shard::findings));
}

void merge_results(Summary& to, Summary& from) {
  if (!to.unselected.empty() && !from.unselected.empty() && as_typed(to.run.selected) == as_typed(from.run.selected)) {
    merge_results(to.unselected.front(), from.unselected.front());
  } else {
    to.unselected.clear();  // What remains counts as filtered, and cannot pass a check.
  }
  merge_relations(to.relations, from.relations);
  renumber(from, static_cast<std::uint32_t>(to.run.inputs.size()), to.run.tcp.conversations);
  merge_run(to.run, from.run);
  // A stated name wins over an inferred one.
  for (Summary* const part : {&to, &from})
    for (const auto& [id, name] : part->inferred_names) part->topic_names.erase(id);
  to.topic_names.merge(from.topic_names);
  to.inferred_names.merge(from.inferred_names);
  std::erase_if(to.inferred_names, [&to](const auto& entry) { return !to.topic_names.insert(entry).second; });
  forget_other_topics(to.run, to.topic_names);
  explain(to.run);
  renumber_clusters(from, std::move(to.cluster_ids));
  to.cluster_ids = std::move(from.cluster_ids);
  if (to.traffic && from.traffic) to.traffic->merge(std::move(*from.traffic), to.run.memory_budget);
  if (to.network && from.network) to.network->merge(*from.network);
  if (to.timeline && from.timeline) to.timeline->merge(std::move(*from.timeline), to.run.memory_budget);
  if (to.observations && from.observations) to.observations->merge(std::move(*from.observations), to.run.memory_budget);
  if (!from.message_counts) to.message_counts.reset();
  if (to.message_counts && from.message_counts) add_up(*to.message_counts, *from.message_counts);
  to.tls_estimates.merge(from.tls_estimates);
  if (to.audit && from.audit) to.audit->merge(*from.audit);
  for (const auto& [name, metric] : from.metrics)
    for (const auto& [key, values] : metric) to.metrics[name][key].merge(values);
  append(to.shards, from.shards);
}

}  // namespace

Status Summary::merge(Summary&& other) noexcept {
  Status status = guarded([&]() -> Status {
    if (&other == this) return {Failure::bad_argument, "a summary cannot be merged with itself"};
    if (is_empty(other)) return {};
    if (is_empty(*this)) {
      *this = std::move(other);
      return {};
    }
    if (analyzers_of(*this) != analyzers_of(other))
      return {Failure::bad_argument, "the summaries were made with different analyzers"};
    merge_results(*this, other);
    return {};
  });
  if (was_thrown(status.failure)) *this = Summary();
  return status;
}

}  // namespace kparse::analysis
