// SPDX-License-Identifier: MIT
#include "model/cluster/topics.h"
#include "model/cluster/brokers.h"

#include <algorithm>

namespace kparse::model {
namespace {

constexpr std::array<std::uint8_t, 16> zero_topic_id{};

}  // namespace

Registry& Topic::registry(Model& model) { return model.part<Topics>().topics_; }

Topics::Topics(Model& model)
    : cluster_(model.cluster()), traffic_(model.part<Connections>()), topics_(model, "topics", 100'000) {}

const Topic* Topics::look_up(const TopicRef& topic) {
  const Topic*& recent = recent_[cache_place(topic, recent_bits)];
  if (recent == nullptr || !is(*recent, topic)) recent = topic.id != nullptr ? by_id(topic) : by_name(topic.name);
  if (recent != nullptr) recent->seen_ns = traffic_.now.time_ns;
  return last_[topic.id != nullptr ? 1 : 0] = recent;
}

Topic* Topics::find_name(std::string_view name, std::uint32_t cluster) {
  const Index& names = names_[cluster];
  const auto found = names.find(kept_name(name));
  return found != names.end() ? found->second : nullptr;
}

void Topics::give_name(Topic& topic, std::string_view name) {
  Topic* const earlier = find_name(name, topic.cluster);
  if (topic.name.empty()) topic.name = kept_name(name);
  // A name that the user gave may be that of a topic in another cluster.
  if (earlier != nullptr && earlier->has_id && !topic.stated) return;
  topic.owns_name = true;
  Index& names = names_[topic.cluster];
  names.erase(topic.name);
  names.emplace(topic.name, &topic);
  if (earlier == nullptr) return;
  earlier->owns_name = false;
  if (earlier->has_id) return;
  earlier->joined = &topic;
  ++topic.holders;
  topic.merged_index = earlier->index;
  emit(TopicsJoined{topic, *earlier});
}

Topic* Topics::by_name(std::string_view name) {
  if (Topic* const known = find_name(name, traffic_.cluster())) return known;
  Topic* const added = topics_.add();
  if (added == nullptr) return nullptr;
  added->cluster = traffic_.cluster();
  give_name(*added, name);
  return added;
}

Topic* Topics::by_id(const TopicRef& topic) {
  const std::string_view name = topic.name.empty() ? cluster_.topic_name(topic.id) : topic.name;
  if (!name.empty() && same_id(topic.id, zero_topic_id.data())) return by_name(name);
  const auto find_in = [&topic](const Index& index) {
    const auto known = index.find(wire_form(topic));
    return known != index.end() ? known->second : nullptr;
  };
  Topic* found = find_in(ids_);
  const Server* const server = traffic_.connection != nullptr ? traffic_.connection->to : nullptr;
  // A clone of a cluster has the same ids, so each cluster gets its own index once there are several.
  const bool twin = found == nullptr ? traffic_.brokers().cluster_count() > 1
                                     : found->stated && server != nullptr && server->cluster_known &&
                                           server->cluster != found->cluster;
  Index& ids = twin ? twins_[traffic_.cluster()] : ids_;
  if (twin) found = find_in(ids);
  if (found == nullptr) {
    found = name.empty() ? nullptr : find_name(name, traffic_.cluster());
    if (found == nullptr || found->has_id) {
      found = topics_.add();
      if (found == nullptr) return nullptr;
      found->first_by_id = true;
    }
    found->has_id = true;
    found->id_ns = traffic_.now.time_ns;
    std::copy_n(topic.id, found->id.size(), found->id.begin());
    ids.emplace(wire_form(found->ref()), found);
  }
  if (!found->name.empty()) return found;
  found->cluster = traffic_.cluster();
  if (!name.empty()) give_name(*found, name);
  return found;
}

void Topics::learn_names() {
  topics_.each([this](const Topic& topic) {
    if (!topic.has_id || !topic.name.empty()) return;
    if (const std::string_view name = cluster_.topic_name(topic.id.data()); !name.empty())
      give_name(topics_.edit(topic), name);
  });
}

std::map<std::array<std::uint8_t, 16>, std::string> Topics::inferred_names() const {
  std::map<std::array<std::uint8_t, 16>, std::string> names;
  topics_.each([&](const Topic& topic) {
    if (topic.inferred && cluster_.topic_name(topic.id.data()).empty()) names.emplace(topic.id, topic.name);
  });
  return names;
}

void Topics::infer(const Topic& by_id, const Topic& by_name) {
  if (!by_id.has_id || !by_id.name.empty() || by_name.name.empty() || by_name.has_id || !by_name.owns_name ||
      !cluster_.topic_name(by_id.id.data()).empty())
    return;
  Topic& topic = topics_.edit(by_id);
  topic.inferred = true;
  topic.cluster = by_name.cluster;
  give_name(topic, by_name.name);
  emit(TopicInferred{topic});
}

void Topics::on_topic_id(const TopicIdSeen& seen) {
  const Topic* const found = of({seen.name, seen.id});
  if (found == nullptr || found->stated || !found->has_id || found->name.empty()) return;
  Topic& topic = topics_.edit(*found);
  topic.stated = true;
  if (topic.owns_name && topic.cluster == traffic_.cluster()) return;
  if (topic.owns_name) names_[topic.cluster].erase(topic.name);
  topic.cluster = traffic_.cluster();
  give_name(topic, topic.name);
}

void Topics::on_error(const ErrorSeen& error) {
  if (!Channel<Failed>::has_listeners()) return;
  const Topic* const topic = wire_form(error.topic).empty() ? nullptr : of(error.topic);
  emit(Failed{traffic_.origin(), traffic_.exchange, error.code, topic, error.partition, error.group});
}

void Topics::expire(std::int64_t before_ns) {
  recent_ = {};
  last_ = {};
  topics_.expire(before_ns, [this](const Topic& topic) {
    const auto erase_from = [&topic](Index& ids) {
      if (const auto own = ids.find(wire_form(topic.ref())); own != ids.end() && own->second == &topic) ids.erase(own);
    };
    erase_from(ids_);
    for (auto& entry : twins_) erase_from(entry.second);
    if (topic.owns_name) names_[topic.cluster].erase(topic.name);
    if (topic.joined != nullptr) --topic.joined->holders;
  });
}

}  // namespace kparse::model
