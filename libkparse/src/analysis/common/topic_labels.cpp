// SPDX-License-Identifier: MIT
#include "analysis/common/topic_labels.h"

namespace kparse::analysis {

TopicLabels labels_of(const model::Topics& topics) {
  TopicLabels labels;
  std::size_t count = 0;
  topics.all().each([&count](const model::Topic& topic) { count = topic.index + std::size_t{1}; });
  labels.entries.reserve(count);
  topics.all().each([&labels](const model::Topic& topic) {
    const model::Topic& same = topic.joined != nullptr ? *topic.joined : topic;
    labels.entries.resize(topic.index);
    labels.entries.push_back({{same.name, same.has_id ? uuid_text(same.id.data()) : ""}, same.index});
    if (topic.has_id && topic.owns_name) labels.newest_ids.emplace(topic.name, topic.index);
  });
  return labels;
}

}  // namespace kparse::analysis
