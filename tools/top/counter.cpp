// SPDX-License-Identifier: MIT
#include "top/counter.h"

#include <algorithm>

#include "analysis/common/broker_speed.h"
#include "kparse/convert.h"
#include "kparse/record_walk.h"

namespace kparse::top {
namespace {

/// Takes the number of records from each batch's header, so that a busy broker's traffic need not be decompressed.
struct BatchTally : RecordSink {
  std::uint64_t records = 0, unreadable = 0;

  static bool has_count(const Batch& batch) noexcept { return batch.magic == 2 && !batch.draft; }
  static bool begin_batch(const Batch& batch) noexcept { return !has_count(batch); }
  void record(const Batch& /*batch*/, const Record& /*record*/) noexcept { ++records; }
  void end_batch(const Batch& batch, const Error& error) noexcept {
    if (error) {
      ++unreadable;
    } else if (has_count(batch) && !batch.control && batch.count > 0) {
      records += static_cast<std::uint64_t>(batch.count);
    }
  }
};

Traffic traffic_of(const model::Connections& exchanges) noexcept {
  switch (exchanges.purpose == Purpose::setup ? exchanges.connection->purpose : exchanges.purpose) {
    case Purpose::replication:
      return Traffic::replication;
    case Purpose::controller:
      return Traffic::controller;
    default:
      return Traffic::application;
  }
}

void count_failure(Counts& counts, std::int16_t code) noexcept {
  counts.errors = 1;
  counts.last_error = code;
}

}  // namespace

void Counter::count_connection() {
  if (!std::exchange(counted_[*traffic_.connection], true)) ++open_;
}

Counts& Counter::topic(const TopicRef& topic) {
  const std::uint32_t cluster = traffic_.cluster();
  if (topic.name.empty() && topic.id != nullptr)
    return message_.topics[{.kind = RowKey::Kind::topic_id, .name = uuid_text(topic.id), .cluster = cluster}];
  return message_.topics[{.name = std::string(topic.name), .cluster = cluster}];
}

void Counter::recall_groups() {
  if (const auto* const groups = traffic_.exchange != nullptr ? groups_.find(*traffic_.exchange) : nullptr)
    for (const std::string& group : *groups) message_.groups.try_emplace({.name = group});
}

void Counter::add_message(const ConversationInfo& c, std::optional<std::int64_t> latency_ns) {
  const Traffic traffic = traffic_of(traffic_);
  const auto add = [&](By by, RowKey key, const Counts& counts) {
    key.traffic = traffic;
    window_.add(by, key, counts, latency_ns);
  };
  window_.add_total(traffic, message_.counts, latency_ns);
  add(By::client, {.name = traffic_.connection->client_id}, message_.counts);
  add(By::broker, {.name = std::string(c.server)}, message_.counts);
  if (!c.proxy_leg)
    for (const auto& [key, counts] : message_.topics) add(By::topic, key, counts);
  for (const auto& [key, counts] : message_.groups) add(By::group, key, counts);
}

void Counter::begin_request(const ConversationInfo& /*c*/, const Request& /*request*/) {
  count_connection();
  message_ = {.is_request = true, .counts = {.requests = 1}};
}

void Counter::end_request(const ConversationInfo& c, const Request& request, const Error& error) {
  if (error || !request.known) ++unreadable_messages_;
  if (request.answer_expected)
    for (const auto& [key, counts] : message_.groups) groups_[*traffic_.exchange].push_back(key.name);
  add_message(c, std::nullopt);
}

void Counter::begin_response(const ConversationInfo& /*c*/, const Response& /*response*/) {
  count_connection();
  message_ = {};
  recall_groups();
}

void Counter::end_response(const ConversationInfo& c, const Response& response, const Error& error) {
  // Without any request from this connection, a follower's fetch would pass for a consumer's.
  if (!response.matched || (traffic_.exchange == nullptr && !traffic_.connection->purpose_known)) {
    ++unmatched_responses_;
    return;
  }
  if (error || !response.known) ++unreadable_messages_;
  // If a fetch could not be decoded, its wait is only known from its Exchange.
  std::int32_t max_wait_ms = traffic_.outcome.max_wait_ms;
  const model::Exchange* const request = traffic_.exchange;
  const bool fetch = response.api_key == api_key::fetch || response.api_key == api_key::share_fetch;
  if (fetch && max_wait_ms < 0 && request != nullptr)
    max_wait_ms = static_cast<std::int32_t>(request->wait_ns / 1'000'000);
  const bool timed = shows_broker_speed(response, max_wait_ms, *traffic_.connection);
  add_message(c, timed ? std::optional(response.latency_ns) : std::nullopt);
}

void Counter::on_records(const RecordsSeen& records) {
  if (records.records.empty() || traffic_.connection->info->proxy_leg) return;
  BatchTally tally;
  read_records(records.records, record_options_, scratch_, tally);
  unreadable_batches_ += tally.unreadable;
  const Counts counts = records.via == Via::produce
                            ? Counts{.produced_bytes = records.records.size(), .produced_records = tally.records}
                            : Counts{.fetched_bytes = records.records.size(), .fetched_records = tally.records};
  message_.counts.add(counts);
  // A fetch in a session does not name its topics, so a topic's fetches are counted when they bring records.
  Counts& of_topic = topic(records.topic);
  of_topic.add(counts);
  of_topic.requests = 1;
}

void Counter::on_produce_answered(const ProduceAnswered& answer) { topic(answer.topic); }

void Counter::on_error(const ErrorSeen& error) {
  count_failure(message_.counts, error.code);
  if (error.topic.id != nullptr || !error.topic.name.empty()) count_failure(topic(error.topic), error.code);
  for (auto& [key, counts] : message_.groups)
    if (error.group.empty() || key.name == error.group) count_failure(counts, error.code);
}

void Counter::on_group(const GroupSeen& group) {
  if (message_.is_request) message_.groups[{.name = std::string(group.group)}].requests = 1;
}

void Counter::on_offset_commit(const OffsetCommit& commit) {
  if (!commit.answered || commit.error != 0) return;
  message_.counts.commits = 1;
  message_.groups[{.name = std::string(commit.group)}].commits = 1;
}

void Counter::on_unanswered(const ConversationInfo& c, std::uint64_t /*serial*/) {
  const model::Exchange* const request = traffic_.exchange;
  if (request == nullptr) return;
  message_ = {};
  recall_groups();
  const bool sure = traffic_.is_sure(*traffic_.connection, *request);
  if (counts_as_latency({traffic_.origin(), *request, traffic_.overdue_ns(), sure}, traffic_.defects))
    add_message(c, traffic_.now.time_ns - request->sent_ns);
}

void Counter::on_close(const ConversationInfo& /*c*/, Stamp /*at*/) {
  if (counted_.find(*traffic_.connection) != nullptr) --open_;
}

}  // namespace kparse::top
