// SPDX-License-Identifier: MIT
#include "analysis/timeline/traffic_counter.h"

#include <algorithm>
#include <utility>

#include "analysis/common/broker_speed.h"
#include "analysis/report/latency.h"
#include "analysis/timeline/buckets.h"
#include "base/support/saturate.h"

namespace kparse::analysis::timeline {
namespace {

constexpr std::uint64_t size_field = 4;
constexpr std::size_t role_count = 4;

}  // namespace

TrafficCounter::TrafficCounter(Model& model, model::ObserverSet& selected, const report::Seen& seen, Timeline& timeline)
    : budget_(model.budget()),
      traffic_(model.part<model::Connections>()),
      selection_(model.part<Selection>()),
      known_topics_(model.part<model::Topics>()),
      seen_(seen),
      timeline_(timeline),
      brokers_(model),
      waiting_(model),
      topics_(model),
      topic_quota_(budget_.rows(report::TopicRow::max_rows)),
      internal_(model) {
  selected.add(*this);
  model.listen<&TrafficCounter::on_no_response>(this);
}

inline const Moment& TrafficCounter::now() {
  if (const std::int64_t time_ns = traffic_.now.time_ns; time_ns < from_ns_ || time_ns >= to_ns_) [[unlikely]] {
    const std::int64_t number = cover(timeline_, time_ns);
    moment_ = {number << timeline_.doublings, timeline_.doublings};
    from_ns_ = number * timeline_.step_ns();
    to_ns_ = from_ns_ + timeline_.step_ns();
  }
  return moment_;
}

TrafficCounter::Kind& TrafficCounter::kind_of(std::int16_t api_key, Purpose purpose) {
  const std::size_t number = static_cast<std::uint16_t>(api_key) * role_count + static_cast<std::size_t>(purpose);
  if (number >= usual_kinds_.size()) return kinds_[number];
  if (usual_kinds_[number] == nullptr) usual_kinds_[number] = &kinds_[number];
  return *usual_kinds_[number];
}

PackedRow& TrafficCounter::row_of(const TopicRef& topic) {
  const model::Topic* const known = known_topics_.of(topic);
  TopicCounts* const found = known != nullptr ? topics_.find(*known) : nullptr;
  if (found == nullptr && (known == nullptr || !topic_quota_.take())) return other_topics_;
  TopicCounts& counts = found != nullptr ? *found : topics_[*known];
  if (topic.id != nullptr && known->has_id) counts.by_id = true;
  return counts.row;
}

inline Counts& TrafficCounter::add_records(PackedRow& row) {
  Counts& counts = row.at(now());
  counts.produced += records_.produced;
  counts.fetched += records_.fetched;
  counts.replicated += records_.replicated;
  return counts;
}

void TrafficCounter::add_latency(PackedRow& row, std::int64_t latency_ns) {
  Counts& counts = row.at(now());
  ++counts.timed;
  counts.latency_sum = saturated_sum(counts.latency_sum, latency_ns);
  counts.latency_max = std::max(counts.latency_max, latency_ns);
  row.latency.add(latency_ns);
}

void TrafficCounter::add_to_heat_map(std::int64_t latency_ns) {
  const auto& bounds = Timeline::latency_bounds;
  const auto level = static_cast<std::size_t>(std::ranges::lower_bound(bounds, latency_ns) - bounds.begin());
  const std::int64_t step = now().step;
  bucket_at(timeline_.heat_map[level], step >> timeline_.doublings).merge({1, latency_ns});
}

void TrafficCounter::add_wait(const model::Server* server, std::int64_t from_ns, std::int64_t to_ns) {
  if (server == nullptr) return;
  Waiting& waiting = waiting_[*server];
  if (const int more = timeline_.doublings - std::exchange(waiting.doublings, timeline_.doublings); more > 0)
    add_buckets(waiting.buckets, std::exchange(waiting.buckets, {}), more);
  const std::int64_t step = timeline_.step_ns();
  for (std::int64_t n = std::max(from_ns / step, timeline_.first); n < timeline_.end && n * step < to_ns; ++n)
    bucket_at(waiting.buckets, n).merge({0, std::min((n + 1) * step, to_ns) - from_ns});
}

inline void TrafficCounter::end_message() {
  records_ = {};
  produced_to_.clear();
  if (!errors_.empty()) errors_.clear();
  failed_topic_ = nullptr;
}

void TrafficCounter::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& /*error*/) {
  const model::Connection& on = *traffic_.connection;
  const std::uint64_t bytes = request.frame.size + size_field;
  Kind& kind = kind_of(request.api_key, traffic_.purpose);
  for (PackedRow* row : {&kind.row, &row_of(on.to)}) {
    Counts& counts = add_records(*row);
    ++counts.requests;
    counts.request_bytes += bytes;
  }
  ++kind.api.requests;
  ++kind.api.versions[request.version];
  kind.api.request_bytes += bytes;
  if (!request.answer_expected) ++kind.api.no_answer_due;
  if (on.purpose != Purpose::application && on.from != nullptr && std::exchange(internal_[*on.from], 1) == 0)
    timeline_.internal_clients.emplace(on.from->id, on.from->host);
  end_message();
}

