// SPDX-License-Identifier: GPL-2.0-or-later
#include "message_contents.h"

#include "listeners.h"
#include "open_capture.h"
#include "preferences.h"

namespace kparse::dissector {

void MessageContents::on_records(const RecordsSeen& records) {
  if (records.records.empty()) return;
  bytes_.push_back(records.records);
  sets_.push_back(records);
}

void MessageContents::on_partition(const PartitionSeen& partition) {
  if (partition.topic.id) capture()->topic_sources.on_used(partition.topic.id);
}

void MessageContents::on_topic_id(const TopicIdSeen& topic) { capture()->topic_sources.on_named(topic.id); }

void MessageContents::end_message(const Pdu& message, const Frame& frame) {
  Capture& tables = *capture();
  tables.topic_sources.end_message(message);
  if (!sets_.empty()) tables.links.add(message, frame, sets_, record_options(), preferences.max_linked_batches);
  if (!results_.empty() && message.exchange) tables.links.assign(*message.exchange->request, results_);
  bytes_.clear();
  sets_.clear();
  results_.clear();
}

}  // namespace kparse::dissector
