// SPDX-License-Identifier: MIT
#include "analysis/saved/replay.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "analysis/common/topic_clusters.h"
#include "analysis/common/topic_names.h"
#include "analysis/details/detail_observer.h"
#include "analysis/groups/group_observer.h"
#include "analysis/incidents/context/identities.h"
#include "analysis/incidents/earlier_releases.h"
#include "analysis/incidents/facts.h"
#include "analysis/saved/events.h"
#include "analysis/saved/segment_pattern.h"
#include "analysis/timeline/buckets.h"
#include "analysis/timeline/partition_tracker.h"
#include "analysis/transactions/txn_observer.h"
#include "base/support/format.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topic_inference.h"

namespace kparse::analysis::parts {
namespace {

/// The parts have already counted what their own tables left out.
void add_new_limits(std::vector<TableLimit>& to, std::vector<TableLimit> from) {
  std::erase_if(from, [&](const TableLimit& l) { return std::ranges::count(to, l.name, &TableLimit::name) > 0; });
  merge_limits(to, from);
}

/// The analyzers of AnalyzerOptions::details.
struct Details {
  explicit Details(Model& model)
      : delays(model, {.delays_only = true}), groups(model), transactions(model), details(model, nullptr) {
    model.events().add(delays);
    model.events().add(groups);
    model.events().add(transactions);
    model.events().add(details);
  }

  trace::TraceObserver delays;
  groups::GroupObserver groups;
  txns::TxnObserver transactions;
  details::DetailObserver details;
};

void finish_details(Details& analyzers, const Summary& summary, Shard& whole) {
  Summary result;
  Shard& shard = result.shards.emplace_back(std::move(whole));
  analyzers.delays.finish(result);
  analyzers.groups.finish(result);
  analyzers.transactions.finish(result);
  analyzers.details.finish(result);
  details::DetailsSeen& seen = shard.details.value();
  for (const Shard& part : summary.shards) {
    if (!part.details) continue;
    for (const details::Stuck& stuck : part.details->stuck)
      seen.stuck.push_back({stuck.fetch, label_of(stuck.fetch.topic, summary.topic_names)});
    merge_limits(seen.stuck_limits, part.details.value().stuck_limits);
  }
  whole = std::move(shard);
}

void replace_partitions(timeline::Timeline& timeline, timeline::Timeline replayed, std::uint64_t memory_budget) {
  add_new_limits(timeline.limits, std::exchange(replayed.limits, {}));
  timeline.groups.clear();
  timeline.lags.clear();
  timeline.rebalances = timeline.leader_changes = {};
  timeline.merge(std::move(replayed), memory_budget);
}

using incidents::Scope;

bool has_split_path(const incidents::Observations& observations) {
  const auto is_split = [](const auto& track) { return may_span_shards(track.first.server); };
  for (const incidents::TrackerType* type : incidents::tracker_types) {
    if (type->scope != Scope::path) continue;
    for (const std::string_view name : type->signals) {
      const auto signal = observations.signals.find(name);
      if (signal != observations.signals.end() && std::ranges::any_of(signal->second.tracks, is_split)) return true;
    }
  }
  return false;
}

/// What every replay needs, and its trackers.
struct Analysis {
  Analysis(const RunStats& run, const model::Placement& placement)
      : model(cluster, model::Budget::of_bytes(run.memory_budget)) {
    model.part<model::TopicInference>().replay();
    model.part<model::Brokers>().start_from(placement);
  }