void TrafficCounter::end_response(const ConversationInfo& /*c*/, const Response& response, const Error& /*error*/) {
  const model::Outcome& outcome = traffic_.outcome;
  const std::uint64_t bytes = response.frame.size + size_field, failed = errors_.empty() ? 0 : 1;
  const bool timed = response.matched && shows_broker_speed(response, outcome.max_wait_ms, *traffic_.connection);
  const auto count = [&](PackedRow& row, Counts& counts) {
    ++counts.responses;
    counts.throttle_ms += static_cast<std::uint64_t>(outcome.throttle_ms);
    if (timed) add_latency(row, response.latency_ns);
  };
  Kind& kind = kind_of(response.matched ? response.api_key : std::int16_t{-1}, traffic_.purpose);
  for (PackedRow* row : {&kind.row, &row_of(traffic_.connection->to)}) {
    Counts& counts = add_records(*row);
    counts.response_bytes += bytes;
    counts.errors += failed;
    count(*row, counts);
  }
  if (!response.matched) return end_message();
  for (PackedRow* topic : produced_to_) count(*topic, topic->at(moment_));
  if (timed) add_to_heat_map(response.latency_ns);
  if (const std::int64_t now_ns = traffic_.now.time_ns; timed && response.latency_ns > now_ns - from_ns_) [[unlikely]]
    add_wait(traffic_.connection->to, now_ns - response.latency_ns, now_ns);
  ++kind.api.responses;
  kind.api.response_bytes += bytes;
  kind.api.failed += failed;
  for (const auto& [code, times] : errors_) kind.api.errors[code] += times;
  if (!response.expected && kind.api.no_answer_due > 0) --kind.api.no_answer_due;
  report::count_latency(kind.api, response, outcome.max_wait_ms, outcome.has_records,
                        [this] { return traffic_.connection->round_trip_ns(); });
  end_message();
}

void TrafficCounter::on_records(const RecordsSeen& records) {
  if (records.records.empty() || is_repeated()) return;
  const std::uint64_t produced = seen_.records_produced - std::exchange(produced_, seen_.records_produced);
  const std::uint64_t fetched = seen_.records_fetched - std::exchange(fetched_, seen_.records_fetched);
  const std::uint64_t control = seen_.control_records - std::exchange(control_, seen_.control_records);
  const std::uint64_t replicated = traffic_.purpose != Purpose::application ? fetched : 0;
  records_.produced += produced;
  records_.fetched += fetched;
  records_.replicated += replicated;
  if (records.via == Via::snapshot) return;
  PackedRow& topic = row_of(records.topic);
  Counts& counts = topic.at(now());
  // As in the report, the totals include control records and a topic's counts do not.
  counts.produced += produced - std::min(produced, control);
  counts.fetched += fetched - std::min(fetched, control);
  counts.replicated += replicated - std::min(replicated, control);
  (records.via == Via::produce ? counts.request_bytes : counts.response_bytes) += records.records.size();
  if (records.via != Via::produce || (!produced_to_.empty() && produced_to_.back() == &topic)) return;
  ++counts.requests;
  produced_to_.push_back(&topic);
}

