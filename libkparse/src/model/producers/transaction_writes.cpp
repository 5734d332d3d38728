// SPDX-License-Identifier: MIT
// Keeps the writes and committed offsets of transactions until they have an outcome.
#include "model/producers/transactions.h"

namespace kparse::model {
namespace {

std::uint64_t sender_of(const TxnWrites& writes) noexcept {
  return writes.client != nullptr ? writes.client->number : 0;
}

}  // namespace

std::uint32_t Transactions::key_of(const Partition* partition) const noexcept {
  if (partition == nullptr) return offsets_key;
  const Ref<Partition>* const written = written_as_.find(*partition);
  return written != nullptr && *written != nullptr ? (*written)->index : partition->index;
}

TxnWrites* Transactions::open_writes(State& state, const TxnWrites& first) {
  if (first.transaction != state.current || !state.current->indivisible || state.current->is_over()) return nullptr;
  const Place place(key_of(first.partition), sender_of(first));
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
  const std::tuple key(writes.epoch, key_of(writes.partition), writes.last_offset, sender_of(writes));
  Transaction& transaction = *writes.transaction;
  if (has_room && transaction.indivisible && !transaction.is_decided()) transaction.set_aside.push_back(key);
  state.loose.emplace(key, std::move(writes));
  loose_count_ += state.loose.size();
}

void Transactions::set_aside(State& state, bool divide) {
  Transaction& current = *state.current;
  if (current.is_decided()) return;
  if (current.witness) state.missed_epoch = current.epoch;
  const bool may_lack_end = current.is_lossy() && !current.asked_to_end();
  if (divide || may_lack_end) current.indivisible = false;
  open_count_ -= state.open.size();
  for (auto& [place, writes] : std::exchange(state.open, {})) {
    // The newest of them may have been sent in a later transaction, and refused.
    if (!current.indivisible) writes.last_sequence = writes.first_sequence;
    if (writes.last_offset >= 0) add_loose(state, std::move(writes));
  }
}

void Transactions::take_whole(State& state, const Shared& transaction, TxnEnded& ended) {
  if (std::ranges::find(ended.whole, transaction) != ended.whole.end()) return;
  ended.whole.push_back(transaction);
  for (const Transaction::WritesKey& key : std::exchange(transaction->set_aside, {})) {
    const auto found = state.loose.find(key);
    if (found == state.loose.end() || found->second.transaction != transaction) continue;
    ended.writes.push_back(std::move(state.loose.extract(found).mapped()));
    --loose_count_;
  }
  if (transaction != state.current) return;
  open_count_ -= state.open.size();
  for (auto& [place, writes] : std::exchange(state.open, {})) ended.writes.push_back(std::move(writes));
}

// With KIP-890 an epoch has one transaction.
void Transactions::take_epoch(State& state, std::int16_t epoch, TxnEnded& ended) {
  for (auto next = state.loose.lower_bound({epoch, 0, 0, 0}); next != state.loose.end() && next->second.epoch == epoch;
       --loose_count_)
    ended.writes.push_back(std::move(state.loose.extract(next++).mapped()));
  for (const Shared& one : {state.previous, state.current})
    if (one && one->epoch == epoch && !one->is_decided()) take_whole(state, one, ended);
}

bool Transactions::has_written(const State& state, const PartitionRef& added) {
  if (state.current->is_decided() || (state.open.empty() && state.loose.empty())) return false;
  const Partition* const partition = partitions_.of(added.topic, added.partition);
  if (partition == nullptr) return false;
  const std::uint32_t key = key_of(partition);
  if (const auto open = state.open.lower_bound({key, 0}); open != state.open.end() && open->first.first == key)
    return open->second.last_offset >= 0;
  const auto after = state.loose.lower_bound({state.current->epoch, key + 1, 0, 0});
  return after != state.loose.begin() && std::get<1>(std::prev(after)->first) == key &&
         std::prev(after)->second.transaction == state.current;
}

// A capture that begins within a transaction has this connection from the start, and so would have an earlier EndTxn.
// But the coordinator may also have moved to it, so nothing may suggest several transactions.
bool Transactions::adopt_writes(State& state) {
  constexpr std::int64_t usual_timeout_ns = 60'000'000'000;
  Transaction& current = *state.current;
  const std::int64_t since_ns = std::max(witness()->since_ns, traffic_.now.time_ns - usual_timeout_ns);
  const auto first = state.loose.lower_bound({current.epoch, 0, 0, 0});
  if (state.missed_epoch == current.epoch) return false;
  auto next = first;
  std::map<Place, TxnWrites> open;
  for (; next != state.loose.end() && next->second.epoch == current.epoch; ++next) {
    const TxnWrites& writes = next->second;
    if (writes.sent_ns < since_ns || !writes.adjacent ||
        !open.try_emplace({std::get<1>(next->first), sender_of(writes)}, writes).second)
      return false;
  }
  state.loose.erase(first, next);
  loose_count_ -= open.size();
  open_count_ += open.size();
  state.open = std::move(open);
  current.indivisible = true;
  return true;
}

void Transactions::on_sent(const ProducerSent& sent) {
  constexpr std::int16_t first_that_adds = 12;
  if (step_.transaction) step_ = {};
  if (!sent.batch.transactional || sent.client == nullptr || sent.connection.info->proxy_leg) return;
  State& state = states_[sent.producer];
  state.unnamed = sent.partition.topic->name.empty();
  state.adds_itself = sent.exchange.version >= first_that_adds;
  (void)written_as_[sent.partition];
  TxnSpan batch = TxnSpan::of(sent.batch, 0);
  batch.first_offset = batch.last_offset = -1;
  // A retry belongs where its first attempt does.
  const Attempt* const first = sent.write != nullptr ? sequences_.first_attempt(*sent.write) : nullptr;
  const std::int64_t sent_ns = (first != nullptr ? first->first : sent.exchange.first).time_ns;
  Shared transaction = sent.duplicate ? state.find(batch.epoch, sent_ns) : nullptr;
  if (!transaction) transaction = enter(state, batch.epoch, sent.exchange.first.time_ns, state.adds_itself);
  if (!transaction) return;
  step_.transaction = transaction;
  if (sent.write != nullptr) in_flight_[*sent.write] = {&sent.producer, transaction, batch};
  if (sent.duplicate) return;
  if (TxnWrites* const all =
          open_writes(state, {batch, transaction, &sent.partition, sent.client, sent.server, ++numbers_, 0, sent_ns}))
    all->last_sequence = std::max(all->last_sequence, batch.last_sequence);
}

void Transactions::on_appended(const Appended& appended) {
  if (step_.transaction) step_ = {};
  const InFlight* const flight = appended.write != nullptr ? in_flight_.find(*appended.write) : nullptr;
  if (flight == nullptr || appended.client == nullptr) return;
  State& state = states_[*flight->producer];
  const Shared& transaction = flight->transaction;
  // An attempt whose retry has succeeded can reach the log after the commit.
  if (fences_producer(appended.error) && transaction == state.current)
    fence(*flight->producer, state, !sequences_.acknowledged_before() && transaction->is_watched(traffic_.now.time_ns));
  step_.transaction = transaction;
  if (appended.error != 0 || appended.base_offset < 0 || sequences_.acknowledged_before()) return;

  const std::int64_t sent_ns = appended.exchange->first.time_ns;
  transaction->begun_ns = std::min(transaction->begun_ns, appended.at.time_ns);
  TxnWrites writes{flight->batch, transaction, &appended.partition, appended.client, appended.server, ++numbers_};
  TxnWrites* const open = open_writes(state, writes);
  const auto before =
      state.loose.find({writes.epoch, key_of(&appended.partition), appended.base_offset - 1, sender_of(writes)});
  if (open == nullptr && before != state.loose.end() && before->second.transaction == transaction &&
      !transaction->indivisible) {
    writes = std::move(state.loose.extract(before).mapped());
    --loose_count_;
  }
  TxnWrites& all = open != nullptr ? *open : writes;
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
  step_.serial = all.serial;
  if (open == nullptr) add_loose(state, std::move(writes));
}

void Transactions::on_offset_commit(const OffsetCommit& commit) {
  if (step_.transaction) step_ = {};
  if (!commit.transactional || traffic_.connection->info->proxy_leg) return;
  const Producer* const producer = producers_.of(commit.transactional_id, commit.producer_id);
  if (producer == nullptr) return;
  State& state = states_[*producer];
  const std::int16_t epoch = commit.producer_epoch;
  // Saved series have no epochs and no requests, but the ends that any part has seen.
  if (epoch < 0 && (!state.current || state.current->is_over()))
    begin(state, epoch, commit.first.time_ns).indivisible = true;
  const Shared transaction = state.find(epoch, commit.first.time_ns);
  step_.transaction = transaction;
  if (!transaction || transaction->is_decided() || !commit.answered || commit.error != 0) return;

  transaction->begun_ns = std::min(transaction->begun_ns, traffic_.now.time_ns);
  const auto serial = static_cast<std::int64_t>(++numbers_);
  TxnWrites offsets{
      {producer->id, epoch, -1, -1, serial, serial}, transaction, {}, {}, {}, numbers_, 0, commit.first.time_ns};
  TxnWrites* all = open_writes(state, offsets);
  const auto loose = state.loose.find({epoch, offsets_key, state.offsets_serial, 0});
  if (all == nullptr && loose != state.loose.end() && loose->second.transaction == transaction) all = &loose->second;
  // The response to an attempt that timed out may come after a later transaction has begun.
  const std::int64_t newest_ns = std::max(all != nullptr ? all->sent_ns : never_ns,
                                          state.decided.empty() ? never_ns : state.decided.rbegin()->second.last_ns);
  if (!transaction->indivisible && offsets.sent_ns < newest_ns) return;
  if (all != nullptr) {
    all->adjacent = all->adjacent && all->sent_ns == offsets.sent_ns;
    step_.serial = all->serial;
  } else {
    state.offsets_serial = step_.serial = offsets.serial;
    add_loose(state, std::move(offsets));
  }
}

}  // namespace kparse::model
