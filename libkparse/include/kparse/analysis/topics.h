// SPDX-License-Identifier: MIT
// How results refer to topics. Messages name a topic by name or by id, and the pairing may be seen late or never.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "kparse/fetch_session.h"

namespace kparse::analysis {

/// The names of topic ids.
using TopicNames = std::map<std::array<std::uint8_t, 16>, std::string>;

/// A topic as messages name it, in one cluster.
struct ClusterTopic : TopicKept {
  /// An index into Summary::cluster_ids. It is 0 if the cluster is not known.
  std::uint32_t cluster = 0;

  auto operator<=>(const ClusterTopic&) const = default;
};

struct TopicLabel {
  std::string name;             ///< Empty if nothing gave the id a name.
  std::string id;               ///< As Kafka prints it. Empty if no id was seen.
  std::string cluster_id = {};  ///< Empty except in a report of several clusters.
  /// For people, as in "orders (cluster 2)", if an earlier cluster has a topic of this name. Otherwise empty.
  std::string with_cluster = {};

  [[nodiscard]] const std::string& name_or_id() const noexcept { return name.empty() ? id : name; }
  /// The first of `with_cluster`, the name and the id that it has.
  [[nodiscard]] const std::string& shown() const noexcept { return with_cluster.empty() ? name_or_id() : with_cluster; }
};

/// An index into TopicLabels.
using TopicNumber = std::uint32_t;
/// A topic that did not fit into the table.
inline constexpr TopicNumber no_topic = 0xffffffff;

struct PartitionKey {
  TopicNumber topic = no_topic;
  std::int32_t partition = -1;

  auto operator<=>(const PartitionKey&) const = default;
  template <class Hasher>
  friend Hasher AbslHashValue(Hasher hasher, const PartitionKey& key) {
    return Hasher::combine(std::move(hasher), key.topic, key.partition);
  }
};

/// The topics that one result numbers. A topic that was seen both by name and by id has two numbers.
struct TopicLabels {
  struct Entry {
    TopicLabel label;
    TopicNumber same = no_topic;  ///< See same().
  };
  std::vector<Entry> entries;                     ///< By TopicNumber.
  std::map<std::string, TopicNumber> newest_ids;  ///< By name. A topic that was recreated has had several ids.

  /// The label of an unknown number has the name "?".
  [[nodiscard]] const TopicLabel& label(TopicNumber topic) const;
  /// The one number that stands for all numbers of this topic.
  [[nodiscard]] TopicNumber same(TopicNumber topic) const;
  [[nodiscard]] PartitionKey same(PartitionKey key) const { return {same(key.topic), key.partition}; }
  /// The newest id of the topic with this name, or "".
  [[nodiscard]] std::string id_of(const std::string& name) const;
  /// Orders by TopicLabel::shown(), then by partition.
  [[nodiscard]] bool before(const PartitionKey& a, const PartitionKey& b) const;
};

}  // namespace kparse::analysis
