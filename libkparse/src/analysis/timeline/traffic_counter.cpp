// SPDX-License-Identifier: MIT
#include "analysis/timeline/traffic_counter.h"

#include <algorithm>
#include <utility>

#include "analysis/common/broker_speed.h"
#include "analysis/report/latency.h"
#include "analysis/timeline/buckets.h"

namespace kparse::analysis::timeline {
namespace {

constexpr std::uint64_t size_field = 4;

void add_to(Row& row, std::int64_t bucket, const Counts& counts) {
  bucket_at(row.buckets, bucket).merge(counts);
  if (counts.timed > 0) row.latency.add(counts.latency_max);
}

}  // namespace

void TrafficCounter::begin_message(Purpose purpose) {
  role_ = static_cast<Role>(purpose);
  bucket_ = cover(timeline_, exchanges_.now.time_ns);
  message_ = {};
  produced_to_.clear();
}

Row& TrafficCounter::topic_row(const TopicRef& topic) {
  Row** const known = topics_.get(topic);
  if (known != nullptr && *known != nullptr) return **known;
  Row& row = row_of(timeline_, timeline_.topics, keep_topic(topic), {}, "topics of the timeline");
  if (known != nullptr) *known = &row;
  return row;
}

report::ApiRow& TrafficCounter::api_row(std::int16_t key) {
  report::ApiRow& row = timeline_.apis_by_role[{role_, key}];
  row.key = key;
  return row;
}

void TrafficCounter::add_message(std::int16_t api_key) {
  const model::Server* const server = exchanges_.connection->to;
  Row* broker = server != nullptr ? brokers_[*server] : &timeline_.brokers[""];
  if (broker == nullptr)
    broker = brokers_[*server] = &row_of(timeline_, timeline_.brokers, server->address, {}, "brokers of the timeline");
  Row& api = row_of(timeline_, timeline_.apis, api_key, std::int16_t{-1}, "APIs of the timeline");
  for (Row* row : {&timeline_.total, &timeline_.roles[role_], broker, &api}) add_to(*row, bucket_, message_.counts);
}

void TrafficCounter::add_latency(std::int64_t latency_ns) {
  message_.counts.timed = 1;
  message_.counts.latency_sum = message_.counts.latency_max = latency_ns;
  const auto& bounds = Timeline::latency_bounds;
  const auto level = static_cast<std::size_t>(std::ranges::lower_bound(bounds, latency_ns) - bounds.begin());
  bucket_at(timeline_.heat_map[level], bucket_).merge({1, latency_ns});
}

void TrafficCounter::note_internal_client() {
  const model::Client* const client = exchanges_.connection->from;
  if (client == nullptr || exchanges_.connection->purpose == Purpose::application ||
      std::exchange(internal_[*client], 1) != 0)
    return;
  timeline_.internal_clients.emplace(client->id, client->host);
}

void TrafficCounter::begin_request(const ConversationInfo& /*c*/, const Request& /*request*/) {
  begin_message(exchanges_.purpose);
}

void TrafficCounter::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& /*error*/) {
  role_ = static_cast<Role>(exchanges_.purpose);  // The body of a Fetch may have changed it.
  message_.counts.requests = 1;
  message_.counts.request_bytes = request.frame.size + size_field;
  add_message(request.api_key);
  note_internal_client();
  report::ApiRow& api = api_row(request.api_key);
  ++api.requests;
  ++api.versions[request.version];
  api.request_bytes += message_.counts.request_bytes;
  if (!request.answer_expected) ++api.no_answer_due;
}

void TrafficCounter::begin_response(const ConversationInfo& /*c*/, const Response& response) {
  begin_message(exchanges_.purpose);
  message_.api_key = response.matched ? std::optional(response.api_key) : std::nullopt;
}

void TrafficCounter::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& /*error*/) {
  Counts& counts = message_.counts;
  counts.responses = 1;
  counts.response_bytes = response.frame.size + size_field;
  if (!response.matched) return add_message(-1);
  if (shows_broker_speed(response, message_.max_wait_ms)) add_latency(response.latency_ns);
  add_message(response.api_key);
  for (Row* topic : produced_to_)
    add_to(*topic, bucket_,
           {.responses = 1,
            .throttle_ms = counts.throttle_ms,
            .timed = counts.timed,
            .latency_sum = counts.latency_sum,
            .latency_max = counts.latency_max});
  report::ApiRow& api = api_row(response.api_key);
  ++api.responses;
  api.response_bytes += counts.response_bytes;
  api.failed += counts.errors;
  if (!response.expected && api.no_answer_due > 0) --api.no_answer_due;
  report::count_latency(api, response, message_.max_wait_ms, message_.data_came);
}

void TrafficCounter::on_records(const RecordsSeen& records) {
  Counts counts;
  counts.produced = seen_.records_produced - std::exchange(produced_, seen_.records_produced);
  counts.fetched = seen_.records_fetched - std::exchange(fetched_, seen_.records_fetched);
  const std::uint64_t control = seen_.control_records - std::exchange(control_, seen_.control_records);
  if (records.records.empty()) return;
  if (role_ != Role::application) counts.replicated = counts.fetched;
  message_.counts.merge(counts);
  if (records.via == Via::snapshot) return;
  // As in the report, the totals include control records and a topic's counts do not.
  for (std::uint64_t* count : {&counts.produced, &counts.fetched, &counts.replicated})
    *count -= std::min(*count, control);
  Row& topic = topic_row(records.topic);
  if (records.via == Via::produce) {
    counts.request_bytes = records.records.size();
    counts.requests = produced_to_.empty() || produced_to_.back() != &topic ? 1 : 0;
    if (counts.requests > 0) produced_to_.push_back(&topic);
  } else {
    counts.response_bytes = records.records.size();
  }
  add_to(topic, bucket_, counts);
}

void TrafficCounter::on_produce_answered(const ProduceAnswered& answer) {
  Row* const topic = &topic_row(answer.topic);
  if (produced_to_.empty() || produced_to_.back() != topic) produced_to_.push_back(topic);
}

void TrafficCounter::on_error(const ErrorSeen& error) {
  message_.counts.errors = 1;
  if (message_.api_key) ++api_row(*message_.api_key).errors[error.code];
  if (error.topic.id == nullptr && error.topic.name.empty()) return;
  Row& topic = topic_row(error.topic);
  if (std::exchange(message_.failed_topic, &topic) != &topic) add_to(topic, bucket_, {.errors = 1});
}

void TrafficCounter::on_long_poll(std::int32_t max_wait_ms, bool data_came) {
  message_.max_wait_ms = std::max(max_wait_ms, 0);
  message_.data_came = data_came;
}

void TrafficCounter::on_throttle(std::int32_t ms) {
  if (ms > 0) message_.counts.throttle_ms += static_cast<std::uint64_t>(ms);
}

void TrafficCounter::on_no_response(const model::NoResponse& r) {
  if (!waited_in_vain(r)) return;
  const model::Exchange* const request = &r.exchange;
  begin_message(request->purpose);
  const std::int64_t waited_ns = exchanges_.now.time_ns - request->sent_ns;
  add_latency(waited_ns);
  add_message(request->api_key);
  timeline_.unanswered.push_back({.api_key = request->api_key,
                                  .version = request->version,
                                  .waited_ns = waited_ns,
                                  .request = request->first,
                                  .conversation = r.connection.number,
                                  .client_id = r.connection.client_id,
                                  .server = std::string(r.connection.server())});
  if (timeline_.unanswered.size() > 2 * Timeline::max_unanswered) keep_worst(timeline_);
}

}  // namespace kparse::analysis::timeline
