// SPDX-License-Identifier: MIT
// Counts requests and responses into the Window.
//
// A topic's requests are its Produce requests and the fetches that returned its records, and a group's are those that
// name it. Records do not include transaction markers. A commit counts if it was accepted for at least one partition. A
// client's row is that of its client id on all hosts. The brokers' own ApiVersions and SASL requests count as
// application traffic. If a proxy repeats a message, its records and topics count only on the leg of the client.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "analysis/common/model.h"
#include "kparse/compress.h"
#include "kparse/events.h"
#include "top/window.h"

namespace kparse::top {

/// It must get each event after the model.
class Counter final : public Observer {
 public:
  Counter(Model& model, Window& window, const RecordOptions& records)
      : window_(window),
        record_options_(records),
        traffic_(model.part<model::Connections>()),
        counted_(model),
        groups_(model) {}

  /// Open connections that have had a message.
  [[nodiscard]] std::uint64_t connections() const noexcept { return open_; }
  [[nodiscard]] std::uint64_t unreadable_batches() const noexcept { return unreadable_batches_; }
  [[nodiscard]] std::uint64_t unreadable_messages() const noexcept { return unreadable_messages_; }
  [[nodiscard]] std::uint64_t unmatched_responses() const noexcept { return unmatched_responses_; }

  [[nodiscard]] Wants wants() const noexcept override { return Wants::offsets | Wants::share; }
  void begin_request(const ConversationInfo& c, const Request& request) override;
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void begin_response(const ConversationInfo& c, const Response& response) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_records(const RecordsSeen& records) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void on_error(const ErrorSeen& error) override;
  void on_group(const GroupSeen& group) override;
  void on_offset_commit(const OffsetCommit& commit) override;
  void on_unanswered(const ConversationInfo& c, std::uint64_t serial) override;
  void on_close(const ConversationInfo& c, Stamp at) override;

 private:
  /// The message that is being read. Its Traffic is known only at its end, so the keys do not have it yet.
  struct Message {
    bool is_request = false;
    Counts counts = {};
    std::map<RowKey, Counts> topics = {}, groups = {};
  };

  void count_connection();
  Counts& topic(const TopicRef& topic);
  void recall_groups();
  void add_message(const ConversationInfo& c, std::optional<std::int64_t> latency_ns);

  Window& window_;
  RecordOptions record_options_;
  Scratch scratch_;
  const model::Connections& traffic_;
  Message message_;
  model::PerConnection<bool> counted_;
  model::PerRequest<std::vector<std::string>> groups_;  ///< Few responses name their group.
  std::uint64_t open_ = 0, unreadable_batches_ = 0, unreadable_messages_ = 0, unmatched_responses_ = 0;
};

}  // namespace kparse::top
