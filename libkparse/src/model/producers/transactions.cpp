// SPDX-License-Identifier: MIT
#include "model/producers/transactions.h"

#include "kparse/api_key.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

Transaction::Request request_of(const TxnCall& call) noexcept {
  using enum Transaction::Request;
  if (call.kind == TxnCall::Kind::end) return call.committed ? commit : abort;
  return call.kind == TxnCall::Kind::add_offsets ? add_offsets : add_partitions;
}

}  // namespace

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
  open_count_ = loose_count_ = unpaired_count_ = decided_count_ = 0;
  unpaired_.each([](const Partition& /*partition*/, auto& evidence) { evidence.clear(); });
  states_.each([&](const Producer& producer, State& state) {
    if (producer.seen_ns < before_ns) state = {};
    std::erase_if(state.loose, [&](const auto& entry) { return entry.second.sent_ns < before_ns; });
    open_count_ += state.open.size();
    loose_count_ += state.loose.size();
    decided_count_ += state.decided.size();
  });
}

Transactions::Shared Transactions::State::find(std::int16_t epoch, std::int64_t sent_ns) const {
  for (const Shared* const one : {&current, &previous})
    if (*one && (*one)->epoch == epoch && (*one)->since_ns <= sent_ns) return *one;
  return nullptr;
}

bool Transactions::is_open(const Transaction& transaction) const noexcept {
  constexpr std::int64_t short_timeout_ns = 10'000'000'000;  // Kafka Streams' transaction.timeout.ms.
  if (transaction.state != Transaction::State::open || transaction.is_in_doubt()) return false;
  // While the capture has the coordinator, only a timeout can have ended it unseen.
  return lost_ns_ < transaction.active_ns ||
         (transaction.is_unbroken(traffic_.now.time_ns) && lost_ns_ < transaction.since_ns + short_timeout_ns);
}

// Beyond the limit, all share one entry.
std::int64_t& Transactions::lossy_opened_ns() {
  const Connection& on = *traffic_.connection;
  const std::hash<std::string_view> hash;
  std::size_t key = 31 * hash(on.client_host()) + hash(on.server());
  if (lossy_opened_ns_.size() >= max_kept_ && !lossy_opened_ns_.contains(key)) key = 0;
  return lossy_opened_ns_.try_emplace(key, never_ns).first->second;
}

const std::shared_ptr<TxnWitness>& Transactions::witness() {
  const Connection& on = *traffic_.connection;
  std::shared_ptr<TxnWitness>& known = witnesses_[on];
  if (!known)
    known = std::make_shared<TxnWitness>(
        TxnWitness{.server = on.listener, .since_ns = on.any_syn ? on.opened.time_ns : never_ns});
  if (known->lossy_opened_ns == nullptr) known->lossy_opened_ns = &lossy_opened_ns();
  return known;
}

// A request that is cut may not even show its producer.
void Transactions::end_request(const ConversationInfo& /*c*/, const Request& request, const Error& /*error*/) {
  if (!traffic_.whole && request.api_key >= api_key::init_producer_id && request.api_key <= api_key::end_txn &&
      request.api_key != api_key::offset_for_leader_epoch)
    lose_requests();
}

void Transactions::on_gap(const ConversationInfo& /*c*/, const Gap& gap) {
  lost_ns_ = std::max(traffic_.now.time_ns, gap.at.time_ns);
  if (!gap.cut) lose_requests();
}

void Transactions::lose_requests() {
  const Connection& on = *traffic_.connection;
  lost_ns_ = std::max(lost_ns_, traffic_.now.time_ns);
  std::shared_ptr<TxnWitness>& known = witnesses_[on];
  if (known) known->state = TxnWitness::State::lossy;
  if (on.any_syn) lossy_opened_ns() = std::max(lossy_opened_ns(), on.opened.time_ns);
  known = std::make_shared<TxnWitness>(TxnWitness{.server = on.listener, .since_ns = traffic_.now.time_ns});
}

