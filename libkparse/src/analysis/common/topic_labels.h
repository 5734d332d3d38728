// SPDX-License-Identifier: MIT
// How results refer to the model's topics and partitions. The model must not expire them meanwhile.
#pragma once

#include "analysis/common/model.h"
#include "model/cluster/partitions.h"

namespace kparse::analysis {

[[nodiscard]] inline TopicNumber number_of(const model::Topic* topic) noexcept {
  return topic != nullptr ? topic->index : no_topic;
}
/// The number of a name or an id. It stays the same when topics are joined, so keys from before and after compare
/// equal.
[[nodiscard]] inline TopicNumber number_of(model::Topics& topics, const TopicRef& ref) {
  const model::Topic* const topic = topics.of(ref);
  return topic != nullptr && ref.id == nullptr ? topic->merged_index.value_or(topic->index) : number_of(topic);
}
[[nodiscard]] inline PartitionKey key_of(const model::Partition& partition) noexcept {
  return {partition.topic->index, partition.number};
}

/// TopicLabels::same() leads from a topic that was joined to the one that was kept. The labels of a large cluster take
/// megabytes, so a result that refers to no topic should do without them.
[[nodiscard]] TopicLabels labels_of(const model::Topics& topics);

}  // namespace kparse::analysis
