// SPDX-License-Identifier: MIT
#include "analysis/run/row_choice.h"

#include <algorithm>
#include <utility>

#include "analysis/pipeline/reading.h"
#include "model/cluster/brokers.h"

namespace kparse::analysis {

std::string no_records_match(const PipelineOptions& options) {
  std::string text = "No records match" + filters_as_typed(options);
  if (!options.filter.groups.empty())
    text +=
        ". Here --group can select only the records of a share group, because a Fetch request does not name its group. "
        "Use kparse trace --group, or --client with the client ids that kparse groups shows";
  return text;
}

void RowChoice::RecordGate::on_records(const RecordsSeen& seen) {
  if (!choice_.selects(seen.topic)) return;
  choice_.any_records_ = choice_.any_records_ || !seen.records.empty();
  next().on_records(seen);
}

void RowChoice::RecordGate::on_partition(const PartitionSeen& seen) {
  if (choice_.selects(seen.topic)) next().on_partition(seen);
}

void RowChoice::RecordGate::on_gap(const ConversationInfo& c, const Gap& gap) {
  if (choice_.chosen_) next().on_gap(c, gap);
}

RowChoice::RowChoice(const PipelineOptions& options, model::Model& model, std::size_t most_names)
    : options_(options),
      cluster_(model.cluster()),
      traffic_(model.part<model::Connections>()),
      criteria_(options, cluster_),
      topics_(options.filter.topics),
      room_(most_names) {}

Observer& RowChoice::only_records_for(Observer& counter) { return gate_.emplace(*this, counter); }

Observer& RowChoice::in_front_of(Observer& analyzers) {
  PipelineOptions of_messages = options_;
  of_messages.filter.topics.clear();
  if (!gate_) of_messages.filter.groups.clear();
  return has_filters(of_messages) ? chooser_.emplace(of_messages, cluster_, analyzers, chosen_) : analyzers;
}

bool RowChoice::has_room() {
  full_ = room_ == 0;
  if (!full_) --room_;
  return !full_;
}

void RowChoice::note(Names& names, std::string_view name) {
  if (chooser_ && chosen_ && !name.empty() && !names.contains({traffic_.cluster(), std::string(name)}) && has_room())
    names.emplace(traffic_.cluster(), name);
}

void RowChoice::note_producer(std::int64_t id) {
  if (chooser_ && chosen_ && id >= 0 && !producer_ids_.contains({traffic_.cluster(), id}) && has_room())
    producer_ids_.emplace(traffic_.cluster(), id);
}

void RowChoice::on_txn_call(const TxnCall& call) {
  note(transactional_ids_, call.transactional_id);
  note_producer(call.producer_id);
}

void RowChoice::on_txn_answer(const TxnCall& call, const TxnAnswer& answer) {
  on_txn_call(call);
  note_producer(answer.producer_id);
}

bool RowChoice::has_topic(const PartitionKey& key, const TopicLabels& labels) const {
  const TopicLabel& label = labels.label(labels.same(key.topic));
  return topics_.matches_label(label.name, label.id.empty() ? labels.id_of(label.name) : label.id);
}

bool RowChoice::has(const groups::Group& group, const TopicLabels& labels) const {
  if (chooser_ && !full_ && !groups_.contains({traffic_.brokers().cluster_with(group.cluster_id), group.name}))
    return false;
  const auto wanted = [&](const PartitionKey& key) { return has_topic(key, labels); };
  const auto wanted_entry = [&](const auto& entry) { return wanted(entry.first); };
  const auto wanted_name = [&](const std::string& name) { return topics_.matches_label(name, labels.id_of(name)); };
  const auto consumes = [&](const groups::Member& member) {
    return std::ranges::any_of(member.topics, wanted_name) || std::ranges::any_of(member.assigned, wanted);
  };
  const auto assigns = [&](const groups::Event& event) {
    return std::ranges::any_of(event.assignment.partitions, wanted);
  };
  return topics_.empty() || std::ranges::any_of(group.progress, wanted_entry) ||
         std::ranges::any_of(group.deliveries, wanted_entry) || std::ranges::any_of(group.members, consumes) ||
         std::ranges::any_of(group.events, assigns);
}

bool RowChoice::has(const txns::Producer& producer, const TopicLabels& labels) const {
  const std::uint32_t cluster = traffic_.brokers().cluster_with(producer.cluster_id);
  if (chooser_ && !full_ && !producer_ids_.contains({cluster, producer.id}) &&
      !transactional_ids_.contains({cluster, producer.transactional_id}))
    return false;
  bool topic = topics_.empty(), group = options_.filter.groups.empty();
  for (const PartitionKey& key : producer.partitions) topic = topic || has_topic(key, labels);
  for (const txns::Marker& marker : producer.markers) topic = topic || has_topic(marker.partition, labels);
  for (const txns::Txn& transaction : producer.transactions) {
    for (const auto& entry : transaction.partitions) topic = topic || has_topic(entry.first, labels);
    for (const std::string& name : transaction.groups) group = group || criteria_.group(name);
    for (const txns::TxnOffset& offset : transaction.offsets) {
      topic = topic || has_topic(offset.partition, labels);
      group = group || criteria_.group(offset.group);
    }
  }
  return topic && group;
}

void keep_producers(txns::TxnsSeen& seen, const std::function<bool(const txns::Producer&)>& has_producer,
                    const std::function<bool(const txns::Held&)>& has_held) {
  std::vector<txns::Producer> kept;
  std::vector<std::ptrdiff_t> new_index;
  for (txns::Producer& producer : seen.producers) {
    new_index.push_back(has_producer(producer) ? std::ssize(kept) : -1);
    if (new_index.back() >= 0) kept.push_back(std::move(producer));
  }
  const auto index_of = [&new_index](txns::Holder holder) {
    return holder.producer < 0 ? -1 : new_index[static_cast<std::size_t>(holder.producer)];
  };
  // A partition that an unknown producer holds back stays, because that may be a chosen one.
  std::erase_if(seen.held, [&](const txns::Held& held) {
    const txns::Holder holder = holder_of(held, seen);
    return !has_held(held) || (holder.producer >= 0 && index_of(holder) < 0);
  });
  for (auto& entry : seen.first_offsets) entry.second.producer = index_of(entry.second);
  std::erase_if(seen.first_offsets, [](const auto& entry) { return entry.second.producer < 0; });
  seen.producers = std::move(kept);
}

void RowChoice::apply(txns::TxnsSeen& seen) const {
  const auto has_held = [&](const txns::Held& held) {
    return has_topic(held.partition, seen.topics) && held.until.time_ns >= options_.from_ns.value_or(INT64_MIN) &&
           held.since.time_ns <= options_.to_ns.value_or(INT64_MAX);
  };
  keep_producers(seen, [&](const txns::Producer& producer) { return has(producer, seen.topics); }, has_held);
}

void RowChoice::apply(Summary& summary) const {
  Shard& shard = summary.shards.back();
  if (shard.transactions) apply(*shard.transactions);
  if (!shard.groups) return;
  groups::GroupsSeen& seen = *shard.groups;
  std::erase_if(seen.groups, [&](const groups::Group& group) { return !has(group, seen.topics); });
}

void RowChoice::warn_if_empty(const Summary& summary) const {
  const Shard& shard = summary.shards.back();
  DiagnosticHandler& diagnostics = diagnostics_of(options_);
  if (full_) diagnostics.warning("", "too many groups or producers are selected, so others are listed too");
  if (!summary.run.unmatched.empty() || summary.run.connections.kafka == 0) return;
  if (shard.groups && shard.groups->groups.empty())
    diagnostics.warning("", "No groups match" + filters_as_typed(options_));
  if (shard.transactions && shard.transactions->producers.empty())
    diagnostics.warning("", "No idempotent or transactional producers match" + filters_as_typed(options_));
  if (shard.trace && shard.trace->written.empty() && shard.trace->read.empty())
    diagnostics.warning("", "No records with a known offset match" + filters_as_typed(options_));
  if (gate_ && !any_records_) diagnostics.warning("", no_records_match(options_));
}

}  // namespace kparse::analysis