void TrafficCounter::on_produce_answered(const ProduceAnswered& answer) {
  if (is_repeated()) return;
  PackedRow* const topic = &row_of(answer.topic);
  if (produced_to_.empty() || produced_to_.back() != topic) produced_to_.push_back(topic);
}

void TrafficCounter::on_error(const ErrorSeen& error) {
  ++errors_[error.code];
  if ((error.topic.id == nullptr && error.topic.name.empty()) || is_repeated()) return;
  PackedRow& topic = row_of(error.topic);
  if (std::exchange(failed_topic_, &topic) != &topic) ++topic.at(now()).errors;
}

void TrafficCounter::on_no_response(const model::NoResponse& r) {
  const model::Exchange& request = r.exchange;
  if (!selection_.has(&request)) return;
  // A request that is retransmitted is still waiting, even if the capture has no packet from the server.
  const model::Flow& sent = r.connection.flow(Side::client);
  if (sent.troubles && sent.troubles->series >= model::Stall::least_retransmissions &&
      sent.acknowledged_ns < request.sent_ns && request.sent_ns < sent.troubles->series_last_ns)
    add_wait(r.server, request.sent_ns, sent.troubles->series_last_ns);
  if (!counts_as_latency(r, traffic_.defects)) return;
  // A client that has closed its connection waits no longer.
  const model::Connection& on = r.connection;
  const bool gave_up = on.how_ended(Side::client) != model::End::open;
  const std::int64_t until_ns = gave_up ? on.ended[on.direction_of(Side::client)].time_ns : r.at.time_ns;
  const std::int64_t waited_ns = on.waited_until_ns(until_ns) - request.sent_ns;
  if (waited_ns <= request.wait_ns) return;
  add_latency(kind_of(request.api_key, request.purpose).row, waited_ns);
  add_latency(row_of(r.server), waited_ns);
  add_to_heat_map(waited_ns);
  add_wait(r.server, request.sent_ns, request.sent_ns + waited_ns);
  timeline_.unanswered.push_back({.api_key = request.api_key,
                                  .version = request.version,
                                  .waited_ns = waited_ns,
                                  .request = request.first,
                                  .conversation = r.connection.number,
                                  .client_id = r.connection.client_id,
                                  .server = std::string(r.connection.server())});
  if (timeline_.unanswered.size() > 2 * Timeline::max_unanswered) keep_worst(timeline_);
}

void TrafficCounter::add_results(Timeline& copy) const {
  for (const auto& [number, kind] : kinds_) {
    const auto key = static_cast<std::int16_t>(number / role_count);
    const auto role = static_cast<Role>(number % role_count);
    Row row;
    kind.row.add_to(row, copy.doublings);
    for (Row* sum : {&copy.total, &copy.roles[role], &api_row(copy, key)}) add_row(*sum, row);
    if (kind.api.requests + kind.api.responses > 0) (copy.apis_by_role[{role, key}] = kind.api).key = key;
  }
  brokers_.each([&](const model::Server& server, const PackedRow& row) {
    Row& to = broker_row(copy, server.address, budget_);
    row.add_to(to, copy.doublings);
    if (const Waiting* const waiting = waiting_.find(server))
      add_buckets(to.waiting, waiting->buckets, copy.doublings - waiting->doublings);
  });
  topics_.each([&](const model::Topic& topic, const TopicCounts& counts) {
    const model::Topic& same = topic.joined != nullptr ? *topic.joined : topic;
    const TopicCounts* const kept = topics_.find(same);
    const bool by_id = kept != nullptr && kept->by_id;
    const TopicKept key = by_id ? TopicKept{true, same.id, {}} : TopicKept{false, {}, same.name};
    counts.row.add_to(copy.topics[{key, same.cluster}], copy.doublings);
  });
  if (!other_brokers_.empty()) other_brokers_.add_to(copy.brokers[{}], copy.doublings);
  if (!other_topics_.empty()) other_topics_.add_to(copy.topics[{}], copy.doublings);
  merge_limits(copy.limits, {limit_of("topics of the timeline", topic_quota_)});
}

}  // namespace kparse::analysis::timeline