void Transactions::on_closed(const Closed& closed) {
  // A client that lives on closes a connection after a timeout, or once it is idle: franz-go does so after 20 seconds.
  constexpr std::int64_t idle_close_ns = 10'000'000'000;
  const Connection& on = closed.connection;
  const auto* const known = witnesses_.find(on);
  if (known == nullptr) return;
  const bool may_return = on.is_ended() && (on.closer == on.direction_of(Side::server) || on.responses < on.requests ||
                                            on.ended[on.closer].time_ns - on.active_ns >= idle_close_ns);
  (*known)->state = may_return ? TxnWitness::State::interrupted : TxnWitness::State::closed;
  // Saved events may have no segments.
  (*known)->closed_ns = on.is_ended() ? on.ended[on.closer].time_ns : closed.at.time_ns;
}

Transaction& Transactions::begin(State& state, std::int16_t epoch, std::int64_t since_ns, bool after_end) {
  using enum Transaction::State;
  const Shared next = std::make_shared<Transaction>();
  next->series = next->number = ++numbers_;
  next->epoch = epoch;
  next->active_ns = next->since_ns = since_ns;
  if (const Shared last = state.current) {
    set_aside(state);
    if (last->epoch == epoch) {
      const bool was_idle = last->is_decided() && last->asked_to_end();
      if (last->state == empty || was_idle)
        next->idle_ns = was_idle ? last->active_ns : last->idle_ns;
      else if (!after_end)
        next->series = last->series;
    }
    if (last->state != empty) state.previous = last;
    if (!last->is_over()) last->state = unknown;
  }
  state.offsets_serial = 0;
  return *(state.current = next);
}

Transactions::Shared Transactions::enter(State& state, std::int16_t epoch, std::int64_t sent_ns, bool adds_itself) {
  using enum Transaction::State;
  Shared last = state.current;
  if (!last || epoch > last->epoch) {
    begin(state, epoch, last ? sent_ns : never_ns).witness = last && last->is_lossy() ? last->witness : nullptr;
  } else if (epoch < last->epoch || sent_ns < last->since_ns) {
    return state.find(epoch, sent_ns);
  } else if (last->fenced_at.packet != 0 || (last->is_over() && sent_ns < last->active_ns)) {
    return last;
  } else if (last->state == empty) {
    // AddPartitionsToTxn comes first unless the step adds itself. So it went over a connection that the capture lacks.
    if (adds_itself && last->is_watched(sent_ns))
      last->state = open;
    else
      begin(state, epoch, sent_ns);
  } else if (last->is_decided() && last->is_watched(sent_ns)) {
    begin(state, epoch, sent_ns).witness = last->witness;
    state.current->witnessed_ns = last->witnessed_ns;
    state.current->indivisible = true;
  } else if (last->is_over() || last->asked_to_end() || (last->indivisible && !last->is_watched(sent_ns))) {
    // After a loss, it stays in doubt until the producer's next request to its coordinator.
    begin(state, epoch, sent_ns).witness = last->is_lossy() ? last->witness : nullptr;
  }
  state.current->active_ns = std::max(state.current->active_ns, sent_ns);
  state.current->end_raises_epoch = state.current->end_raises_epoch || adds_itself;
  return state.current;
}

// Whether a request to the coordinator belongs to the current transaction, whose epoch it has.
bool Transactions::continues(State& state, Transaction::Request request) {
  using enum Transaction::State;
  const Transaction& current = *state.current;
  const bool ends = request >= Transaction::Request::commit;
  if (current.fenced_at.packet != 0) return true;
  // A request is not sent again on a connection that has had its response.
  const bool answered_here =
      current.asked_to_end() && current.witness == witness() && current.active_ns > current.witnessed_ns;
  if (current.is_over())
    return ends && !answered_here && current.state == (request == Transaction::Request::abort ? aborted : committed);
  if (!current.indivisible || !current.witness) return !current.witness && adopt_writes(state);
  if (current.asked_to_end() && !ends) return false;
  if (current.unconfirmed == request && (ends || !current.is_lossy())) return true;
  if (current.is_lossy()) return false;
  return current.witness->state == TxnWitness::State::open ||
         (current.is_unbroken(traffic_.now.time_ns) && current.witness->server == traffic_.connection->listener);
}

