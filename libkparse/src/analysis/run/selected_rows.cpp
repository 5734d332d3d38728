// SPDX-License-Identifier: MIT
#include "analysis/run/selected_rows.h"

#include "analysis/common/concern.h"
#include "analysis/pipeline/matching.h"
#include "analysis/run/row_choice.h"

namespace kparse::analysis {
namespace {

/// The findings keep Finding::order.
void select_findings(const Concern& concern, const Findings& all, Findings& selected) {
  selected.findings.clear();
  selected.undecided.clear();
  selected.left_out = all.left_out;
  selected.limits = all.limits;
  selected.acknowledged = all.acknowledged;
  for (const Finding& finding : all.findings) {
    const Concerns concerns = concern.of(parties_of(finding));
    if (concerns == Concerns::yes) selected.findings.push_back(finding);
    if (concerns == Concerns::possibly && finding.severity() > Severity::info) selected.undecided.push_back(finding);
  }
  selected.unselected = all.findings.size() - selected.findings.size();
}

const std::string& topic_of(const PartitionKey& partition, const TopicLabels& labels) {
  return labels.label(labels.same(partition.topic)).shown();
}

void select_groups(const Concern& concern, groups::GroupsSeen& seen) {
  std::erase_if(seen.groups, [&](const groups::Group& group) {
    Parties parties = parties_of_group(group.name);
    parties.only_these_topics = true;
    for (const Person& person : group.people) parties.client_ids.push_back(person.client_id);
    for (const auto& entry : group.progress) parties.topics.insert(topic_of(entry.first, seen.topics));
    return !concern.has(parties);
  });
}

void select_transactions(const Concern& concern, txns::TxnsSeen& seen) {
  const auto has_producer = [&](const txns::Producer& producer) {
    // One that sent no request here is known from what the readers of its topics got.
    Parties parties{.only_these_topics = true, .shared = producer.people.empty()};
    for (const auto& entry : producer.people) parties.client_ids.push_back(entry.second.client_id);
    for (const PartitionKey& key : producer.partitions) parties.topics.insert(topic_of(key, seen.topics));
    for (const txns::Marker& marker : producer.markers) parties.topics.insert(topic_of(marker.partition, seen.topics));
    for (const txns::Txn& transaction : producer.transactions) {
      parties.groups.insert(transaction.groups.begin(), transaction.groups.end());
      for (const txns::TxnOffset& offset : transaction.offsets) {
        parties.groups.insert(offset.group);
        parties.topics.insert(topic_of(offset.partition, seen.topics));
      }
    }
    return concern.has(parties);
  };
  keep_producers(seen, has_producer, [&](const txns::Held& held) {
    return concern.has(parties_of_topic(topic_of(held.partition, seen.topics)));
  });
}

void select_delays(const Concern& concern, trace::TraceSeen& seen) {
  std::erase_if(seen.delays, [&](const trace::Delay& delay) {
    const trace::Actor& reader = seen.actors[delay.actor];
    Parties parties{.client_ids = {reader.who.client_id},
                    .hosts_of_ids = {reader.who.address},
                    .topics = {seen.names.label(delay.topic).shown()},
                    .only_these_topics = true};
    if (!reader.group.empty()) parties.groups = {reader.group};
    return !concern.has(parties);
  });
}

void select_details(const Concern& concern, const FilterOptions& filter, details::DetailsSeen& seen) {
  std::erase_if(seen.leaders,
                [&](const auto& row) { return !concern.has(parties_of_topic(topic_of(row.first, seen.topics))); });
  std::erase_if(seen.throttled, [&](const auto& row) {
    const auto& [key, client_id] = row.first;
    return !matches_api(filter.apis, find_api(key), key) || !concern.has({.client_ids = {client_id}});
  });
  std::erase_if(seen.sessions, [&](const auto& row) { return !concern.has({.client_ids = {row.first}}); });
  std::erase_if(seen.stuck, [&](const details::Stuck& stuck) {
    return !concern.has({.client_ids = {stuck.fetch.client_id},
                         .hosts_of_ids = {stuck.fetch.host},
                         .topics = {stuck.topic.shown()},
                         .only_these_topics = true});
  });
}

}  // namespace

void select_rows(Summary& summary) {
  if (summary.unselected.empty()) return;
  const Concern concern(summary);
  const std::vector<Shard>& all = summary.unselected.front().shards;
  for (std::size_t i = 0; i < summary.shards.size(); ++i) {
    Shard& shard = summary.shards[i];
    // A merge that could not join the details lists the findings that each part has selected.
    if (const Shard* const whole = all.size() == summary.shards.size() ? &all[i] : nullptr;
        whole != nullptr && whole->findings && shard.findings)
      select_findings(concern, *whole->findings, *shard.findings);
    if (shard.groups) select_groups(concern, *shard.groups);
    if (shard.transactions) select_transactions(concern, *shard.transactions);
    if (shard.delays) select_delays(concern, *shard.delays);
    if (shard.details) select_details(concern, summary.run.selected.filter, *shard.details);
  }
}

}  // namespace kparse::analysis
