// SPDX-License-Identifier: MIT
#include "checks/guarantees/transaction_states.h"

#include "kparse/node.h"

namespace kparse::model::coordinated {
namespace {

// From these versions on, writes add themselves to the transaction, and EndTxn raises the epoch (KIP-890).
constexpr int adding_produce = 12, adding_commit = 5, raising_end = 5;
constexpr std::size_t max_targets = 64, max_issued = 4'096;

std::uint64_t target_key(const Partition& partition) noexcept {
  const TopicRef topic = partition.topic->ref();
  return digest_of(topic.name.empty() ? wire_form(topic) : topic.name, partition.number);
}

template <class F>
void each_target(const TxnCall& call, const F& f) {
  if (call.kind == TxnCall::Kind::add_offsets) f(digest_of(call.group, -1));
  for (const PartitionRef& partition : call.partitions) f(digest_of(partition.topic.name, partition.partition));
}

/// AddPartitionsToTxn v4 and later are meant for brokers, which may use another listener. Some producers send them too.
bool is_from_producer(const TxnCall& call) noexcept {
  return call.kind != TxnCall::Kind::write_markers && (call.kind != TxnCall::Kind::add_partitions || call.version < 4);
}

/// After other errors, the producer may have retried at a broker that the capture lacks.
bool fails_everywhere(std::int16_t error) noexcept {
  return error == error_code::message_too_large || error == error_code::record_list_too_large ||
         error == error_code::invalid_record || error == error_code::invalid_timestamp ||
         error == error_code::topic_authorization_failed;
}

std::string ending(const TxnCall& call) { return call.committed ? "commits a transaction" : "aborts a transaction"; }

std::string confirmation(const Fate& fate) {
  return fate.state == Fate::State::committed ? "confirmed its commit" : "confirmed its abort";
}

}  // namespace

struct TransactionStates::Description {
  std::string_view name, state;
  Identity producer;
  std::int64_t timeout_ms = -1;
  bool detailed = false;  ///< ListTransactions has no epoch, timeout or partitions.
  std::set<std::uint64_t> topics, partitions;
};

TransactionStates::TransactionStates(Model& model) : Check(model), producers_(model.part<Producers>()), ids_(model) {
  model.listen<&TransactionStates::on_requested, &TransactionStates::on_responded, &TransactionStates::on_sent,
               &TransactionStates::on_appended>(this);
  for (const std::int16_t key : {api_key::describe_transactions, api_key::list_transactions})
    coordinators_.on_responses(key, [this](const Response& response) { on_described(response); });
}

TransactionStates::OfId* TransactionStates::state_of(const TransactionalId* name) {
  return name != nullptr && coordinators_.follows(*name) && coordinators_.is_usable() ? &ids_[*name] : nullptr;
}

std::shared_ptr<Fate> TransactionStates::fate_of(const OffsetCommit& commit) {
  const OfId* const state = state_of(producers_.find(commit.transactional_id));
  const bool known = state != nullptr && state->is(Fate::State::open) &&
                     state->producer == Identity{commit.producer_id, commit.producer_epoch};
  return known ? state->fate : nullptr;
}

void TransactionStates::forget(OfId& state) {
  if (state.is(Fate::State::open) || state.is(Fate::State::ending)) state.fate->state = Fate::State::unknown;
  state.fate.reset();
  state.targets.clear();
  state.unadded.reset();
  state.failed.reset();
  state.commit_sent = {};
}

void TransactionStates::open(OfId& state) {
  if (state.is(Fate::State::open)) return;
  forget(state);
  state.fate = std::make_shared<Fate>();
}

TransactionStates::Target* TransactionStates::target(OfId& state, std::uint64_t key) {
  open(state);
  return state.targets.size() < max_targets || state.targets.contains(key) ? &state.targets[key] : nullptr;
}

void TransactionStates::report(const Guarantee& broken, std::string_view name, std::string claim,
                               const Sighting& evidence, std::string fact, Excuses open) {
  history_.report({.guarantee = &broken,
                   .transactional_id = std::string(name),
                   .claim = std::move(claim),
                   .evidence = evidence.at,
                   .fact = std::move(fact),
                   .open = open});
}

void TransactionStates::on_requested(const TxnRequested& requested) {
  const TxnCall& call = requested.call;
  OfId* const state = call.whole ? state_of(requested.transactional_id) : nullptr;
  if (state == nullptr) return;
  const bool current = state->producer == Identity{call.producer_id, call.producer_epoch};
  if (call.kind == TxnCall::Kind::commit_offsets) {
    const Target* const group = current ? target(*state, digest_of(call.group, -1)) : nullptr;
    if (group != nullptr && !group->requested && call.version < adding_commit && !state->unadded)
      state->unadded = std::make_unique<Suspicion>(
          Suspicion{&row::unadded_partition, coordinators_.here(),
                    phrase("committed offsets of ", in_quotes(call.group), " before AddOffsetsToTxn")});
    return;
  }
  if (state->coordinator != requested.server && is_from_producer(call)) {
    forget(*state);
    *state = {};
    state->coordinator = requested.server;
  } else if (call.kind == TxnCall::Kind::init) {
    state->changing = true;
  } else if (current && call.kind == TxnCall::Kind::end) {
    on_end_requested(*state, call);
  } else if (current) {
    // The request may have waited behind a retransmission.
    if (state->unadded && !History::is_before(state->unadded->seen.at, call.first)) state->unadded.reset();
    each_target(call, [&](std::uint64_t key) {
      if (Target* const added = target(*state, key)) added->requested = true;
    });
  }
}

void TransactionStates::on_end_requested(OfId& state, const TxnCall& call) {
  const Sighting boundary = std::exchange(state.boundary, {});
  state.changing = true;
  if (!state.is(Fate::State::open)) return;
  state.fate->state = Fate::State::ending;
  if (call.committed) state.commit_sent = coordinators_.here();
  if (!coordinators_.shares_connection(boundary)) return;
  for (const Suspicion* const fault : {state.unadded.get(), call.committed ? state.failed.get() : nullptr}) {
    if (fault != nullptr && coordinators_.precedes(fault->seen) && History::is_before(boundary.at, fault->seen.at) &&
        coordinators_.saw_all(boundary))
      report(*fault->guarantee, call.transactional_id, ending(call), fault->seen, fault->fact);
  }
}

void TransactionStates::on_responded(const TxnResponded& responded) {
  const TxnCall& call = responded.call;
  if (responded.answer.error != 0 || !call.whole || !is_from_producer(call) ||
      call.kind == TxnCall::Kind::commit_offsets || !coordinators_.is_usable())
    return;
  const bool init = call.kind == TxnCall::Kind::init, end = call.kind == TxnCall::Kind::end;
  if (init) check_unique(responded);
  OfId* const state = state_of(responded.transactional_id);
  if (state == nullptr || state->coordinator != responded.server) return;
  const Identity sender{call.producer_id, call.producer_epoch};
  const Identity granted{responded.answer.producer_id, responded.answer.producer_epoch};
  const Identity next = granted.id >= 0 ? granted : sender;
  if (init) check_taken_over(*state, call, granted);
  if (!init) check_accepted(*state, call);
  if (granted.id >= 0) check_granted(*state, call, granted);
  // A fenced producer's response may come after its successor's.
  if (next.id == state->producer.id && next.epoch < state->producer.epoch && !coordinators_.precedes(state->confirmed))
    return;
  if (init || (sender != state->producer && !(end && sender == state->ender))) {
    forget(*state);
    state->boundary = {};
    state->timeout_ms = call.timeout_ms;
  }
  if (end) on_ended(*state, call);
  state->producer = next;
  state->confirmed = coordinators_.here();
  if (init || end) {
    state->boundary = state->confirmed;
    state->changing = false;
    return;
  }
  state->adds_itself = true;
  if (state->fate && !state->is(Fate::State::open)) return;
  each_target(call, [&](std::uint64_t key) {
    if (Target* const added = target(*state, key)) *added = {true, state->confirmed, added->written};
  });
}

void TransactionStates::check_unique(const TxnResponded& responded) {
  const std::int64_t id = responded.answer.producer_id;
  const std::string_view name = responded.call.transactional_id;
  if (id < 0 || id == responded.call.producer_id || responded.server->shared) return;
  const std::uint64_t server = digest_of(responded.server->key, static_cast<std::int32_t>(traffic_.cluster()));
  const auto [earlier, owner] = std::exchange(issued_[{id, server}], {coordinators_.here(), digest_of(name)});
  if (issued_.size() > max_issued) issued_.erase(issued_.begin());
  if ((name.empty() || owner != digest_of(name)) && coordinators_.precedes(earlier) && coordinators_.is_steady(earlier))
    report(row::unique_producer, name, phrase("gives out producer id ", id), earlier, "gave it to another producer");
}

void TransactionStates::check_granted(const OfId& state, const TxnCall& call, const Identity& granted) {
  if (granted.id != state.producer.id || granted.epoch > state.producer.epoch) return;
  const bool retry = call.producer_id >= 0 && Identity{call.producer_id, call.producer_epoch} != state.producer;
  if ((retry && granted == state.producer) || !coordinators_.precedes(state.confirmed) ||
      !coordinators_.is_steady(state.confirmed))
    return;
  report(row::granted_epoch, call.transactional_id, "gives out " + granted.name(), state.confirmed,
         phrase("had already confirmed epoch ", state.producer.epoch));
}

// The abort and the new producer take one epoch each, which leaves none for a producer that the capture lacks.
void TransactionStates::check_taken_over(const OfId& state, const TxnCall& call, const Identity& granted) {
  const Suspicion* const denial =
      state.is(Fate::State::open) && state.fate->beyond_abort ? state.fate->denial.get() : nullptr;
  const auto is_added = [](const auto& entry) { return static_cast<bool>(entry.second.added); };
  if (denial != nullptr && granted.id == state.producer.id && granted.epoch == state.producer.epoch + 2 &&
      std::ranges::any_of(state.targets, is_added) && coordinators_.precedes(denial->seen) &&
      coordinators_.is_steady(state.confirmed) && coordinators_.saw_all(state.confirmed))
    report(*denial->guarantee, call.transactional_id, "aborts a transaction of " + state.producer.name(), denial->seen,
           denial->fact, denial->open);
}

void TransactionStates::check_accepted(const OfId& state, const TxnCall& call) {
  const Identity sender{call.producer_id, call.producer_epoch};
  if (sender == state.producer || !coordinators_.precedes(state.confirmed) || !coordinators_.is_steady(state.confirmed))
    return;
  if (call.kind == TxnCall::Kind::end && call.version >= raising_end && sender == state.ender) return;  // A retry.
  const bool older = sender.id == state.producer.id && sender.epoch < state.producer.epoch;
  if (older ||
      (!state.changing && coordinators_.shares_connection(state.confirmed) && coordinators_.saw_all(state.confirmed)))
    report(row::fenced_producer, call.transactional_id, "accepts " + sender.name(), state.confirmed,
           "confirmed " + state.producer.name());
}

void TransactionStates::on_ended(OfId& state, const TxnCall& call) {
  using State = Fate::State;
  const Identity sender{call.producer_id, call.producer_epoch};
  const bool same_sender = std::exchange(state.ender, sender) == sender;
  if (state.is(State::open)) return;  // It is a late response about the previous transaction.
  if (same_sender && state.is(call.committed ? State::aborted : State::committed)) {
    const Sighting& ended = state.fate->ended;
    if (coordinators_.precedes(ended) && coordinators_.is_steady(ended) &&
        (call.version >= raising_end ||
         (state.adds_itself && coordinators_.shares_connection(ended) && coordinators_.saw_all(ended))))
      report(row::one_outcome, call.transactional_id, ending(call), ended, confirmation(*state.fate));
  }
  if (!state.is(State::ending)) state.fate = std::make_shared<Fate>();
  Fate& fate = *state.fate;
  // On a new connection, other transactions may have run at another coordinator meanwhile.
  if (fate.state == State::ending && call.version < raising_end && !coordinators_.shares_connection(state.confirmed))
    return forget(state);
  fate.state = call.committed ? State::committed : State::aborted;
  fate.ended = coordinators_.here();
  const std::unique_ptr<Suspicion> denial = std::move(fate.denial);
  if (denial && (call.committed ? History::is_before(denial->seen.at, state.commit_sent.at) : fate.beyond_abort) &&
      coordinators_.saw_all(state.confirmed))
    report(*denial->guarantee, call.transactional_id, phrase(ending(call), " of ", sender.name()), denial->seen,
           denial->fact, denial->open);
}

void TransactionStates::on_sent(const BatchSent& sent) {
  if (!sent.exchange.transactional) return;
  OfId* const state = state_of(producers_.writer());
  if (state == nullptr || state->producer != Identity{sent.batch.producer_id, sent.batch.producer_epoch}) return;
  const bool resent = sent.write != nullptr && sent.write->may_be_resent;
  // A delayed request may belong to a transaction that has ended.
  if (!state->is(Fate::State::open) && (resent || !coordinators_.precedes(state->boundary))) return;
  const std::uint64_t key = target_key(sent.partition);
  Target* const written = target(*state, key);
  if (written == nullptr) return;
  written->written = resent ? Stamp{} : sent.exchange.first;
  if (key == state->failed_target) state->failed.reset();
  if (sent.exchange.version >= adding_produce) {
    state->adds_itself = false;
  } else if (!written->requested && !resent && !state->unadded) {
    state->unadded = std::make_unique<Suspicion>(
        Suspicion{&row::unadded_partition, coordinators_.here(),
                  phrase("wrote to ", partition_name({sent.partition.topic->ref(), sent.partition.number}),
                         " before AddPartitionsToTxn")});
  }
}

void TransactionStates::on_appended(const Appended& appended) {
  if (appended.exchange == nullptr || !appended.exchange->transactional) return;
  const TransactionalId* const name = producers_.writer();
  OfId* const state = state_of(name);
  if (state == nullptr) return;
  const auto found = state->targets.find(target_key(appended.partition));
  const Sighting sent{appended.exchange->first};
  if (found == state->targets.end() || found->second.written != sent.at) return;
  if (appended.error == 0 && !found->second.added && appended.exchange->version >= adding_produce)
    found->second.added = coordinators_.here();
  if (fails_everywhere(appended.error)) {
    state->failed_target = found->first;
    state->failed = std::make_unique<Suspicion>(Suspicion{
        &row::incomplete_transaction, coordinators_.here(),
        phrase("refused its write to ", partition_name({appended.partition.topic->ref(), appended.partition.number}),
               " with ", error_name(appended.error))});
  }
  // A producer that has given up on a request may have repeated it at another broker. A retransmitted response may
  // be the only copy that was captured.
  const Stamp& commit = state->commit_sent.at;
  if (!History::is_before(sent.at, commit) || !History::is_before(commit, history_.here()) ||
      coordinators_.age_ns(sent) > one_second_ns || appended.connection.is_ended() ||
      appended.connection.flow(Side::server).troubles || !coordinators_.saw_all(sent))
    return;
  history_.report({.guarantee = &row::incomplete_transaction,
                   .partition = &appended.partition,
                   .transactional_id = name->name,
                   .claim = "has the result of a write",
                   .evidence = commit,
                   .fact = "had already asked to commit its transaction"});
}

void TransactionStates::on_described(const Response& response) {
  namespace detail = node::describe_transactions_response::transaction_states;
  Description entry;
  std::string_view topic;
  bool failed = false;
  coordinators_.read(response, [&](const FieldValue& value) {
    const Mark mark = field(value.node).mark;
    if (mark == Mark::error) failed = value.number != 0;
    if (mark == Mark::transactional_id) {
      check_description(std::exchange(entry, {}));
      if (!failed) entry.name = text(value.bytes);
      entry.detailed = response.api_key == api_key::describe_transactions;
    }
    if (mark == Mark::producer_id) entry.producer.id = value.number;
    if (mark == Mark::producer_epoch) entry.producer.epoch = static_cast<std::int16_t>(value.number);
    if (mark == Mark::topic) topic = text(value.bytes);
    if (mark == Mark::partition && entry.partitions.size() <= max_targets) {
      entry.topics.insert(digest_of(topic));
      entry.partitions.insert(digest_of(topic, static_cast<std::int32_t>(value.number)));
    }
    if (value.node == detail::transaction_timeout_ms) entry.timeout_ms = value.number;
    if (field(value.node).name == "transactionState") entry.state = text(value.bytes);
  });
  check_description(entry);
}

void TransactionStates::check_description(const Description& described) {
  OfId* const state = state_of(producers_.find(described.name));
  if (state == nullptr || state->coordinator != traffic_.connection->to || state->changing ||
      !coordinators_.precedes(state->confirmed))
    return;
  const auto contradict = [&](std::string claim, const Sighting& evidence, std::string fact, Excuses open = 0) {
    if (coordinators_.is_steady(evidence) && coordinators_.saw_all(evidence))
      report(row::described_transaction, described.name, std::move(claim), evidence, std::move(fact), open);
  };
  if (described.detailed && described.producer.id == state->producer.id &&
      described.producer.epoch < state->producer.epoch)
    return contradict("has " + described.producer.name(), state->confirmed,
                      phrase("confirmed epoch ", state->producer.epoch));
  // The id only changes when it expires, or has used up its epochs. The end of an open transaction rules out both.
  constexpr int last_safe_epoch = INT16_MAX / 2;
  if (described.producer.id != state->producer.id && state->producer.epoch < last_safe_epoch &&
      !state->is(Fate::State::open) && coordinators_.age_ns(state->confirmed) < session_ns)
    return contradict(phrase("has producer id ", described.producer.id), state->confirmed,
                      "confirmed " + state->producer.name(), excuse::expired);
  if (described.producer == state->producer) {
    if (state->timeout_ms > 0 && described.timeout_ms != state->timeout_ms)
      return contradict(phrase("has a timeout of ", described.timeout_ms, " ms"), state->confirmed,
                        phrase("confirmed a producer that had set ", state->timeout_ms, " ms"));
    const bool committed = state->is(Fate::State::committed);
    if ((committed || state->is(Fate::State::aborted)) && (described.state.ends_with(committed ? "Abort" : "Commit") ||
                                                           (state->adds_itself && described.state == "Ongoing")))
      return contradict(phrase("has the transaction as ", described.state), state->fate->ended,
                        confirmation(*state->fate));
  }
  if (!state->is(Fate::State::open) || state->fate->denial) return;
  state->fate->beyond_abort = !described.state.ends_with("Abort") && !described.state.ends_with("Fence");
  if (std::string fact = mismatch(*state, described); !fact.empty())
    state->fate->denial =
        std::make_unique<Suspicion>(Suspicion{&row::described_transaction, coordinators_.here(), std::move(fact)});
}

/// How the description differs from the open transaction, or "".
std::string TransactionStates::mismatch(const OfId& state, const Description& described) const {
  if (described.producer.id != state.producer.id)
    return phrase("described it with producer id ", described.producer.id);
  if (described.detailed && described.producer != state.producer)
    return phrase("described it with epoch ", described.producer.epoch);
  for (const auto& [key, target] : state.targets) {
    if (!coordinators_.precedes(target.added)) continue;
    if (described.state != "Ongoing") return phrase("described it as ", described.state, " while it was open");
    // The response omits the topics that its client may not describe. A key is its topic's digest plus the number.
    const auto above = described.topics.upper_bound(key);
    const bool has_topic = above != described.topics.begin() && key - *std::prev(above) <= INT32_MAX;
    if (has_topic && described.partitions.size() <= max_targets && !described.partitions.contains(key))
      return phrase("described it without a partition that packet ", target.added.at.packet, " had added");
  }
  return {};
}

}  // namespace kparse::model::coordinated