void Transactions::on_requested(const TxnRequested& request) {
  using Kind = TxnCall::Kind;
  constexpr std::int16_t first_that_adds_offsets = 5;
  const TxnCall& call = request.call;
  const std::int64_t sent_ns = call.first.time_ns;
  step_ = {};
  if (!call.whole) return lose_requests();
  if (request.connection.info->proxy_leg || request.is_by_broker()) return;
  if (call.kind == Kind::init) {
    const TransactionalId* const id = request.transactional_id;
    if (id == nullptr || id->producer == nullptr) return;
    if (const Shared& current = states_[*id->producer].current) ++current->inits;
    return;
  }
  if (request.producer == nullptr) return;
  State& state = states_[*request.producer];
  if (call.kind == Kind::commit_offsets || (state.current && call.producer_epoch < state.current->epoch)) {
    step_.transaction = enter(state, call.producer_epoch, sent_ns, call.version >= first_that_adds_offsets);
    return;
  }
  const Transaction::Request step = request_of(call);
  const bool same_epoch = state.current && state.current->epoch == call.producer_epoch;
  // A producer adds nothing once it has asked for the end, and adds a partition once in each transaction.
  const bool adds = same_epoch && call.kind != Kind::end && state.current->fenced_at.packet == 0;
  const bool after_end = adds && state.current->asked_to_end();
  const auto is_written = [&](const PartitionRef& added) { return has_written(state, added); };
  const bool missed_end = adds && !after_end && std::ranges::any_of(call.partitions, is_written);
  if (missed_end) set_aside(state, true);
  if (!same_epoch || after_end || missed_end || !continues(state, step))
    begin(state, call.producer_epoch, sent_ns, after_end).indivisible = true;
  step_.transaction = state.current;
  Transaction& current = *state.current;
  current.witness = witness();
  current.witnessed_ns = sent_ns;
  if (current.is_over()) return;
  current.state = call.kind == Kind::end ? Transaction::State::ending : Transaction::State::open;
  current.active_ns = sent_ns;
  current.unconfirmed = step;
  if (step == Transaction::Request::commit) ++current.commits;
}

void Transactions::on_responded(const TxnResponded& response) {
  using Kind = TxnCall::Kind;
  const TxnCall& call = response.call;
  const bool succeeded = response.answer.error == 0;
  step_ = {};
  // The part of a response that was cut off may have had an error code.
  if (!call.whole || !traffic_.whole) return;
  if (call.kind == Kind::write_markers) return on_markers(response);
  if (response.connection.info->proxy_leg || (call.kind == Kind::init && response.transactional_id == nullptr)) return;
  if (response.producer != nullptr) {
    State& state = states_[*response.producer];
    // The response to a request that timed out may come after its retry has ended that transaction.
    const Shared found = call.kind == Kind::init ? state.current
                         : response.is_by_broker() && succeeded
                             ? enter(state, call.producer_epoch, call.first.time_ns, true)
                             : state.find(call.producer_epoch, call.first.time_ns);
    const bool is_own = found && !response.is_by_broker() && call.kind != Kind::commit_offsets;
    if (call.kind == Kind::init) {
      if (found) on_init(state, response);
    } else if (!succeeded) {
      if (found && found == state.current && !response.is_by_broker()) on_refused(state, response);
    } else if (call.kind == Kind::end) {
      on_ended(state, found, response);
    } else if (found) {
      if (is_own && found->unconfirmed == request_of(call)) found->unconfirmed = Transaction::Request::none;
      found->begun_ns = std::min(found->begun_ns, response.at.time_ns);
    }
    step_.transaction = found;
  }
  if (response.granted == nullptr) return;
  State& state = states_[*response.granted];
  if (call.kind == Kind::end && state.current && response.answer.producer_epoch <= state.current->epoch) return;
  Transaction& next = begin(state, response.answer.producer_epoch, call.first.time_ns, true);
  next.state = Transaction::State::empty;
  next.idle_ns = traffic_.at.time_ns;
  next.witness = witness();
  next.witnessed_ns = call.first.time_ns;
  next.indivisible = true;
}

