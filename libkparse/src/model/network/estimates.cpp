// SPDX-License-Identifier: MIT
#include "model/network/estimates.h"

#include "kparse/api_key.h"
#include "kparse/tls_info.h"
#include "model/cluster/brokers.h"

namespace kparse::model {
namespace {

/// fetch.max.wait.ms of Java, librdkafka and followers.
constexpr std::int64_t usual_fetch_wait_ns = 500'000'000;

bool is_one_way(const Connection& on) noexcept { return on.segments && !(on.flows[0].seen && on.flows[1].seen); }

}  // namespace

Estimates::Estimates(Model& model) : traffic_(model.part<Connections>()), states_(model) {}

ClientRole Estimates::role_of(const Connection& on, const State& state) const {
  return is_one_way(on) ? ClientRole::unknown : state.pattern.role(state.broker);
}

void Estimates::recognise_broker(Connection& on, State& state) {
  const bool by_sizes = state.pattern.is_kafka();
  if (!by_sizes && !traffic_.brokers().is_kafka(on.server())) return;
  state.broker = true;
  if (!on.followed) traffic_.follow(on);
  if (by_sizes) traffic_.brokers_.mark_estimated(on);
  traffic_.find_client(on);
}

void Estimates::add_gap(Connection& on, Side from, const Stamp& at) {
  const Flow& flow = on.flow(from);
  const Gap gap{from, 0, 0, at, flow.troubles && flow.troubles->truncated > 0};
  on.estimated_request = nullptr;
  emit(BytesMissed{traffic_.origin(), gap});
}

void Estimates::on_tls_record(const ConversationInfo& c, const TlsRecordSeen& seen) {
  TlsRecordSeen record = seen;
  traffic_.advance(record.at);
  Connection& on = traffic_.enter(c);
  if (on.kafka) return;
  State& state = states_[on];
  const Side from = record.direction == on.direction_of(Side::client) ? Side::client : Side::server;
  // The other direction shows its gap only with its next record, but this one has already acknowledged the bytes.
  const Flow& other = on.flows[1 - record.direction];
  record.after_gap = record.after_gap || (other.placed && other.acknowledged > other.next + 1);
  const RecordPattern::Step step = state.pattern.add(from, record);
  // Until `tls` is set, the search for the connection's secret may still succeed.
  if (!on.tls) return;
  const bool rarely = from == Side::client && record.at.packet % 16 == 0;  // With acks=0 there are no turns.
  if (!state.broker && (step.request || rarely)) recognise_broker(on, state);
  on.estimated_exchange = state.broker && state.pattern.has_exchanged();
  if (record.after_gap && state.broker) add_gap(on, from, record.at);
  if (!state.pattern.expects_responses()) on.estimated_request = nullptr;
  if (step.request && state.broker) add_request(on, state, record);
  if (from == Side::server) add_response(on, state, record, step);
  if (state.pattern.is_full()) emit(Estimated{on, state.pattern.take(role_of(on, state)), false});
}

void Estimates::add_request(Connection& on, State& state, const TlsRecordSeen& record) {
  const ClientRole role = role_of(on, state);
  Exchange& request = state.request;
  request.estimated = role != ClientRole::unknown && role != ClientRole::idle && state.pattern.expects_responses();
  if (!request.estimated) return;
  const bool fetch = role == ClientRole::consumer;
  const bool write = role == ClientRole::producer && state.pattern.shows_produce();
  request.serial = on.next_serial++;
  request.api_key = fetch ? api_key::fetch : write ? api_key::produce : api_key::heartbeat;
  // A group member's request may be a JoinGroup.
  request.needs = fetch ? Needs::nothing : write ? Needs::replicas : Needs::other;
  request.first = record.first;
  request.completed = record.at;
  request.sent_ns = traffic_.now.time_ns;
  request.wait_ns = fetch ? std::max(usual_fetch_wait_ns, state.pattern.usual_wait_ns()) : 0;
  on.estimated_request = &request;
  emit(Requested{traffic_.origin(), request});
}

void Estimates::add_response(Connection& on, State& state, const TlsRecordSeen& record,
                             const RecordPattern::Step& step) {
  on.estimated_request = nullptr;
  on.free_ns = traffic_.now.time_ns;
  const Exchange& request = state.request;
  const bool fetch = request.api_key == api_key::fetch;
  if (!request.estimated || !(step.response || (fetch && step.has_records))) return;
  // A slow Fetch looks like one that waits for data.
  const Outcome outcome{.has_records = fetch && step.has_records};
  const std::int64_t overdue_ns = fetch ? 0 : step.service_ns + (record.at.time_ns - record.first.time_ns);
  emit(Responded{traffic_.origin(), outcome, &request, record.first, overdue_ns, request.api_key, !fetch, false});
}

void Estimates::on_conversation(const ConversationInfo& c) {
  Connection& on = traffic_.enter(c);
  on.estimated_request = nullptr;
  states_.erase(on);
}

void Estimates::report_last(const Connection& on, State& state,
                            const std::function<void(const Estimated&)>& listener) const {
  const TlsInfo* const tls = on.info->tls;
  if (tls != nullptr && (tls->opened() || tls->why() == TlsSealed::noAnswer || tls->why() == TlsSealed::refused))
    return;
  state.broker = state.broker || traffic_.brokers().is_kafka(on.server());
  state.pattern.finish();
  Estimate estimate = state.pattern.take(role_of(on, state));
  if (is_one_way(on)) estimate.uncounted = estimate.requests = std::max<std::uint64_t>(estimate.requests, 1);
  listener({on, estimate, true});
}

void Estimates::each_unfinished(const std::function<void(const Estimated&)>& listener) const {
  states_.each([&](const Connection& on, const State& state) {
    State copy = state;
    report_last(on, copy, listener);
  });
}

void Estimates::on_close(const ConversationInfo& c, Stamp /*at*/) {
  Connection& on = traffic_.enter(c);
  State* const state = states_.find(on);
  if (state == nullptr) return;
  if (const Exchange* const request = on.estimated_request) {
    const bool timed = request->api_key == api_key::produce;
    const std::int64_t overdue_ns =
        timed ? std::max<std::int64_t>(0, on.waited_until_ns(traffic_.now.time_ns) - on.due_ns(*request)) : 0;
    emit(NoResponse{traffic_.origin(), *request, overdue_ns, traffic_.is_sure(on, *request)});
  }
  report_last(on, *state, [this](const Estimated& record) { emit(record); });
  on.estimated_request = nullptr;
  states_.erase(on);
}

}  // namespace kparse::model
