// SPDX-License-Identifier: MIT
// What rules count over a whole capture: by topic, by client, or by both.
#pragma once

#include <map>
#include <optional>

#include "checks/lint/engine/rule.h"
#include "model/cluster/topics.h"

namespace kparse::lint {

class Usages;

/// What a tally is about, and where to place a finding about it.
struct Usage : model::Entity {
  static model::Registry& registry(model::Model& model);

  model::Ref<model::Client> client;  ///< Null for all clients of the topic.
  model::Ref<model::Topic> topic;    ///< Null for all that the client does.
  Witness first;
};

/// Follows model::TopicsJoined. `kept` is the one that was seen first.
struct UsagesJoined {
  using Source = Usages;
  const Usage& kept;
  const Usage& merged;
  bool recreated;  ///< See Usages::finish().
};

/// In live traffic, the usages for which Usages::is_complete() holds are about to be removed.
struct UsagesExpire {
  using Source = Usages;
};

class Usages final : public model::Part, public model::Channels<UsagesJoined, UsagesExpire> {
 public:
  explicit Usages(model::Model& model);

  // "The client" is that of the current connection. All return null beyond a limit.
  const Usage* of_client();
  const Usage* of_topic(const TopicRef& topic);
  const Usage* of_pair(const TopicRef& topic) { return pair_with(of_topic(topic)); }
  /// For the current records field, which is looked up once for all rules.
  const Usage* of_topic(const RecordsSeen& field) { return topic_ ? *topic_ : topic_.emplace(of_topic(field.topic)); }
  const Usage* of_pair(const RecordsSeen& field) { return pair_ ? *pair_ : pair_.emplace(pair_with(of_topic(field))); }

  /// Before the rules report. A finding is about a topic's name, so this also joins a recreated topic with its past.
  void finish();

  /// During UsagesExpire, whether it is idle. Otherwise true.
  [[nodiscard]] bool is_complete(const Usage& usage) const noexcept { return usage.seen_ns < idle_before_ns_; }

  void on_records(const RecordsSeen& /*field*/) override { topic_ = pair_ = std::nullopt; }
  void expire(std::int64_t before_ns) override;

 private:
  friend Usage;
  struct OfTopic {
    Usage* all = nullptr;
    std::map<std::uint64_t, Usage*> by_client;
  };

  const Usage* pair_with(const Usage* topic);
  Usage* touch(Usage*& usage, const model::Client* client, const model::Topic* topic);
  void join(const model::TopicsJoined& topics);
  void move_to(Usage*& kept, Usage* merged, const model::Topic& topic);
  void unlink(const Usage& usage);

  const model::Connections& traffic_;
  model::Topics& topics_;
  model::Pool<Usage> usages_;
  model::Slot<model::Topic, OfTopic> by_topic_;
  model::Slot<model::Client, Usage*> by_client_;
  std::optional<const Usage*> topic_, pair_;
  std::int64_t idle_before_ns_ = INT64_MAX;
  bool joins_recreated_ = false;
};

/// A rule's tally for each usage. A rule has at most one of these, and reports from each() in on_finish(). In live
/// traffic, on_finish() is also called before idle tallies are freed.
///
/// When a topic's id and name are joined, `T::merge(other)` adds up their tallies. A T without it holds recent state,
/// and the newer one stays.
template <class T>
class Tallies {
 public:
  explicit Tallies(Rule& rule) : rule_(rule), usages_(rule.model().part<Usages>()), values_(rule.model()) {
    rule.model().listen<&Tallies::join, &Tallies::expire>(this);
  }
  Tallies(const Tallies&) = delete;
  Tallies& operator=(const Tallies&) = delete;

  // As in Usages.
  T* of_client() { return get(usages_.of_client()); }
  T* of_topic(const RecordsSeen& field) { return get(usages_.of_topic(field)); }
  T* of_topic(const TopicRef& topic) { return get(usages_.of_topic(topic)); }
  T* of_pair(const RecordsSeen& field) { return get(usages_.of_pair(field)); }
  T* of_pair(const TopicRef& topic) { return get(usages_.of_pair(topic)); }

  /// Calls f(usage, tally) for those that are complete.
  template <class F>
  void each(const F& f) {
    values_.each([&](const Usage& usage, T& value) {
      if (usages_.is_complete(usage)) f(usage, value);
    });
  }

 private:
  T* get(const Usage* usage) { return usage != nullptr ? &values_[*usage] : nullptr; }

  void join(const UsagesJoined& usages) {
    T* const merged = values_.find(usages.merged);
    if (merged == nullptr) return;
    T* const kept = values_.find(usages.kept);
    if (kept == nullptr) {
      values_[usages.kept] = std::move(*merged);
    } else if constexpr (requires { kept->merge(*merged); }) {
      kept->merge(*merged);
    } else if (usages.merged.seen_ns > usages.kept.seen_ns) {
      *kept = std::move(*merged);
    }
    values_.erase(usages.merged);
  }
  void expire(const UsagesExpire& /*idle*/) { rule_.on_finish({}); }

  Rule& rule_;
  Usages& usages_;
  model::Slot<Usage, T> values_;
};

}  // namespace kparse::lint
