// SPDX-License-Identifier: MIT
#include "model/producers/transactions.h"

#include "model/error_code.h"

namespace kparse::model {

Transactions::Transactions(Model& model)
    : traffic_(model.part<Connections>()),
      partitions_(model.part<Partitions>()),
      producers_(model.part<Producers>()),
      sequences_(model.part<Sequences>()),
      states_(model),
      witnesses_(model),
      in_flight_(model),
      unpaired_(model),
      written_as_(model),
      max_kept_(model.budget().rows(20'000)),
      open_quota_(model.budget().rows(100'000)),
      loose_quota_(max_kept_) {
  model.add_limit("partitions of open transactions", open_quota_);
  model.add_limit("transactional writes without an outcome", loose_quota_);
  model.listen<&Transactions::on_closed, &Transactions::on_requested, &Transactions::on_responded,
               &Transactions::on_sent, &Transactions::on_appended, &Transactions::on_outcome, &Transactions::join>(
      this);
}

// Undecided writes would keep their partitions and clients from expiring.
void Transactions::expire(std::int64_t before_ns) {
  open_count_ = loose_count_ = unpaired_count_ = 0;
  unpaired_.each([](const Partition& /*partition*/, auto& evidence) { evidence.clear(); });
  states_.each([&](const Producer& producer, State& state) {
    if (producer.seen_ns < before_ns) state = {};
    std::erase_if(state.loose, [&](const auto& entry) { return entry.second.sent_ns < before_ns; });
    open_count_ += state.open.size();
    loose_count_ += state.loose.size();
  });
}

const std::shared_ptr<Transactions::Witness>& Transactions::witness() {
  const Connection& on = *traffic_.connection;
  std::shared_ptr<Witness>& known = witnesses_[on];
  if (!known)
    known = std::make_shared<Witness>(Witness{on.listener, on.any_syn ? on.opened.time_ns : never_ns, on.any_syn});
  return known;
}

void Transactions::lose_requests() {
  const Connection& on = *traffic_.connection;
  std::shared_ptr<Witness>& known = witnesses_[on];
  if (known) known->broken = true;
  known = std::make_shared<Witness>(Witness{on.listener, traffic_.now.time_ns});
}

void Transactions::on_closed(const Closed& closed) {
  // A client that lives on closes a connection after a timeout, or once it is idle: franz-go does so after 20 seconds.
  constexpr std::int64_t idle_close_ns = 10'000'000'000;
  const Connection& on = closed.connection;
  const auto* const known = witnesses_.find(on);
  if (known == nullptr) return;
  const bool may_return = on.is_ended() && (on.closer == on.direction_of(Side::server) || on.responses < on.requests ||
                                            on.ended[on.closer].time_ns - on.active_ns >= idle_close_ns);
  (may_return ? (*known)->broken : (*known)->closed) = true;
}

std::uint32_t Transactions::key_of(const Partition& partition) const noexcept {
  const Ref<Partition>* const written = written_as_.find(partition);
  return written != nullptr && *written != nullptr ? (*written)->index : partition.index;
}

TxnWrites* Transactions::open_writes(State& state, const Place& place, const TxnWrites& first) {
  if (const auto found = state.open.find(place); found != state.open.end()) return &found->second;
  if (!open_quota_.has_room(open_count_)) return nullptr;
  ++open_count_;
  return &state.open.emplace(place, first).first->second;
}

// Without room, a producer's lowest writes stay unknown.
void Transactions::add_loose(State& state, TxnWrites writes) {
  const bool has_room = loose_quota_.has_room(loose_count_);
  loose_count_ -= state.loose.size();
  if (!has_room && !state.loose.empty()) state.loose.erase(state.loose.begin());
  const std::tuple key(writes.epoch, key_of(*writes.partition), writes.last_offset, writes.client->number);
  state.loose.emplace(key, std::move(writes));
  loose_count_ += state.loose.size();
}

void Transactions::separate(State& state) {
  if (state.witness) state.missed_epoch = state.epoch;
  open_count_ -= state.open.size();
  for (auto& [place, writes] : std::exchange(state.open, {})) {
    // The newest of them may have been sent in a later transaction, and refused.
    writes.last_sequence = writes.first_sequence;
    if (writes.last_offset >= 0) add_loose(state, std::move(writes));
  }
  state.witness.reset();
  state.begun_ns = INT64_MAX;
  state.commits = 0;
  state.unconfirmed.reset();
}

void Transactions::take_open(State& state, TxnEnded& ended) {
  if (std::exchange(state.begun_ns, INT64_MAX) != INT64_MAX) ended.open_epoch = state.epoch;
  open_count_ -= state.open.size();
  for (auto& [place, writes] : std::exchange(state.open, {})) ended.writes.push_back(std::move(writes));
  state.commits = 0;
}

void Transactions::take_epoch(State& state, std::int16_t epoch, std::vector<TxnWrites>* taken) {
  for (auto next = state.loose.lower_bound({epoch, 0, 0, 0}); next != state.loose.end() && next->second.epoch == epoch;
       --loose_count_) {
    auto node = state.loose.extract(next++);
    if (taken != nullptr) taken->push_back(std::move(node.mapped()));
  }
}

void Transactions::on_requested(const TxnRequested& request) {
  using Kind = TxnCall::Kind;
  const TxnCall& call = request.call;
  if (!call.whole) return lose_requests();
  if (request.producer == nullptr || request.connection.info->proxy_leg || request.is_by_broker() ||
      call.kind == Kind::init || call.kind == Kind::commit_offsets)
    return;
  State& state = states_[*request.producer];
  if (call.producer_epoch < state.epoch) return;
  const std::pair step(call.kind, call.kind == Kind::end && call.committed);
  // A producer adds a partition once in each transaction.
  const auto is_written = [&](const PartitionRef& added) {
    const Partition* const partition = state.open.empty() ? nullptr : partitions_.of(added.topic, added.partition);
    if (partition == nullptr) return false;
    const auto found = state.open.lower_bound({key_of(*partition), 0});
    return found != state.open.end() && found->first.first == key_of(*partition) && found->second.last_offset >= 0;
  };
  const bool continues = call.producer_epoch == state.epoch && state.witness &&
                         (!state.is_ending() || call.kind == Kind::end) &&
                         (state.is_watched() || state.unconfirmed == step ||
                          (state.is_unbroken() && state.witness->server == request.connection.listener));
  if (!continues) {
    separate(state);
    state.epoch = call.producer_epoch;
    state.witness = witness();
    state.since_ns = call.first.time_ns;
    adopt_writes(state);
  }
  if (std::ranges::any_of(call.partitions, is_written)) {
    separate(state);
    state.since_ns = call.first.time_ns;
  }
  if (std::exchange(state.only_granted, false) || !state.is_watched()) state.witness = witness();
  state.moved = false;
  state.unconfirmed = step;
  if (step.second) ++state.commits;
}

// A capture that begins within a transaction has this connection from the start, and so would have an earlier EndTxn.
// But the coordinator may also have moved to it, so nothing may suggest several transactions.
void Transactions::adopt_writes(State& state) {
  constexpr std::int64_t usual_timeout_ns = 60'000'000'000;
  // A connection that was seen to open would have had the request that added their partitions.
  if (state.missed_epoch == state.epoch || state.witness->from_syn) return;
  const std::int64_t since_ns = std::max(state.witness->since_ns, traffic_.now.time_ns - usual_timeout_ns);
  std::map<Place, TxnWrites> open;
  for (auto next = state.loose.lower_bound({state.epoch, 0, 0, 0});
       next != state.loose.end() && next->second.epoch == state.epoch; ++next) {
    const TxnWrites& writes = next->second;
    if (writes.sent_ns < since_ns ||
        !open.try_emplace({std::get<1>(next->first), writes.client->number}, writes).second)
      return;
  }
  take_epoch(state, state.epoch);
  if (!open.empty()) state.begun_ns = traffic_.now.time_ns;
  open_count_ += open.size();
  state.open = std::move(open);
  state.since_ns = since_ns;
}

void Transactions::on_responded(const TxnResponded& response) {
  using Kind = TxnCall::Kind;
  constexpr std::int16_t first_with_new_epochs = 5;
  const TxnCall& call = response.call;
  if (!call.whole || response.is_by_broker() || call.kind == Kind::commit_offsets) return;
  if (call.kind == Kind::write_markers) return on_markers(response);
  if (response.transactional_id == nullptr) return;
  State* const state =
      response.producer != nullptr && !response.connection.info->proxy_leg ? states_.find(*response.producer) : nullptr;
  // The response to a request that timed out may come after its retry has ended that transaction.
  const bool current = state != nullptr && call.kind != Kind::init && call.producer_epoch == state->epoch &&
                       call.first.time_ns >= state->since_ns;
  if (response.answer.error != 0) {
    if (current) on_refused(*state, response);
    return;
  }
  if (current) state->unconfirmed.reset();
  if (call.kind == Kind::init) {
    if (state != nullptr && state->witness && state->witness->server != response.connection.listener) separate(*state);
    if (state != nullptr) fence(*response.producer, *state);
  } else if (call.kind != Kind::end) {
    if (current) state->begun_ns = std::min(state->begun_ns, response.at.time_ns);
  } else if (response.producer != nullptr) {
    TxnEnded ended{*response.producer, TxnEnded::Evidence::end_txn, call.committed, &response};
    if (current) {
      take_open(*state, ended);
      state->since_ns = call.first.time_ns;
    }
    if (state != nullptr && call.version >= first_with_new_epochs)
      take_epoch(*state, call.producer_epoch, &ended.writes);
    emit(ended);
  }
  if (response.granted == nullptr || response.connection.info->proxy_leg) return;
  State& next = states_[*response.granted];
  if (call.kind == Kind::end && response.answer.producer_epoch <= next.epoch) return;
  separate(next);
  next.epoch = response.answer.producer_epoch;
  next.witness = witness();
  next.since_ns = call.first.time_ns;
  next.moved = false;
  next.only_granted = call.kind == Kind::init;
}

void Transactions::on_refused(State& state, const TxnResponded& response) {
  using namespace error_code;
  const std::int16_t error = response.answer.error;
  const bool commit = response.call.kind == TxnCall::Kind::end && response.call.committed;
  if (commit && state.commits > 0 && (fences_producer(error) || error == concurrent_transactions)) --state.commits;
  if (fences_producer(error)) fence(*response.producer, state);
  if (error == not_coordinator || error == coordinator_not_available) state.moved = true;
}

void Transactions::fence(const Producer& producer, State& state) {
  if (!state.is_unbroken() || state.commits > 0) return separate(state);
  TxnEnded ended{producer, TxnEnded::Evidence::fenced, false};
  take_open(state, ended);
  if (ended.open_epoch >= 0 || !ended.writes.empty()) emit(ended);
}

void Transactions::on_sent(const ProducerSent& sent) {
  if (!sent.batch.transactional || sent.client == nullptr || sent.connection.info->proxy_leg) return;
  TxnSpan batch = TxnSpan::of(sent.batch, 0);
  batch.first_offset = batch.last_offset = -1;
  if (sent.write != nullptr) in_flight_[*sent.write] = {&sent.producer, batch};
  State& state = states_[sent.producer];
  state.unnamed = sent.partition.topic->name.empty();
  (void)written_as_[sent.partition];
  constexpr std::int16_t first_that_adds = 12;
  state.adds_itself = sent.exchange.version >= first_that_adds;
  // Otherwise AddPartitionsToTxn comes first. So it went over a connection that the capture lacks.
  if (batch.epoch == state.epoch && !state.adds_itself && std::exchange(state.only_granted, false)) separate(state);
  if (batch.epoch != state.epoch || !state.is_watched() || state.is_ending() || sent.duplicate ||
      sent.exchange.first.time_ns < state.since_ns)
    return;
  const Place place(key_of(sent.partition), sent.client->number);
  if (TxnWrites* const all = open_writes(state, place, {batch, &sent.partition, sent.client, sent.server, ++serials_}))
    all->last_sequence = std::max(all->last_sequence, batch.last_sequence);
}

void Transactions::on_appended(const Appended& appended) {
  appended_serial_ = 0;
  const InFlight* const flight = appended.write != nullptr ? in_flight_.find(*appended.write) : nullptr;
  if (flight == nullptr || appended.client == nullptr) return;
  State& state = states_[*flight->producer];
  const std::int16_t epoch = flight->batch.epoch;
  if (fences_producer(appended.error) && epoch == state.epoch) return fence(*flight->producer, state);
  if (appended.error != 0 || appended.base_offset < 0 || sequences_.acknowledged_before()) return;

  const std::int64_t sent_ns = appended.exchange->first.time_ns;
  const Place place(key_of(appended.partition), appended.client->number);
  const auto open = state.open.find(place);
  const bool is_late =
      state.is_ending() && (open == state.open.end() || open->second.last_sequence < flight->batch.last_sequence);
  if (epoch > state.epoch || (epoch == state.epoch && (!state.is_watched() || is_late))) separate(state);
  TxnWrites writes{flight->batch, &appended.partition, appended.client, appended.server, ++serials_};
  TxnWrites* const watched =
      epoch == state.epoch && state.witness && sent_ns >= state.since_ns ? open_writes(state, place, writes) : nullptr;
  if (watched != nullptr) {
    state.begun_ns = std::min(state.begun_ns, appended.at.time_ns);
  } else if (auto before = state.loose.extract({epoch, place.first, appended.base_offset - 1, place.second})) {
    writes = std::move(before.mapped());
    --loose_count_;
  }
  TxnWrites& all = watched != nullptr ? *watched : writes;
  if (all.last_offset < 0) {
    all.first_offset = appended.base_offset;
    all.sent_ns = sent_ns;
  } else {
    all.adjacent = all.adjacent && appended.base_offset - 1 == all.last_offset;
    all.first_offset = std::min(all.first_offset, appended.base_offset);
  }
  all.last_offset = std::max(all.last_offset, saturated_sum(appended.base_offset, appended.records - 1));
  all.last_sequence = std::max(all.last_sequence, flight->batch.last_sequence);
  all.records = saturated_sum(all.records, appended.records);
  appended_serial_ = all.serial;
  if (watched == nullptr) add_loose(state, std::move(writes));
}

}  // namespace kparse::model
