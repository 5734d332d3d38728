// SPDX-License-Identifier: MIT
// Numbers for clients and topics: rules that count over a whole capture keep their state in vectors by these.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "kparse/cluster.h"
#include "kparse/topic_ref.h"
#include "lint/connection.h"
#include "lint/room.h"
#include "lint/witness.h"

namespace kparse::lint {

/// Bounded: what there is no room for has no number. Never allocates for what it knows already; a place of lately
/// costs a few compares.
class ClientTopics {
 public:
  ClientTopics(Desk& d, model::Model& m) : spots_(m), room_for_topics_(d, "topics"), room_for_pairs_(d, "client and topic pairs") {}

  struct Topic {
    std::string name;  ///< "" when only its id is known
    std::uint8_t id[16] = {};
    Witness first;  ///< who named it first here
    [[nodiscard]] TopicRef ref() const noexcept { return {.name = name, .id = name.empty() ? id : nullptr}; }
  };
  struct Pair {
    std::uint32_t topic = Spot::none;
    Witness first;
  };

  Spot at(const Conn& c, const TopicRef& t, const Stamp& now) {
    if (!c.from) return look_up(c, t, now);
    auto& spots = spots_[*c.from];
    Recent& topic = recent_[t.name.empty() ? cache_place(t, recent_bits) : cache_place(t.name, recent_bits)];
    if (topic.number != Spot::none && (t.name.empty() ? same_topic(topic.ref, t) : same_name(topic.ref.name, t.name))) {
      const Spot s = spots[topic.number % spots.size()];
      if (s.topic == topic.number) return s;
    }
    const Spot s = look_up(c, t, now);
    if (s.topic == Spot::none) return s;
    topic = {topics_[s.topic].ref(), s.topic};
    return spots[s.topic % spots.size()] = s;
  }
  [[nodiscard]] const Topic& topic(std::uint32_t n) const noexcept { return topics_[n]; }
  [[nodiscard]] const Pair& pair(std::uint32_t n) const noexcept { return pairs_[n]; }
  /// Topics that were met both by name and by an id that had no name then.
  [[nodiscard]] std::uint64_t with_two_numbers(const Cluster& cluster) const {
    return static_cast<std::uint64_t>(std::ranges::count_if(topics_, [&](const Topic& t) {
      return t.name.empty() && by_topic_.contains(std::string(1, 'n').append(cluster.topic_name(t.id)));
    }));
  }

 private:
  [[gnu::noinline]] Spot look_up(const Conn& c, const TopicRef& t, const Stamp& now) {
    Spot s;
    key_.assign(1, t.name.empty() ? 'i' : 'n');
    key_ += t.name.empty() && t.id ? text({t.id, 16}) : t.name;
    if (t.id && !t.name.empty() && !by_topic_.contains(key_)) {  // it may be known by its id
      const auto old = by_topic_.find(std::string(1, 'i').append(text({t.id, 16})));
      if (old != by_topic_.end() && topics_[old->second].name.empty()) {
        topics_[old->second].name = t.name;
        by_topic_.emplace(key_, old->second);
      }
    }
    if (const auto there = by_topic_.find(key_); there != by_topic_.end()) {
      s.topic = there->second;
    } else if (room_for_topics_.beside(topics_.size(), key_ != refused_)) {
      s.topic = static_cast<std::uint32_t>(topics_.size());
      Topic& made = topics_.emplace_back();
      made.name = t.name;
      if (t.name.empty() && t.id) std::copy_n(t.id, 16, made.id);
      made.first = witness_of(c, now);
      by_topic_.emplace(key_, s.topic);
    } else {
      refused_ = key_;
      return s;
    }
    key_.assign(reinterpret_cast<const char*>(&s.topic), sizeof s.topic);
    key_ += c.client_host();
    key_ += '\0';
    key_ += c.client_id;
    if (const auto there = by_pair_.find(key_); there != by_pair_.end()) {
      s.pair = there->second;
    } else if (room_for_pairs_.beside(pairs_.size())) {
      s.pair = static_cast<std::uint32_t>(pairs_.size());
      pairs_.push_back({.topic = s.topic, .first = witness_of(c, now)});
      by_pair_.emplace(key_, s.pair);
    }
    return s;
  }

  model::Slot<model::Client, std::array<Spot, 8>> spots_;
  std::deque<Topic> topics_;
  std::deque<Pair> pairs_;
  std::unordered_map<std::string, std::uint32_t> by_topic_, by_pair_;
  Room room_for_topics_, room_for_pairs_;
  struct Recent {
    TopicRef ref;  ///< into topics_
    std::uint32_t number = Spot::none;
  };
  static constexpr unsigned recent_bits = 8;
  std::array<Recent, 1 << recent_bits> recent_;
  std::string key_;
  std::string refused_;  ///< the topic left out last: it counts once, however many rules ask
};

/// A rule's state for each topic, or each pair.
template <class T>
class BySpot {
 public:
  /// nullptr: the number is Spot::none. Valid until a higher number is asked for.
  T* get(std::uint32_t n) {
    if (n == Spot::none) return nullptr;
    if (n >= all_.size()) grow(n);
    return &all_[n].value;
  }
  /// f(number, T&) for all that there are, touched or not.
  template <class F>
  void each(F f) {
    for (std::uint32_t n = 0; n < all_.size(); ++n) f(n, all_[n].value);
  }

 private:
  struct Place {  // so that there is no vector<bool>
    T value{};
  };
  [[gnu::noinline]] void grow(std::uint32_t n) { all_.resize(std::size_t{n} + 1); }

  std::vector<Place> all_;
};

}  // namespace kparse::lint
