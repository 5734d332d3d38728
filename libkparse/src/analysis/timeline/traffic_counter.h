// SPDX-License-Identifier: MIT
// Counts messages and records into the timeline.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/common/model.h"
#include "analysis/common/topic_table.h"
#include "kparse/analysis/timeline.h"

namespace kparse::analysis::timeline {

/// It must get each event after the analyzer that counts records into `seen`.
class TrafficCounter final : public Observer {
 public:
  TrafficCounter(Model& model, const report::Seen& seen, Timeline& timeline)
      : exchanges_(model.part<model::Connections>()),
        seen_(seen),
        timeline_(timeline),
        brokers_(model),
        internal_(model) {
    model.events().add(*this);
    model.listen(this, &TrafficCounter::on_no_response);
  }

  void begin_request(const ConversationInfo& c, const Request& request) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_records(const RecordsSeen& records) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void on_error(const ErrorSeen& error) override;
  void on_long_poll(std::int32_t max_wait_ms, bool data_came) override;
  void on_throttle(std::int32_t ms) override;
  void on_no_response(const model::NoResponse& r);

 private:
  /// The message that is being read.
  struct Message {
    Counts counts;
    std::optional<std::int16_t> api_key;  ///< Of a response whose request was seen.
    std::int32_t max_wait_ms = -1;
    bool data_came = false;
    const Row* failed_topic = nullptr;
  };

  void begin_message(Purpose purpose);
  Row& topic_row(const TopicRef& topic);
  report::ApiRow& api_row(std::int16_t key);
  /// Adds the message to the rows for all traffic, its role, its broker and its API.
  void add_message(std::int16_t api_key);
  void add_latency(std::int64_t latency_ns);
  void note_internal_client();

  const model::Connections& exchanges_;
  const report::Seen& seen_;
  Timeline& timeline_;
  std::int64_t bucket_ = 0;
  Role role_ = Role::application;
  Message message_;
  std::vector<Row*> produced_to_;                           ///< The topics of the current Produce response.
  std::uint64_t produced_ = 0, fetched_ = 0, control_ = 0;  ///< The totals of `seen_` that have been counted.
  model::Slot<model::Server, Row*> brokers_;
  model::Slot<model::Client, char> internal_;  ///< Whether a client is in Timeline::internal_clients.
  TopicTable<Row*> topics_;
};

}  // namespace kparse::analysis::timeline
