// SPDX-License-Identifier: MIT
// Counts messages and records for the timeline.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <vector>

#include "analysis/common/model.h"
#include "analysis/common/selection.h"
#include "analysis/timeline/packed_row.h"
#include "model/cluster/topics.h"

namespace kparse::analysis::timeline {

/// It must get each event after the analyzer that counts records into `seen`. The model must not expire anything.
class TrafficCounter final : public Observer {
 public:
  /// It adds itself to `selected`, which gets the messages to count.
  TrafficCounter(Model& model, model::ObserverSet& selected, const report::Seen& seen, Timeline& timeline);

  /// Adds all rows to a copy of the timeline.
  void add_results(Timeline& copy) const;

  // The model's records have neither sizes nor the form in which a message names its topics.
  void end_request(const ConversationInfo& c, const Request& request, const Error& error) override;
  void end_response(const ConversationInfo& c, const Response& response, const Error& error) override;
  void on_records(const RecordsSeen& records) override;
  void on_produce_answered(const ProduceAnswered& answer) override;
  void on_error(const ErrorSeen& error) override;

 private:
  /// The messages of one API and role. The rows of APIs, of roles and of all traffic are sums of these.
  struct Kind {
    PackedRow row;
    report::ApiRow api;
  };
  struct TopicCounts {
    PackedRow row;
    bool by_id = false;
  };
  /// Row::waiting, in the buckets that the timeline had when a wait was last added.
  struct Waiting {
    Buckets<Sample> buckets;
    int doublings = 0;
  };
  struct Records {
    std::uint64_t produced = 0, fetched = 0, replicated = 0;
  };

  void on_no_response(const model::NoResponse& r);
  /// The topics and records of a message that a proxy repeats count on the other leg.
  [[nodiscard]] bool is_repeated() const noexcept { return traffic_.connection->info->proxy_leg; }
  const Moment& now();
  Kind& kind_of(std::int16_t api_key, Purpose purpose);
  PackedRow& row_of(const model::Server* server) { return server != nullptr ? brokers_[*server] : other_brokers_; }
  PackedRow& row_of(const TopicRef& topic);
  /// Returns the row's current bucket, after adding the records of the message.
  Counts& add_records(PackedRow& row);
  void add_latency(PackedRow& row, std::int64_t latency_ns);
  void add_wait(const model::Server* server, std::int64_t from_ns, std::int64_t to_ns);
  void add_to_heat_map(std::int64_t latency_ns);
  void end_message();

  const model::Budget budget_;
  const model::Connections& traffic_;
  const Selection& selection_;
  model::Topics& known_topics_;
  const report::Seen& seen_;
  Timeline& timeline_;
  Moment moment_;
  std::int64_t from_ns_ = 0, to_ns_ = 0;                    ///< Of `moment_`.
  std::uint64_t produced_ = 0, fetched_ = 0, control_ = 0;  ///< The totals of `seen_` that have been counted.

  // The message that is being read.
  Records records_;
  std::vector<PackedRow*> produced_to_;
  std::map<std::int16_t, std::uint64_t> errors_;
  const PackedRow* failed_topic_ = nullptr;

  std::map<std::size_t, Kind> kinds_;
  std::array<Kind*, 512> usual_kinds_{};
  model::Slot<model::Server, PackedRow> brokers_;
  model::Slot<model::Server, Waiting> waiting_;
  model::Slot<model::Topic, TopicCounts> topics_;
  Quota topic_quota_;
  PackedRow other_brokers_, other_topics_;
  model::Slot<model::Client, char> internal_;  ///< Whether a client is in Timeline::internal_clients.
};

}  // namespace kparse::analysis::timeline
