// SPDX-License-Identifier: GPL-2.0-or-later
#include "message_contents.h"

#include <algorithm>
#include <functional>

#include "kparse/api_key.h"
#include "listed_header_fields.h"
#include "listeners.h"
#include "notices.h"
#include "open_capture.h"
#include "preferences.h"

namespace kparse::dissector {

void MessageContents::end_request(const ConversationInfo& /*connection*/, const Request& request, const Error& error) {
  if (error && request.api_key == api_key::produce && request.frame.whole())
    report_loss(Loss::undecodable, request.frame.first.packet);
}

void MessageContents::end_response(const ConversationInfo& /*connection*/, const Response& response,
                                   const Error& error) {
  const bool is_fetch = response.api_key == api_key::fetch || response.api_key == api_key::share_fetch;
  if (error && is_fetch && response.frame.whole()) report_loss(Loss::undecodable, response.frame.first.packet);
}

void MessageContents::on_records(const RecordsSeen& records) {
  FateCollector::on_records(records);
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
  if (!sets_.empty()) {
    const auto broker = static_cast<std::uint32_t>(std::hash<std::string_view>()(server()));
    tables.links.add(message, frame, broker, sets_, record_options(), preferences.max_linked_batches);
    std::vector<bool>& packets = tables.packets_with_records;
    packets.resize(std::max<std::size_t>({packets.size(), message.packet + 1, message.known_in + 1}));
    packets[message.packet] = packets[message.known_in] = true;
  }
  for (const Bytes set : bytes_) sample_header_fields(set, tables.header_sample_bytes);
  if (!results_.empty() && message.exchange) tables.links.assign(*message.exchange->request, results_);
  keep_evidence(message, frame, results_);
  bytes_.clear();
  sets_.clear();
  results_.clear();
}

}  // namespace kparse::dissector
