// SPDX-License-Identifier: MIT
#include "checks/lint/engine/tallies.h"

#include <algorithm>
#include <utility>

namespace kparse::lint {

model::Registry& Usage::registry(model::Model& model) { return model.part<Usages>().usages_; }

Usages::Usages(model::Model& model)
    : traffic_(model.part<model::Connections>()),
      topics_(model.part<model::Topics>()),
      usages_(model, "client and topic pairs", 200'000),
      by_topic_(model),
      by_client_(model) {
  model.listen<&Usages::join>(this);
}

Usage* Usages::touch(Usage*& usage, const model::Client* client, const model::Topic* topic) {
  if (usage == nullptr) [[unlikely]] {
    usage = usages_.add();
    if (usage == nullptr) return nullptr;
    usage->client = client;
    usage->topic = topic;
    usage->first = witness_of(*traffic_.connection, traffic_.first);
  }
  usage->seen_ns = traffic_.now.time_ns;
  return usage;
}

const Usage* Usages::of_client() {
  const model::Client* const client = traffic_.connection->from;
  return client != nullptr ? touch(by_client_[*client], client, nullptr) : nullptr;
}

const Usage* Usages::of_topic(const TopicRef& topic) {
  const model::Topic* const known = topics_.of(topic);
  return known != nullptr ? touch(by_topic_[*known].all, nullptr, known) : nullptr;
}

const Usage* Usages::pair_with(const Usage* topic) {
  const model::Client* const client = traffic_.connection->from;
  if (topic == nullptr || client == nullptr) return nullptr;
  auto& by_client = by_topic_[*topic->topic].by_client;
  const Usage* const usage = touch(by_client[client->number], client, topic->topic);
  if (usage == nullptr) by_client.erase(client->number);
  return usage;
}

void Usages::join(const model::TopicsJoined& topics) {
  topic_ = pair_ = std::nullopt;
  const OfTopic merged = std::exchange(by_topic_[topics.merged], {});
  OfTopic& kept = by_topic_[topics.kept];
  for (const auto& [client, usage] : merged.by_client) move_to(kept.by_client[client], usage, topics.kept);
  if (merged.all != nullptr) move_to(kept.all, merged.all, topics.kept);
}

void Usages::move_to(Usage*& kept, Usage* merged, const model::Topic& topic) {
  merged->topic = &topic;
  if (kept == nullptr || merged->first.at.time_ns < kept->first.at.time_ns) std::swap(kept, merged);
  if (merged == nullptr) return;
  emit(UsagesJoined{*kept, *merged, joins_recreated_});
  kept->seen_ns = std::max(kept->seen_ns, merged->seen_ns);
  // A rule may still hold it, so it stays until it expires.
  merged->client = nullptr;
  merged->topic = nullptr;
}

void Usages::finish() {
  topics_.learn_names();
  joins_recreated_ = true;
  std::map<std::pair<std::uint32_t, std::string_view>, const model::Topic*> by_name;
  by_topic_.each([&](const model::Topic& topic, const OfTopic& usages) {
    if (topic.name.empty() || usages.all == nullptr) return;
    const auto [first, is_new] = by_name.try_emplace({topic.cluster, topic.name}, &topic);
    if (!is_new) join({*first->second, topic});
  });
}

void Usages::unlink(const Usage& usage) {
  if (usage.topic == nullptr) {
    if (usage.client != nullptr) by_client_.erase(*usage.client);
  } else if (usage.client == nullptr) {
    by_topic_[*usage.topic].all = nullptr;
  } else {
    by_topic_[*usage.topic].by_client.erase(usage.client->number);
  }
}

void Usages::expire(std::int64_t before_ns) {
  topic_ = pair_ = std::nullopt;
  usages_.each([&](const Usage& usage) {
    const model::Client* const client = usage.client;
    const bool is_active =
        usage.topic == nullptr && client != nullptr && (client->holders > 1 || client->seen_ns >= before_ns);
    if (is_active || usage.holders > 0) usage.seen_ns = std::max(usage.seen_ns, before_ns);
  });
  idle_before_ns_ = before_ns;
  emit(UsagesExpire{});
  idle_before_ns_ = INT64_MAX;
  usages_.expire(before_ns, [this](const Usage& usage) { unlink(usage); });
}

}  // namespace kparse::lint
