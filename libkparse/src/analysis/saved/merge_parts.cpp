// SPDX-License-Identifier: MIT
#include <algorithm>
#include <iterator>
#include <utility>

#include "analysis/common/merge_limits.h"
#include "analysis/common/topic_names.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/guard.h"
#include "analysis/render/text.h"
#include "analysis/run/selected_rows.h"
#include "analysis/saved/part_sets.h"
#include "analysis/saved/replay.h"
#include "analysis/saved/stored.h"
#include "base/support/format.h"

namespace kparse::analysis {
namespace {

/// Exchanges what is the same in all shards of the same files: everything up to TCP.
void swap_packet_facts(RunStats& a, RunStats& b) noexcept {
  const auto tie = [](RunStats& s) {
    return std::tie(s.inputs, s.tcp, s.clocks, s.packets, s.not_tcp, s.undecodable, s.unread, s.incomplete_datagrams,
                    s.drops, s.shared);
  };
  auto mine = tie(a), theirs = tie(b);
  mine.swap(theirs);
}

/// Without inputs and TCP's count of connections, Summary::merge() keeps the numbers of files and connections.
Status merge_shards(const parts::PartSet& set, Summary& to) {
  RunStats facts;
  for (Part* part : set) {
    facts = {};
    swap_packet_facts(facts, part->summary.run);
    if (Status status = to.merge(std::move(part->summary)); !status.ok()) return status;
  }
  swap_packet_facts(facts, to.run);
  return {};
}

/// A server that is silent in one shard may be responding in another.
bool needs_servers(const parts::PartSet& set, const Summary& summary) {
  return set.size() > 1 && summary.observations && std::ranges::all_of(set, &Part::events_complete);
}

/// After the replay of servers, the shards are no longer a selection if none is missing.
void mark_completed(const parts::PartSet& set, Summary& summary, const std::atomic<bool>* stop) {
  const auto given = [&](const char* option) { return set.front()->settings.contains(option); };
  if (set.size() == set.front()->split.shards && (stop == nullptr || !*stop))
    summary.observations.value().filtered = given("--api") || given("--topic") || given("--group") || given("--client");
}

/// `logs` has an entry for each shard.
Findings fold_findings(Summary& summary, const std::vector<parts::EventLog>& logs) {
  Findings all;
  for (std::size_t i = 0; i < logs.size(); ++i) {
    Findings& found = summary.shards[i].findings.value();
    for (Finding& finding : found.findings) {
      for (Stamp& place : finding.places) place.file += logs[i].first_file;
      if (finding.in_conversation) finding.conversation += logs[i].first_connection;
      all.findings.push_back(std::move(finding));
    }
    all.left_out += found.left_out;
    add_up(all.acknowledged, found.acknowledged);
    merge_limits(all.limits, found.limits);
  }
  if (logs.size() > 1) all.acknowledged.per_part = true;
  all.findings = merge_named(std::move(all.findings), summary.topic_names);
  return all;
}

void renumber_stuck_fetches(Shard& shard, std::uint32_t first_file) {
  if (!shard.details) return;
  for (details::Stuck& stuck : shard.details->stuck)
    for (Stamp* stamp : {&stuck.fetch.first, &stuck.fetch.last}) stamp->file += first_file;
}

/// Why the logs lack something. Both are empty if they have all that their options ask for.
struct Lacking {
  std::string events;   ///< A part has only its changes, or nothing.
  std::string changes;  ///< A part has nothing.
};

/// Joins the shards into one, unless they have details and there are no events for these.
/// Lag is the same as in a single run, unless offsets were sampled or their events are missing. With captures from
/// client hosts, an incident may be added or missed. A rule that compares hosts, such as KP-KEY-SPLIT, has seen only
/// one run at a time.
Status join_shards(Summary& summary, const std::vector<parts::EventLog>& logs, const TopicNames& given, Lacking lacking,
                   bool with_servers, const std::atomic<bool>* stop) {
  const Shard& first = summary.shards.front();
  const bool has_details = first.details.has_value(), has_findings = first.findings.has_value();
  std::vector<std::string>& caveats = summary.run.merged.caveats;
  Shard whole;
  for (const capture::FileInfo& file : summary.run.inputs) whole.captures.push_back(file.name);
  if (lacking.changes.empty() && (summary.timeline || summary.observations || has_details)) {
    const bool with_details = has_details && lacking.events.empty();
    const auto renumber = [&](std::uint32_t factor) {
      for (std::size_t i = 0; with_details && i < logs.size(); ++i)
        renumber_stuck_fetches(summary.shards[i], factor * logs[i].first_file);
    };
    renumber(1);
    Status status = parts::replay(logs, given, summary, with_details ? &whole : nullptr, with_servers, stop);
    if (!status.ok()) return status;
    if (stop != nullptr && *stop && !whole.details) {
      lacking.changes = "The merge was stopped";
      renumber(UINT32_MAX);
    }
  }
  const bool lists_each = has_details && !whole.details;
  const char* const each = lists_each ? " Findings and details are listed for each summary." : "";
  if (!lacking.changes.empty()) {
    caveats.insert(caveats.begin(),
                   format_text("{}, so events were not compared across summaries. Lag may be too low, rebalances and "
                               "leader changes may count more than once, and hot partitions and open transactions may "
                               "be missed or misjudged.{}",
                               lacking.changes, each));
  } else if (!lacking.events.empty()) {
    caveats.insert(caveats.begin(),
                   format_text("{}, so only its offsets, groups, leaders and transactions were compared with those of "
                               "other summaries.{}",
                               lacking.events, each));
  }
  const bool several = logs.size() > 1;
  if (several && summary.observations)
    caveats.emplace_back(
        "Some incidents are joined from the episodes of each summary, so their times and figures may differ a little.");
  if (lists_each) return {};
  if (has_findings) whole.findings = fold_findings(summary, logs);
  if (has_findings && several) {
    caveats.emplace_back(
        "Each summary made its own findings. Rules that follow a client, group or topic across hosts, such as those "
        "about lost and duplicated records, may have missed or added cases. Their messages have the figures of one "
        "summary.");
  }
  summary.shards.clear();
  summary.shards.push_back(std::move(whole));
  return {};
}

/// Returns the names that are new.
TopicNames add_topic_names(const std::vector<NamedTopicId>& topic_ids, Summary& summary) {
  for (const auto& [id, name] : topic_ids)
    if (!name.empty() && summary.inferred_names.erase(id) > 0) summary.topic_names.erase(id);
  TopicNames added;
  for (const auto& [id, name] : topic_ids)
    if (id != TopicNames::key_type{} && !name.empty() && summary.topic_names.emplace(id, name).second)
      added.emplace(id, name);
  if (added.empty()) return added;
  summary.run.merged.caveats.emplace_back(
      "Some topic ids were named only at the merge. Findings and incidents that depend on a topic's name may be "
      "missing; give --topic-ids to each run to avoid that.");
  return added;
}

/// Keeps `summary.unselected`, which decides whose lag is shown.
Status merge_all(std::vector<Part> parts, const std::vector<NamedTopicId>& topic_ids, Summary& summary,
                 const std::atomic<bool>* stop) {
  if (parts.empty()) return {Failure::bad_argument, "there are no saved summaries to merge"};
  std::vector<parts::PartSet> sets;
  if (Status status = parts::sort_into_sets(parts, sets); !status.ok()) return status;
  MergeFacts facts = parts::judge_sets(sets);
  Summary all;
  std::vector<parts::EventLog> logs;
  Lacking lacking;
  for (const parts::PartSet& set : sets) {
    std::vector<parts::EventLog> own;
    for (Part* part : set) {
      if (!part->events_complete) {
        std::string& why = part->events.empty() ? lacking.changes : lacking.events;
        if (why.empty()) why = printable(part->name) + " had more events than --max-events allows";
      }
      own.push_back({part->name, std::move(part->events)});
    }
    Summary of_set;
    if (Status status = merge_shards(set, of_set); !status.ok()) return status;
    // The servers of a single set are replayed together with its cluster.
    if (sets.size() > 1 && needs_servers(set, of_set)) {
      if (Status status = parts::replay_servers(own, of_set, stop); !status.ok()) return status;
      mark_completed(set, of_set, stop);
    }
    for (parts::EventLog& log : own) {
      log.first_file = static_cast<std::uint32_t>(all.run.inputs.size());
      log.first_connection = all.run.tcp.conversations;
      logs.push_back(std::move(log));
    }
    if (Status status = all.merge(std::move(of_set)); !status.ok()) return status;
  }
  // A missing host has been reported already.
  if (std::ranges::count(facts.missing, "missingHosts", &NotSeen::what) == 0)
    parts::judge_shared_traffic(all.run.shared, facts);
  all.run.merged = std::move(facts);
  all.unselected = std::move(summary.unselected);
  const TopicNames given = add_topic_names(topic_ids, all);
  const bool with_servers = sets.size() == 1 && needs_servers(sets.front(), all);
  if (parts.size() > 1 || !given.empty())
    if (Status status = join_shards(all, logs, given, std::move(lacking), with_servers, stop); !status.ok())
      return status;
  if (with_servers) mark_completed(sets.front(), all, stop);
  explain(all.run);
  summary = std::move(all);
  return {};
}

/// Moves each Summary::unselected into a part of its own. There are none unless every part has one.
std::vector<Part> take_unselected(std::vector<Part>& parts) {
  std::vector<Part> taken;
  for (Part& part : parts) {
    std::vector<Summary> unselected = std::exchange(part.summary.unselected, {});
    if (unselected.empty()) continue;
    Summary& all = unselected.front();
    // The caller may have removed results that it does not want, or changed the budget.
    all.run.memory_budget = part.summary.run.memory_budget;
    if (!part.summary.observations) all.observations.reset();
    if (part.summary.shards.empty() || !part.summary.shards.front().findings)
      for (Shard& shard : all.shards) shard.findings.reset();
    // Only parts of 0.7.0 and earlier have these, and a second log of events.
    all.timeline.reset();
    all.network.reset();
    if (part.unselected_events.empty() && part.unselected_events_complete) {
      part.unselected_events = part.events;
      part.unselected_events_complete = part.events_complete;
    }
    taken.push_back({.name = part.name,
                     .summary = std::move(all),
                     .split = part.split,
                     .selection = {},
                     .settings = part.settings,
                     .events = std::move(part.unselected_events),
                     .events_complete = part.unselected_events_complete});
    for (const char* option : {"--api", "--client", "--group", "--topic"}) taken.back().settings.erase(option);
  }
  if (taken.size() < parts.size()) taken.clear();
  return taken;
}

}  // namespace

Status merge_parts(std::vector<Part> parts, Summary& summary, const std::atomic<bool>* stop) noexcept {
  return merge_parts_named(std::move(parts), {}, summary, stop);
}

Status merge_parts_named(std::vector<Part> parts, const std::vector<NamedTopicId>& topic_ids, Summary& summary,
                         const std::atomic<bool>* stop) noexcept {
  return guarded([&]() -> Status {
    std::vector<Part> unselected = take_unselected(parts);
    Summary merged;
    if (!unselected.empty()) {
      Summary& all = merged.unselected.emplace_back();
      if (Status status = merge_all(std::move(unselected), topic_ids, all, stop); !status.ok()) return status;
    }
    if (Status status = merge_all(std::move(parts), topic_ids, merged, stop); !status.ok()) return status;
    std::vector<std::string>& caveats = merged.run.merged.caveats;
    for (const Summary& all : merged.unselected)
      for (const std::string& caveat : all.run.merged.caveats)
        if (std::ranges::count(caveats, caveat) == 0) caveats.push_back(caveat);
    select_rows(merged);
    summary = std::move(merged);
    return {};
  });
}

}  // namespace kparse::analysis
