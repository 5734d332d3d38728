// SPDX-License-Identifier: MIT
#include "model/core/failures.h"

#include "kparse/node.h"
#include "model/error_code.h"
#include "protocol/decode/read_fields.h"

namespace kparse::model {
namespace {

// Beyond these limits, a failure has fewer facts.
constexpr std::size_t max_clients_of_entity = 8, max_servers_of_client = 256, max_errors_of_response = 256;

constexpr std::int64_t least_patience_ms = 900, least_idle_ms = 900;

constexpr std::int64_t whole_ms(std::int64_t ns) noexcept { return ns / 1'000'000; }

/// The client's value for this entity. Null if there is no room.
template <class E, class T>
T* client_entry(Slot<E, std::map<std::uint64_t, T>>& slot, const E* entity, const Client* client) {
  if (entity == nullptr || client == nullptr) return nullptr;
  auto& values = slot[*entity];
  return values.size() < max_clients_of_entity || values.contains(client->number) ? &values[client->number] : nullptr;
}

template <class E, class T>
const T* find_client_entry(const Slot<E, std::map<std::uint64_t, T>>& slot, const E* entity, const Client* client) {
  const auto* const values = entity != nullptr && client != nullptr ? slot.find(*entity) : nullptr;
  if (values == nullptr) return nullptr;
  const auto found = values->find(client->number);
  return found != values->end() ? &found->second : nullptr;
}

void add_request_facts(Failure& failure, const Connection& on, const Exchange& request, std::int64_t failed_ns) {
  failure.set(Fact::api, request.api_key);
  failure.set(Fact::correlation_id, request.correlation_id);
  if (request.known) failure.set(Fact::bytes, request.size);
  if (request.timeout_ms >= 0) failure.set(Fact::acks, request.acks);
  failure.set_known(Fact::timeout_ms, request.timeout_ms);
  failure.set(Fact::wait_ms, on.allowed_wait_ms(request));
  failure.set_known(Fact::elapsed_ms, whole_ms(failed_ns - request.first.time_ns));
}

/// A client that exits does not wait for long, and a server's idle timeout does not follow a request at once.
bool interrupts_work(const Connection& closed, const Exchange* request) noexcept {
  const std::int64_t end_ns = closed.ended[closed.closer].time_ns;
  if (closed.closer == closed.direction_of(Side::client))
    return request != nullptr && request->whole && whole_ms(end_ns - request->completed.time_ns) >= least_patience_ms;
  const std::int64_t sent_ns = closed.last_request.time_ns;
  return request != nullptr || (closed.served && sent_ns <= end_ns && whole_ms(end_ns - sent_ns) < least_idle_ms);
}

}  // namespace

Failures::Failures(Model& model)
    : traffic_(model.part<Connections>()),
      partitions_(model.part<Partitions>()),
      groups_(model.part<Groups>()),
      lifetimes_(interest_in({node::sasl_authenticate_response::session_lifetime_ms})),
      clients_(model),
      connections_(model),
      writers_(model),
      transactions_(model),
      log_starts_(model),
      members_(model) {
  model.listen<&Failures::on_txn_request, &Failures::on_txn_response, &Failures::on_writing, &Failures::on_written,
               &Failures::on_sent, &Failures::on_group_response>(this);
}

Failure Failures::of_error(std::int16_t code, const Topic* topic, std::int32_t partition) const {
  auto found = errors_.find({code, topic, partition});
  if (found == errors_.end()) found = errors_.find({code, nullptr, -1});
  Failure failure = found != errors_.end() ? found->second : Failure();
  failure.set(Fact::time_ms, whole_ms(traffic_.now.time_ns));
  failure.set(Fact::error, code);
  if (traffic_.exchange == nullptr) return failure;
  add_request_facts(failure, *traffic_.connection, *traffic_.exchange, traffic_.first.time_ns);
  if (const Writer* const writer = writers_.find(*traffic_.exchange); writer != nullptr && writer->id >= 0)
    add_producer(failure, *writer);
  return failure;
}

std::optional<Failure> Failures::of_close(const Connection& closed) const {
  const OfConnection* const state = connections_.find(closed);
  if (state == nullptr || closed.closer < 0 || closed.lost[0] || closed.lost[1] || !closed.server_seen)
    return std::nullopt;
  const Exchange* const request = state->interrupted.get();
  if (!interrupts_work(closed, request)) return std::nullopt;
  const std::int64_t end_ns = closed.ended[closed.closer].time_ns;
  Failure failure;
  failure.set(Fact::time_ms, whole_ms(end_ns));
  if (request != nullptr) add_request_facts(failure, closed, *request, end_ns);
  if (request != nullptr && !request->whole) failure.set(Fact::unfinished, 1);
  if (closed.closer == closed.direction_of(Side::client)) failure.set(Fact::by_client, 1);
  if (closed.active_ns != never_ns) failure.set_known(Fact::silence_ms, whole_ms(end_ns - closed.active_ns));
  if (closed.from_syn) failure.set_known(Fact::age_ms, whole_ms(end_ns - closed.opened.time_ns));
  failure.set(Fact::requests, static_cast<std::int64_t>(closed.requests));
  // A broker reads a request only after it has handled the previous one.
  if (const std::int64_t since_ns = end_ns - state->acks_0_ns; !failure.has(Fact::by_client) &&
                                                               state->acks_0_ns >= closed.last_response_ns &&
                                                               whole_ms(since_ns) < least_idle_ms)
    failure.set(Fact::after_acks_0, 1);
  // A login may fail although earlier ones have succeeded, and is allowed after the session has expired.
  if (request != nullptr && request->purpose == Purpose::setup) return failure;
  // With acks=0, a broker closes to refuse an earlier write, and the accepted sizes are not known.
  const bool unacknowledged = request != nullptr && request->serial > closed.responses;
  if (state->successes != nullptr && !unacknowledged) failure.set(Fact::accepted_bytes, state->successes->largest);
  if (state->successes != nullptr && state->successes->admitted) failure.set(Fact::admitted, 1);
  if (state->lifetime_ms > 0) {
    failure.set(Fact::limit_ms, state->lifetime_ms);
    failure.set(Fact::used_ms,
                whole_ms((request != nullptr ? request->first : closed.last_request).time_ns - state->login_ns));
  } else if (closed.sasl_seen && closed.served) {
    // Before SaslAuthenticate v1, a session expires although the client was given no lifetime.
    failure.set_known(Fact::used_ms, failure[Fact::age_ms]);
  }
  return failure;
}

std::int64_t Failures::session_lifetime_ms(const Connection& on) const noexcept {
  const OfConnection* const state = connections_.find(on);
  return state != nullptr ? state->lifetime_ms : 0;
}

[[gnu::noinline]] void Failures::find_successes(const Connection& on, OfConnection& state) {
  state.successes = &state.own;
  if (on.from == nullptr) return;
  auto& servers = clients_[*on.from].servers;
  if (std::cmp_greater_equal(std::ranges::distance(servers), max_servers_of_client)) return;
  const std::size_t server = std::hash<std::string_view>{}(on.server());
  const auto known = std::ranges::find(servers, server, &Successes::server);
  state.successes = known != servers.end() ? &*known : &servers.emplace_front(Successes{server});
  state.owner = on.from;
}

void Failures::begin_response(const ConversationInfo& /*c*/, const Response& response) {
  if (!errors_.empty()) errors_.clear();
  const Exchange* const request = traffic_.exchange;
  if (request == nullptr) return;
  const Connection& on = *traffic_.connection;
  OfConnection& state = connections_[on];
  if (state.successes == nullptr) find_successes(on, state);
  state.successes->largest = std::max(state.successes->largest, request->size);
  if (on.served) state.successes->admitted = true;
  if (on.sasl_seen) read_lifetime(response, state);
  // A broker does not notice the client's close until it has responded.
  if (on.closer >= 0 && on.closer == on.direction_of(Side::client) &&
      traffic_.first.time_ns > on.ended[on.closer].time_ns)
    interrupt(on, *request);
}

[[gnu::noinline]] void Failures::read_lifetime(const Response& response, OfConnection& state) {
  constexpr std::int64_t longest_login_ms = 5'000;
  const std::int64_t sent_ns = traffic_.exchange->first.time_ns;
  if (response.api_key == api_key::sasl_authenticate && response.known && response.api != nullptr) {
    state.lifetime_ms = read_field(lifetimes_.require(*response.api->response, response.version), response.body).number;
    state.login_ns = sent_ns;
  } else if (traffic_.purpose != Purpose::setup &&
             whole_ms(sent_ns - state.login_ns) - longest_login_ms > state.lifetime_ms) {
    state.lifetime_ms = 0;  // This server does not enforce it.
  }
}

void Failures::on_unanswered(const ConversationInfo& /*c*/, std::uint64_t /*serial*/) {
  const Connection& on = *traffic_.connection;
  if (traffic_.exchange != nullptr && on.closer >= 0 && traffic_.exchange->serial >= on.first_sure)
    interrupt(on, *traffic_.exchange);
}

[[gnu::noinline]] void Failures::interrupt(const Connection& on, const Exchange& request) {
  OfConnection& state = connections_[on];
  if (state.interrupted || request.first.time_ns > on.ended[on.closer].time_ns) return;
  state.interrupted = std::make_unique<Exchange>(request);
  if (state.successes == nullptr) find_successes(on, state);
}

void Failures::on_gap(const ConversationInfo& /*c*/, const Gap& /*gap*/) {
  if (const Client* const client = traffic_.connection->from) clients_[*client].gap_ns = traffic_.now.time_ns;
}

bool Failures::is_complete_since(std::int64_t time_ns) const noexcept {
  const Client* const client = traffic_.connection->from;
  const OfClient* const state = client != nullptr ? clients_.find(*client) : nullptr;
  return state != nullptr && state->gap_ns < time_ns;
}

Failure* Failures::add_error(std::int16_t code, const Topic* topic, std::int32_t partition) {
  if (code == 0 || traffic_.exchange == nullptr || errors_.size() >= max_errors_of_response) return nullptr;
  const auto [entry, added] = errors_.try_emplace({code, topic, partition});
  return added ? &entry->second : nullptr;
}

void Failures::on_writing(const TxnWriting& writing) { writers_[*traffic_.exchange].name = &writing.transactional_id; }

void Failures::on_sent(const BatchSent& sent) {
  if (!sent.exchange.answer_expected) connections_[sent.connection].acks_0_ns = sent.exchange.first.time_ns;
  if (!sent.batch.transactional) return;
  Writer& writer = writers_[sent.exchange];
  writer.id = sent.batch.producer_id;
  writer.epoch = sent.batch.producer_epoch;
}

void Failures::extend(Transaction& transaction) const {
  if (transaction.begun_ns == never_ns || transaction.ending_ns != never_ns)
    transaction.begun_ns = traffic_.first.time_ns;
  transaction.ending_ns = never_ns;
}

void Failures::on_written(const TxnWritten& written) {
  if (Transaction* const open = client_entry(transactions_, &written.transactional_id, written.client)) extend(*open);
}

void Failures::on_txn_request(const TxnRequested& request) {
  if (request.call.kind != TxnCall::Kind::end) return;
  Transaction* const open = client_entry(transactions_, request.transactional_id, request.client);
  if (open != nullptr && open->ending_ns == never_ns) open->ending_ns = request.call.first.time_ns;
}

void Failures::on_txn_response(const TxnResponded& response) {
  const TxnCall& call = response.call;
  // A broker's request may be about several producers.
  if (!call.whole || response.connection.inter_broker || call.kind == TxnCall::Kind::write_markers) return;
  const bool init = call.kind == TxnCall::Kind::init;
  if (Failure* const failure = add_error(response.answer.error)) {
    add_producer(*failure, {response.transactional_id, call.producer_id, call.producer_epoch});
    if (response.answer.error == error_code::invalid_transaction_timeout && init)
      failure->set(Fact::limit_ms, call.timeout_ms);
  }
  Transaction* const known = client_entry(transactions_, response.transactional_id, response.client);
  if (known == nullptr) return;
  // The capture may lack the new coordinator.
  if (response.answer.error == error_code::not_coordinator) *known = {};
  if (response.answer.error != 0) return;
  if (!init && call.kind != TxnCall::Kind::end) return extend(*known);
  known->begun_ns = known->ending_ns = never_ns;
  if (init) known->timeout_ms = call.timeout_ms;
  if (response.answer.producer_id < 0) return;
  known->granted_id = response.answer.producer_id;
  known->granted_epoch = response.answer.producer_epoch;
  known->granted_ns = traffic_.first.time_ns;
}

void Failures::add_producer(Failure& failure, const Writer& writer) const {
  failure.set(Fact::producer_id, writer.id);
  failure.set(Fact::producer_epoch, writer.epoch);
  const auto* const known = find_client_entry<TransactionalId>(transactions_, writer.name, traffic_.connection->from);
  if (known == nullptr) return;
  if (is_complete_since(known->granted_ns)) {
    failure.set(Fact::granted_id, known->granted_id);
    failure.set(Fact::granted_epoch, known->granted_epoch);
  }
  // With another epoch, the request does not belong to the transaction that was timed.
  if (known->timeout_ms <= 0 || !is_complete_since(known->begun_ns) || writer.id != known->granted_id ||
      writer.epoch != known->granted_epoch)
    return;
  const std::int64_t until_ns = known->ending_ns != never_ns ? known->ending_ns : traffic_.exchange->first.time_ns;
  failure.set(Fact::limit_ms, known->timeout_ms);
  failure.set_known(Fact::used_ms, whole_ms(until_ns - known->begun_ns));
}

void Failures::on_group_response(const GroupResponse& response) {
  const GroupCall& call = response.call;
  if (Failure* const failure = call.whole ? add_error(response.answer.error) : nullptr) {
    add_member(*failure, response.member, call.generation);
    if (response.answer.error == error_code::illegal_generation) failure->set(Fact::generation, call.generation);
    if (response.answer.error == error_code::invalid_session_timeout)
      failure->set_known(Fact::limit_ms, call.session_timeout_ms);
  }
  if (response.client != nullptr && response.answer.error == 0)
    clients_[*response.client].group = std::hash<std::string_view>()(call.group);
  if (response.member == nullptr) return;
  Membership& known = members_[*response.member];
  known.heard_ns = traffic_.first.time_ns;
  known.connection = response.connection.number;
  if (leaves(call)) known = {};
  if (response.answer.error != 0) return;
  if (response.answer.generation >= 0) known.generation = response.answer.generation;
  if (call.session_timeout_ms > 0) known.timeout_ms = call.session_timeout_ms;
}

void Failures::on_offset_commit(const OffsetCommit& commit) {
  Failure* const failure =
      is_fencing(commit.error) || commit.error == error_code::stale_member_epoch ? add_error(commit.error) : nullptr;
  if (failure == nullptr) return;
  const Group* const group = groups_.find(commit.group);
  add_member(*failure, group != nullptr ? groups_.find(*group, commit.member) : nullptr, commit.generation);
  if (commit.error == error_code::illegal_generation) failure->set(Fact::generation, commit.generation);
  if (!commit.member.empty() || commit.generation != -1) return;
  failure->set(Fact::generation, -1);
  const Client* const client = traffic_.connection->from;
  if (const OfClient* const state = client != nullptr ? clients_.find(*client) : nullptr;
      state != nullptr && state->group == std::hash<std::string_view>()(commit.group))
    failure->set(Fact::former_member, 1);
}

void Failures::add_member(Failure& failure, const Member* member, std::int32_t generation) const {
  failure.set_known(Fact::generation, generation);
  const Membership* const known = member != nullptr ? members_.find(*member) : nullptr;
  const Connection& on = *traffic_.connection;
  if (known == nullptr || known->connection != on.number || on.lost[0] || on.lost[1]) return;
  failure.set_known(Fact::granted_generation, known->generation);
  if (known->timeout_ms <= 0) return;
  failure.set(Fact::limit_ms, known->timeout_ms);
  failure.set_known(Fact::used_ms, whole_ms(traffic_.exchange->first.time_ns - known->heard_ns));
}

// An earlier start of the log is still a lower bound, while an earlier end says nothing.
void Failures::on_offset_listed(const OffsetListed& listed) {
  constexpr std::int64_t earliest = -2;
  if (listed.error != 0 || listed.asked != earliest) return;
  const Partition* const partition = partitions_.of(listed.topic, listed.partition);
  if (std::int64_t* const start = client_entry(log_starts_, partition, traffic_.connection->from))
    *start = listed.offset;
}

void Failures::on_partition_fetched(const PartitionFetched& fetched) {
  if (fetched.error != error_code::offset_out_of_range) [[likely]]
    return;
  const Partition* const partition = partitions_.of(fetched.topic, fetched.partition);
  Failure* const failure =
      partition != nullptr ? add_error(fetched.error, partition->topic, partition->number) : nullptr;
  if (failure == nullptr) return;
  failure->set_known(Fact::offset, fetched.asked_offset);
  // A server that does not fill in the bounds sends -1 or 0.
  if (fetched.high_watermark > 0) {
    failure->set_known(Fact::log_start, fetched.log_start_offset);
    failure->set(Fact::log_end, fetched.high_watermark);
  } else if (const std::int64_t* const start = find_client_entry(log_starts_, partition, traffic_.connection->from)) {
    failure->set_known(Fact::log_start, *start);
  }
}

}  // namespace kparse::model
