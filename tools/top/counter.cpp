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

Traffic traffic_of(const Exchanges& exchanges) noexcept {
  switch (exchanges.role == timeline::Role::setup ? exchanges.link->role : exchanges.role) {
    case timeline::Role::replication:
      return Traffic::replication;
    case timeline::Role::controller:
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

Counter::Connection& Counter::connection(const ConversationInfo& c) {
  if (connections_.find(c) == nullptr) ++open_;
  return connections_[c];
}

Counts& Counter::topic(const TopicRef& topic) {
  if (topic.name.empty() && topic.id != nullptr)
    return message_.topics[{.kind = RowKey::Kind::topic_id, .name = uuid_text(topic.id)}];
  return message_.topics[{.name = std::string(topic.name)}];
}

void Counter::recall_groups(const ConversationInfo& c, std::uint64_t serial) {
  Connection* const known = connections_.find(c);
  if (known == nullptr) return;
  known->groups.each(serial, [this](const std::string& group) { message_.groups.try_emplace({.name = group}); });
  known->groups.erase(serial);
}

void Counter::add_message(const ConversationInfo& c, std::optional<std::int64_t> latency_ns) {
  const Traffic traffic = traffic_of(*exchanges_);
  const auto add = [&](By by, RowKey key, const Counts& counts) {
    key.traffic = traffic;
    window_.add(by, key, counts, latency_ns);
  };
  window_.add_total(traffic, message_.counts, latency_ns);
  add(By::client, {.name = std::string(context_->client_id())}, message_.counts);
  add(By::broker, {.name = std::string(c.server)}, message_.counts);
  for (const auto& [key, counts] : message_.topics) add(By::topic, key, counts);
  for (const auto& [key, counts] : message_.groups) add(By::group, key, counts);
}

void Counter::begin_request(const ConversationInfo& c, const Request& /*request*/) {
  connection(c);
  message_ = {.is_request = true, .counts = {.requests = 1}};
}

void Counter::end_request(const ConversationInfo& c, const Request& request, const Error& error) {
  if (error || !request.known) ++unreadable_messages_;
  if (request.answer_expected)
    for (const auto& [key, counts] : message_.groups) connection(c).groups.add(request.serial, key.name);
  add_message(c, std::nullopt);
}

void Counter::begin_response(const ConversationInfo& c, const Response& response) {
  connection(c);
  message_ = {};
  if (response.matched) recall_groups(c, response.serial);
}

void Counter::end_response(const ConversationInfo& c, const Response& response, const Error& error) {
  // Without any request from this connection, a follower's fetch would pass for a consumer's.
  if (!response.matched || (exchanges_->exchange == nullptr && !exchanges_->link->role_known)) {
    ++unmatched_responses_;
    return;
  }
  if (error || !response.known) ++unreadable_messages_;
  // If a fetch could not be decoded, its wait is only known from Exchanges.
  const Exchange* const request = exchanges_->exchange;
  const bool fetch = response.api_key == api_key::fetch || response.api_key == api_key::share_fetch;
  if (fetch && message_.max_wait_ms < 0 && request != nullptr)
    message_.max_wait_ms = static_cast<std::int32_t>(request->wait_ns / 1'000'000);
  const bool timed = shows_broker_speed(response, message_.max_wait_ms);
  add_message(c, timed ? std::optional(response.latency_ns) : std::nullopt);
}

void Counter::on_records(const RecordsSeen& records) {
  if (records.records.empty()) return;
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

void Counter::on_long_poll(std::int32_t max_wait_ms, bool /*data_came*/) {
  message_.max_wait_ms = std::max(max_wait_ms, 0);
}

void Counter::on_group(const GroupSeen& group) {
  if (message_.is_request) message_.groups[{.name = std::string(group.group)}].requests = 1;
}

void Counter::on_group_answer(const GroupCall& call, const GroupAnswer& answer) { members_.update(call, answer); }

void Counter::on_offset_commit(const OffsetCommit& commit) {
  if (!commit.answered || commit.error != 0) return;
  message_.counts.commits = 1;
  message_.groups[{.name = std::string(commit.group)}].commits = 1;
}

void Counter::on_unanswered(const ConversationInfo& c, std::uint64_t serial) {
  message_ = {};
  recall_groups(c, serial);
  if (waited_in_vain(*exchanges_)) add_message(c, exchanges_->now.time_ns - exchanges_->exchange->sent_ns);
}

void Counter::on_close(const ConversationInfo& c, Stamp /*at*/) {
  if (connections_.take(c) != nullptr) --open_;
}

}  // namespace kparse::top