void Transactions::on_ended(State& state, const Shared& transaction, const TxnResponded& response) {
  constexpr std::int16_t first_with_new_epochs = 5;
  const TxnCall& call = response.call;
  TxnEnded ended{*response.producer, TxnEnded::Evidence::end_txn, call.committed, &response};
  if (transaction && transaction->is_decided()) {
    if (call.committed == (transaction->state == Transaction::State::committed)) ended.number = transaction->decided_as;
  } else if (transaction && transaction->indivisible) {
    take_whole(state, transaction, ended);
  }
  if (transaction) {
    transaction->unconfirmed = request_of(call);
    if (transaction->witness == witness()) transaction->active_ns = traffic_.at.time_ns;
  }
  if (call.version >= first_with_new_epochs) take_epoch(state, call.producer_epoch, ended);
  conclude(state, ended);
  emit(ended);
}

void Transactions::on_refused(State& state, const TxnResponded& response) {
  using namespace error_code;
  const std::int16_t error = response.answer.error;
  Transaction& current = *state.current;
  const bool ends = response.call.kind == TxnCall::Kind::end;
  if (ends && response.call.committed && current.commits > 0 &&
      (fences_producer(error) || error == concurrent_transactions))
    --current.commits;
  // A request that adds to a transaction may as well be the first of the next one.
  const bool continues_it = ends || response.call.kind == TxnCall::Kind::commit_offsets;
  if (fences_producer(error))
    return fence(*response.producer, state, continues_it && current.is_watched(traffic_.now.time_ns));
  if (current.is_over() || response.call.kind == TxnCall::Kind::commit_offsets) return;
  if (error == not_coordinator || error == coordinator_not_available)
    current.witness = std::make_shared<TxnWitness>(TxnWitness{TxnWitness::State::interrupted});
  // A transactional id expires only without an open transaction. (TransactionCoordinator.endTransaction)
  const bool is_over = error == invalid_txn_state || error == invalid_producer_id_mapping;
  if (ends) current.state = is_over ? Transaction::State::unknown : Transaction::State::open;
}

void Transactions::on_init(State& state, const TxnResponded& response) {
  Transaction& current = *state.current;
  const TxnAnswer& answer = response.answer;
  if (answer.error == error_code::concurrent_transactions && current.inits > 0) {
    --current.inits;
    current.delayed_init = true;
  }
  if (answer.error != 0) return;
  const bool only_offsets = !state.loose.empty() && state.loose.begin()->second.partition == nullptr;
  if (!current.witness && only_offsets && adopt_writes(state)) {
    current.witness = witness();
    current.witnessed_ns = response.call.first.time_ns;
  }
  if (current.witness && current.witness->server != response.connection.listener)
    current.witness = std::make_shared<TxnWitness>(TxnWitness{TxnWitness::State::interrupted});
  // The epochs of two producer ids cannot be compared.
  const bool skips_epoch = response.granted == response.producer && current.is_fenced_by(answer.producer_epoch);
  fence(*response.producer, state, skips_epoch && current.is_unbroken(traffic_.now.time_ns));
}

void Transactions::fence(const Producer& producer, State& state, bool shows_abort) {
  Transaction& current = *state.current;
  if (current.fenced_at.packet != 0 || current.is_decided() || current.state == Transaction::State::empty) return;
  current.fenced_first = traffic_.first;
  current.fenced_at = traffic_.at;
  const bool cannot_be_committed = shows_abort && current.indivisible && current.commits == 0 && !current.is_over();
  if (!cannot_be_committed || current.begun_ns == INT64_MAX) {
    current.state = Transaction::State::unknown;
    return;
  }
  TxnEnded ended{producer, TxnEnded::Evidence::fenced, false};
  take_whole(state, state.current, ended);
  conclude(state, ended);
  emit(ended);
}

}  // namespace kparse::model