  void add_trackers(Scope scope) {
    for (const incidents::TrackerType* type : incidents::tracker_types)
      if (type->scope == scope) trackers.emplace_back(type, type->start(model, log));
  }
  void add_server_trackers(const Summary& summary) {
    const incidents::Observations& observations = summary.observations.value();
    model.part<model::Brokers>().set_given_ports(incidents::given_ports(observations));
    add_trackers(Scope::server);
    // Releases before 0.8.0 measured paths in another way, and logged every segment.
    replays_all_paths = incidents::coverage_count(summary, "summaries with paths") == 0;
    if (replays_all_paths || has_split_path(observations)) add_trackers(Scope::path);
  }
  /// Keeps what the shards measured of the other paths, because their logs are abridged.
  void keep_whole_paths(std::string_view name, incidents::Observations& observations) {
    if (name.empty()) return;
    const auto measured = observations.signals.find(name);
    auto& tracks = log.observations.signals[std::string(name)].tracks;
    std::erase_if(tracks, [](const auto& track) { return !may_span_shards(track.first.server); });
    if (measured == observations.signals.end()) return;
    for (auto& [subject, track] : measured->second.tracks)
      if (!may_span_shards(subject.server)) tracks.emplace(subject, std::move(track));
  }
  void replace_signals(incidents::Observations& observations) {
    traffic.advance(observations.last);
    for (const auto& [type, tracker] : trackers) tracker->add_unfinished(log);
    log.name_clusters(traffic.brokers());
    for (const auto& [type, tracker] : trackers) {
      for (const std::string_view name : type->signals) {
        if (type->scope == Scope::path && !replays_all_paths) keep_whole_paths(name, observations);
        observations.signals.erase(std::string(name));
        // The signals of a kind begin with its id.
        for (const incidents::Kind* kind : incidents::kinds)
          if (name.starts_with(kind->id)) observations.signals.erase(incidents::earlier_releases::signal_for(kind->id));
      }
    }
    observations.signals.merge(log.observations.signals);
    add_new_limits(observations.limits, std::move(log.observations.limits));
    add_new_limits(observations.limits, limits_of(model));
  }

  Cluster cluster;
  Model model;
  model::Connections& traffic = model.part<model::Connections>();
  incidents::Log log{model.budget()};
  std::vector<std::pair<const incidents::TrackerType*, std::unique_ptr<incidents::Tracker>>> trackers;
  bool replays_all_paths = false;
};

/// With several clusters, a first replay finds the cluster of each server.
model::Placement find_placement(const std::vector<EventLog>& logs, const Summary& summary,
                                const std::atomic<bool>* stop) {
  std::set<std::string_view> ids;
  for (const auto& entry : incidents::identities::clues(summary).servers)
    ids.insert(entry.second.clusters.begin(), entry.second.clusters.end());
  if (ids.size() < 2) return {};
  Analysis a(summary.run, {});
  return play(logs, a.cluster, a.model, nullptr, stop).ok() ? model::placement_of(a.model) : model::Placement();
}

}  // namespace

Status replay_servers(const std::vector<EventLog>& logs, Summary& summary, const std::atomic<bool>* stop) {
  Analysis a(summary.run, find_placement(logs, summary, stop));
  incidents::Observations& observations = summary.observations.value();
  a.add_server_trackers(summary);
  return play(logs, a.cluster, a.model, nullptr, stop, [&] { a.replace_signals(observations); });
}

Status replay(const std::vector<EventLog>& logs, const TopicNames& given, Summary& summary, Shard* whole,
              bool with_servers, const std::atomic<bool>* stop) {
  Analysis a(summary.run, find_placement(logs, summary, stop));
  const auto details = whole != nullptr ? std::make_unique<Details>(a.model) : nullptr;
  timeline::Timeline timeline;
  timeline::PartitionTracker partitions(a.model, timeline);
  if (with_servers) a.add_server_trackers(summary);
  if (summary.observations) a.add_trackers(Scope::cluster);

  for (const auto& [id, name] : given) a.cluster.learn_topic(id.data(), name);
  return play(logs, a.cluster, a.model, details ? &details->delays : nullptr, stop, [&] {
    if (stop != nullptr && *stop) return;
    for (const auto& [id, name] : summary.topic_names) a.cluster.learn_topic(id.data(), name);
    throw_if_no_memory(a.cluster.take_error());
    a.model.part<model::Topics>().learn_names();
    set_topic_names(a.cluster, &a.model.part<model::Topics>(), summary);
    // "(cluster 2)" must mean the same for a topic as for a group.
    if (summary.cluster_ids.size() > 1) renumber_clusters(summary, cluster_ids_of(a.traffic.brokers()));
    if (details) finish_details(*details, summary, *whole);
    if (summary.timeline) {
      partitions.add_results(timeline, summary);
      timeline.limits = limits_of(a.model);
      replace_partitions(*summary.timeline, std::move(timeline), summary.run.memory_budget);
    }
    if (summary.observations) a.replace_signals(*summary.observations);
    if (a.traffic.sample_ns > 0) {
      summary.run.merged.caveats.push_back(format_text(
          "Offsets were saved as samples, up to {} s apart. A peak of lag between two of them is missed, and so "
          "may be a hot partition that lasted only a few of them. A --max-events above 64M keeps more.",
          a.traffic.sample_ns / Sampled::least_ns));
    }
  });
}

}  // namespace kparse::analysis::parts
