// SPDX-License-Identifier: GPL-2.0-or-later
// Collects, on the first pass, what links a message to others: its record sets, assigned offsets and topic ids.
#pragma once

#include <span>
#include <vector>

#include "fate_collector.h"
#include "kparse/events.h"
#include "pdu.h"

namespace kparse::dissector {

class MessageContents final : public FateCollector {
 public:
  using FateCollector::FateCollector;

  void end_request(const ConversationInfo& connection, const Request& request, const Error& error) override;
  void end_response(const ConversationInfo& connection, const Response& response, const Error& error) override;
  void on_records(const RecordsSeen& records) override;
  void on_produce_answered(const ProduceAnswered& result) override { results_.push_back(result); }
  void on_partition(const PartitionSeen& partition) override;
  void on_topic_id(const TopicIdSeen& topic) override;

  /// Of the current message.
  [[nodiscard]] std::span<const Bytes> record_sets() const noexcept { return bytes_; }
  /// Passes what was collected to the capture's tables, and forgets it.
  void end_message(const Pdu& message, const Frame& frame);

 private:
  std::vector<Bytes> bytes_;
  std::vector<RecordsSeen> sets_;
  std::vector<ProduceAnswered> results_;
};

}  // namespace kparse::dissector
