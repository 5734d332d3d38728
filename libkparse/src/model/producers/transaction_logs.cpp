// SPDX-License-Identifier: MIT
// Decides transactional writes by what their logs show: markers, and the responses to read_committed consumers.
#include "model/producers/transactions.h"

namespace kparse::model {
namespace {

/// A marker has its transaction's epoch, or the next one after a timeout and with KIP-890.
std::array<std::int16_t, 2> epochs_before(std::int16_t marker_epoch) noexcept {
  return {marker_epoch, static_cast<std::int16_t>(marker_epoch - 1)};
}

}  // namespace

bool Transactions::has_written(const State& state, std::int16_t epoch, std::int64_t before_ns) noexcept {
  const auto loose = state.loose.lower_bound({epoch, 0, 0, 0});
  return (state.epoch == epoch && state.begun_ns <= before_ns) ||
         (loose != state.loose.end() && loose->second.epoch == epoch && loose->second.sent_ns <= before_ns);
}

// A leader gets every marker of a coordinator on one connection, and takes no write of the next transaction before it.
void Transactions::on_markers(const TxnResponded& response) {
  const TxnCall& call = response.call;
  const Producer* const producer = producers_.of_marker(call.producer_id);
  if (producer == nullptr) return;
  TxnEnded ended{*producer, TxnEnded::Evidence::written_marker, call.committed, &response};
  if (State* const state = states_.find(*producer)) {
    // An operator's abort, as by kafka-transactions.sh, ends the transaction in one partition only.
    if (response.client != nullptr && response.client->id.starts_with("adminclient-")) separate(*state);
    const bool ends_open = state->begun_ns <= call.first.time_ns && response.answer.error == 0 &&
                           std::ranges::count(epochs_before(call.producer_epoch), state->epoch) > 0;
    if (ends_open && call.committed && state->commits == 0) separate(*state);
    Witness& from = *witness();
    if (from.markers_since_ns.size() >= max_kept_) from.markers_since_ns.clear();
    const auto [known, is_first] = from.markers_since_ns.try_emplace(call.producer_id, call.first.time_ns);
    const std::int16_t epoch =
        epochs_before(call.producer_epoch)[has_written(*state, call.producer_epoch, call.first.time_ns) ? 0 : 1];
    bool refused = response.answer.error != 0;
    for (const PartitionResult& result : response.answer.partitions) {
      refused = refused || result.error != 0;
      const Partition* const partition = result.error == 0 ? partitions_.of(result.topic, result.partition) : nullptr;
      if (partition == nullptr) continue;
      const auto begin = state->loose.lower_bound({epoch, key_of(*partition), 0, 0});
      const auto end = state->loose.lower_bound({epoch, key_of(*partition) + 1, 0, 0});
      // Before its first marker here, the producer may have had another coordinator.
      const bool sole =
          is_first && end != begin && std::next(begin) == end && begin->second.adjacent && state->missed_epoch != epoch;
      const std::int64_t since_ns = sole ? from.since_ns : known->second;
      for (bool more = end != begin; more && std::prev(end)->second.sent_ns >= since_ns; --loose_count_) {
        const auto last = std::prev(end);
        // Writes that the capture lacks went to another leader, and so may a marker have.
        more = last != begin &&
               std::prev(last)->second.first_sequence + std::prev(last)->second.records == last->second.first_sequence;
        ended.writes.push_back(std::move(state->loose.extract(last).mapped()));
      }
    }
    // With KIP-890 an epoch has one transaction, so the marker need not name the topic as the writes did.
    if (call.committed && state->adds_itself && epoch != call.producer_epoch) take_epoch(*state, epoch, &ended.writes);
    if (refused) known->second = call.first.time_ns;  // Its retry may go to another leader.
    end_by_marker(*state, call.producer_epoch, ends_open, ended);
  }
  emit(ended);
}

void Transactions::on_outcome(const OutcomeFetched& fetched) {
  const bool marker = fetched.marker_offset >= 0;
  const std::int64_t id = fetched.batches.producer_id;
  const Producer* const producer = marker ? producers_.of_marker(id) : producers_.find(id);
  if (producer == nullptr) return;
  TxnEnded ended{*producer, TxnEnded::Evidence::fetched, fetched.committed, nullptr, &fetched};
  if (State* const state = states_.find(*producer); state != nullptr && (state->witness || !state->loose.empty())) {
    apply(*state, fetched, ended);
    const Topic& topic = *fetched.partition->topic;
    if (ended.writes.empty() && (topic.name.empty() || !topic.has_id) && topic.name.empty() != state->unnamed &&
        unpaired_count_ < max_kept_) {
      unpaired_[*fetched.partition].emplace_back(producer, fetched);
      ++unpaired_count_;
    }
  }
  if (marker || !ended.writes.empty()) emit(ended);
}

void Transactions::apply(State& state, const OutcomeFetched& fetched, TxnEnded& ended) {
  const TxnSpan& batches = fetched.batches;
  const bool marker = fetched.marker_offset >= 0;
  const std::int64_t from = batches.first_offset >= 0 ? batches.first_offset : fetched.marker_offset;
  const std::int64_t to = marker ? fetched.marker_offset : saturated_sum(batches.last_offset, std::int64_t{1});
  const std::uint32_t key = key_of(*fetched.partition);
  const auto epochs =
      batches.epoch >= 0 ? std::array{batches.epoch, batches.epoch} : epochs_before(fetched.marker_epoch);
  const auto touches = [&](const TxnWrites& writes) {
    return writes.last_offset >= from - 1 && writes.first_offset < to;
  };

  bool ends_open = false;
  if (const auto open = state.open.lower_bound({key, 0}); open != state.open.end() && open->first.first == key) {
    const TxnWrites& writes = open->second;
    ends_open = writes.last_offset >= 0 && touches(writes) && std::ranges::count(epochs, writes.epoch) > 0;
    // Either shows that the capture lacks an EndTxn.
    if (ends_open && ((marker && writes.last_offset >= to) || (fetched.committed && state.commits == 0)))
      separate(state);
  }
  for (const std::int16_t epoch : epochs) {
    const auto end = state.loose.lower_bound({epoch, key + 1, 0, 0});
    for (auto next = state.loose.lower_bound({epoch, key, from - 1, 0}); next != end && touches(next->second);) {
      const auto found = next++;
      const TxnWrites& writes = found->second;
      const bool inside = writes.first_offset >= from && writes.last_offset < to;
      if (!inside && !writes.adjacent) continue;
      state.missed_epoch = epoch;
      ended.writes.push_back(std::move(state.loose.extract(found).mapped()));
      --loose_count_;
    }
  }
  end_by_marker(state, fetched.marker_epoch, ends_open, ended);
}

void Transactions::end_by_marker(State& state, std::int16_t marker_epoch, bool ends_open, TxnEnded& ended) {
  const std::int16_t before = epochs_before(marker_epoch)[1];
  // Only the coordinator's abort takes the next epoch unless the producer has asked for an end.
  const bool timed_out =
      !ended.committed && before == state.epoch && before >= 0 && state.is_unbroken() && state.commits == 0;
  if (state.witness && (ends_open || timed_out)) take_open(state, ended);
  // A commit takes the next epoch only with KIP-890, where an epoch has one transaction.
  if (ended.committed && std::ranges::count(ended.writes, before, &TxnWrites::epoch) > 0)
    take_epoch(state, before, &ended.writes);
}

void Transactions::join(const PartitionsJoined& partitions) {
  if (written_as_.find(partitions.merged) != nullptr) written_as_[partitions.kept] = &partitions.merged;
  for (const Partition* const partition : {&partitions.kept, &partitions.merged}) {
    auto* const waiting = unpaired_.find(*partition);
    if (waiting == nullptr) continue;
    unpaired_count_ -= waiting->size();
    for (auto& [producer, fetched] : std::exchange(*waiting, {})) {
      TxnEnded ended{*producer, TxnEnded::Evidence::fetched, fetched.committed};
      fetched.partition = &partitions.kept;
      apply(states_[*producer], fetched, ended);
      if (!ended.writes.empty()) emit(ended);
    }
  }
}

}  // namespace kparse::model
