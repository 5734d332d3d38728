// SPDX-License-Identifier: MIT
#include "analysis/pipeline/unnamed_topics.h"

#include <algorithm>

#include "kparse/record_walk.h"

namespace kparse::analysis {
namespace {

/// The records of further topics are counted together, under the empty name.
constexpr std::size_t max_skipped_topics = 10'000;

struct RecordCount : RecordSink {
  std::uint64_t records = 0;
  // A compressed message of the old formats does not say how many it holds.
  void end_batch(const Batch& batch, const Error& /*error*/) noexcept {
    if (batch.readable && !batch.control) records += static_cast<std::uint64_t>(std::max(batch.count, 1));
  }
};

}  // namespace

UnpairedTopics::UnpairedTopics(const std::vector<std::string>& values, const TopicNames& names,
                               const std::set<std::string, std::less<>>& seen_as_names) {
  for (const auto& entry : names) paired_.insert(entry.second);
  for (std::string_view list : values) {
    while (!list.empty()) {
      const std::string_view value = take_item(list);
      if (value.empty() || paired_.contains(value)) continue;
      const auto id = seen_as_names.contains(value) ? std::nullopt : topic_id_of(value);
      any_id_ = any_id_ || !id;
      any_name_ = any_name_ || (id && !names.contains(*id));
    }
  }
}

UnnamedTopics::UnnamedTopics(const std::vector<std::string>& values, const bool& chosen, Observer& next)
    : ForwardingObserver(next),
      values_(values),
      matcher_(values),
      has_ids_(std::ranges::any_of(values, [](const std::string& value) { return topic_id_of(value).has_value(); })),
      chosen_(chosen) {}

void UnnamedTopics::note_named_id(std::string_view name, const std::uint8_t* id) {
  if (same_id(id, last_id_.data())) return;
  std::copy_n(id, last_id_.size(), last_id_.begin());
  if (named_ids_.insert(last_id_).second && matcher_.matches(name, id)) ++selected_ids_;
}

void UnnamedTopics::on_topic_id(const TopicIdSeen& seen) {
  if (!seen.name.empty()) note_named_id(seen.name, seen.id);
  next().on_topic_id(seen);
}

void UnnamedTopics::on_records(const RecordsSeen& seen) {
  if (!saw_selected_ && chosen_ && !seen.records.empty())
    saw_selected_ = matcher_.matches(seen.topic.name, seen.topic.id);
  const bool has_id = seen.topic.id != nullptr;
  if (has_id && !seen.topic.name.empty()) {
    note_named_id(seen.topic.name, seen.topic.id);
  } else if ((has_id || has_ids_) && chosen_ && !seen.records.empty()) {
    count(seen);
  }
  next().on_records(seen);
}

void UnnamedTopics::count(const RecordsSeen& seen) {
  const TopicRef& topic = seen.topic;
  if (seen.via == Via::snapshot) return;
  if (matcher_.matches(topic.name, topic.id)) {
    if (topic.id == nullptr && std::ranges::count(values_, topic.name) > 0) seen_as_names_.emplace(topic.name);
    return;
  }
  RecordCount counted;
  read_records(seen.records, {.verify_crc = false, .open = false}, scratch_, counted);
  if (counted.records == 0) return;
  auto row = skipped_.find(topic);
  if (row == skipped_.end()) {
    TopicKept kept;
    if (skipped_.size() < max_skipped_topics) {
      kept = {.has_id = topic.id != nullptr, .id = {}, .name = std::string(topic.name)};
      if (kept.has_id) std::copy_n(topic.id, kept.id.size(), kept.id.begin());
    }
    row = skipped_.try_emplace(std::move(kept)).first;
  }
  row->second.records += counted.records;
  row->second.selected_ids = selected_ids_;
}

std::map<TopicKept, std::uint64_t> UnnamedTopics::skipped(const TopicNames& names, bool named_late) const {
  const UnpairedTopics unpaired(values_, names, seen_as_names_);
  std::map<TopicKept, std::uint64_t> all;
  for (const auto& [topic, row] : skipped_) {
    bool may_be_selected = false;
    if (const auto name = names.find(topic.id); topic.has_id && name != names.end()) {
      may_be_selected = !named_late && matcher_.matches(name->second, topic.id.data());
    } else if (topic.has_id || topic.name.empty()) {
      // If the selected id first appears after these records, the topic may have been deleted and created again.
      may_be_selected = unpaired.may_be_any_id() || row.selected_ids < selected_ids_;
    } else {
      may_be_selected = unpaired.may_be(topic.name);
    }
    if (may_be_selected) all.emplace(topic, row.records);
  }
  return all;
}

}  // namespace kparse::analysis
