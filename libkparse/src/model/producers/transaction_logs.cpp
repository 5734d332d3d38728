// SPDX-License-Identifier: MIT
// Decides transactional writes by what their logs show: markers, and the responses to read_committed consumers.
#include "model/producers/transactions.h"

namespace kparse::model {
namespace {

/// The newest epoch up to `most` in which the producer has writes without an outcome, or -1. A marker has the epoch of
/// its transaction or a higher one: the next after a timeout and with KIP-890, and Kafka 4.0.0 adds two (KAFKA-19367).
template <class State>
std::int16_t newest_epoch(const State& state, int most, std::int64_t before_ns) noexcept {
  const Transaction& current = *state.current;
  if (most < 0) return -1;
  if (current.epoch <= most && !current.is_decided() && current.begun_ns <= before_ns) return current.epoch;
  const auto after = state.loose.upper_bound({static_cast<std::int16_t>(most), UINT32_MAX, 0, 0});
  if (after == state.loose.begin()) return -1;
  const std::int16_t epoch = std::prev(after)->second.epoch;
  const bool is_later = state.loose.lower_bound({epoch, 0, 0, 0})->second.sent_ns > before_ns;
  return is_later && epoch == most ? newest_epoch(state, most - 1, INT64_MAX) : epoch;
}

}  // namespace

void Transactions::on_markers(const TxnResponded& response) {
  const Producer* const producer = producers_.of_marker(response.call.producer_id);
  if (producer == nullptr) return;
  TxnEnded ended{*producer, TxnEnded::Evidence::written_marker, response.call.committed, &response};
  if (State* const state = states_.find(*producer); state != nullptr && state->current) apply(*state, response, ended);
  emit(ended);
}

// A leader gets every marker of a coordinator on one connection, and takes no write of the next transaction before it.
void Transactions::apply(State& state, const TxnResponded& response, TxnEnded& ended) {
  const TxnCall& call = response.call;
  const Transaction& current = *state.current;
  std::int16_t epoch = newest_epoch(state, call.producer_epoch, call.first.time_ns);
  if (call.committed && epoch < call.producer_epoch - 1) epoch = -1;
  const bool ends_current =
      current.epoch == epoch && current.begun_ns <= call.first.time_ns && response.answer.error == 0;
  // An operator's abort, as by kafka-transactions.sh, ends the transaction in one partition only.
  if ((response.client != nullptr && response.client->id.starts_with("adminclient-")) ||
      (ends_current && call.committed && current.commits == 0 && current.is_watched(traffic_.now.time_ns)))
    set_aside(state, true);
  else if (ends_current && !current.is_unbroken(traffic_.now.time_ns) && !current.asked_to_end())
    set_aside(state);
  const bool is_open = !state.open.empty() || current.is_unbroken(traffic_.now.time_ns) || current.asked_to_end();

  TxnWitness& from = *witness();
  if (from.markers_since_ns.size() >= max_kept_) from.markers_since_ns.clear();
  const auto [known, is_first] = from.markers_since_ns.try_emplace(call.producer_id, call.first.time_ns);
  bool refused = response.answer.error != 0;
  for (const PartitionResult& result : response.answer.partitions) {
    refused = refused || result.error != 0;
    const bool offsets = result.topic.name == "__consumer_offsets";
    const Partition* const partition = offsets ? nullptr : partitions_.of(result.topic, result.partition);
    if (offsets) state.offsets_serial = 0;
    if (result.error != 0 || (partition == nullptr && !offsets)) continue;
    const auto begin = state.loose.lower_bound({epoch, key_of(partition), 0, 0});
    const auto end = state.loose.lower_bound({epoch, key_of(partition) + 1, 0, 0});
    // Before its first marker here, the producer may have had another coordinator.
    const bool sole =
        is_first && end != begin && std::next(begin) == end && begin->second.adjacent && state.missed_epoch != epoch;
    const std::int64_t since_ns = sole ? from.since_ns : known->second;
    for (bool more = end != begin; more && std::prev(end)->second.sent_ns >= since_ns; --loose_count_) {
      const auto last = std::prev(end);
      // Writes that the capture lacks went to another leader, and so may a marker have.
      more = last != begin &&
             std::prev(last)->second.first_sequence + std::prev(last)->second.records == last->second.first_sequence;
      ended.writes.push_back(std::move(state.loose.extract(last).mapped()));
    }
  }
  if (refused) known->second = call.first.time_ns;  // Its retry may go to another leader.
  const std::size_t marked = ended.writes.size();
  // With KIP-890 the marker need not name the topic as the writes did.
  if (call.committed && state.adds_itself && epoch >= 0 && epoch != call.producer_epoch)
    take_epoch(state, epoch, ended);
  end_by_marker(state, call.producer_epoch, ends_current && is_open, ended);
  conclude(state, ended, marked);
  // Otherwise it is most likely that of the transaction that has just ended.
  const Shared& last = current.is_decided() ? state.current : state.previous;
  if (ended.number == 0 && last && last->is_decided() && last->epoch <= call.producer_epoch &&
      call.committed == (last->state == Transaction::State::committed))
    ended.number = last->decided_as;
}

void Transactions::on_outcome(const OutcomeFetched& fetched) {
  const bool marker = fetched.marker_offset >= 0;
  const std::int64_t id = fetched.batches.producer_id;
  const Producer* const producer = marker ? producers_.of_marker(id) : producers_.find(id);
  if (producer == nullptr) return;
  TxnEnded ended{*producer, TxnEnded::Evidence::fetched, fetched.committed, nullptr, &fetched};
  State* const state = states_.find(*producer);
  if (state != nullptr && state->current && (!state->current->is_decided() || !state->loose.empty())) {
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
  const std::uint32_t key = key_of(fetched.partition);
  const auto epochs = batches.epoch >= 0
                          ? std::array{batches.epoch, batches.epoch}
                          : std::array{fetched.marker_epoch, newest_epoch(state, fetched.marker_epoch - 1, INT64_MAX)};
  const auto touches = [&](const TxnWrites& writes) {
    return writes.last_offset >= from - 1 && writes.first_offset < to;
  };

  bool ends_current = false;
  if (const auto open = state.open.lower_bound({key, 0}); open != state.open.end() && open->first.first == key) {
    const TxnWrites& writes = open->second;
    const Transaction& current = *state.current;
    ends_current = writes.last_offset >= 0 && touches(writes) && std::ranges::count(epochs, writes.epoch) > 0;
    // Either shows that the capture lacks an EndTxn that it should have.
    const bool disproved = (marker && writes.last_offset >= to) ||
                           (fetched.committed && current.commits == 0 && current.is_watched(traffic_.now.time_ns));
    if (ends_current && (disproved || current.is_in_doubt())) set_aside(state, disproved);
  }
  for (const std::int16_t epoch : epochs) {
    const auto end = state.loose.lower_bound({epoch, key + 1, 0, 0});
    for (auto next = state.loose.lower_bound({epoch, key, from - 1, 0}); next != end && touches(next->second);) {
      const auto found = next++;
      const TxnWrites& writes = found->second;
      const bool inside = writes.first_offset >= from && writes.last_offset < to;
      if (marker && writes.last_offset >= to) writes.transaction->indivisible = false;
      if (!inside && !writes.adjacent && !writes.transaction->indivisible) continue;
      state.missed_epoch = epoch;
      ended.writes.push_back(std::move(state.loose.extract(found).mapped()));
      --loose_count_;
    }
  }
  const std::size_t marked = marker ? ended.writes.size() : 0;
  end_by_marker(state, fetched.marker_epoch, ends_current, ended);
  conclude(state, ended, marked);
}

void Transactions::end_by_marker(State& state, std::int16_t marker_epoch, bool ends_current, TxnEnded& ended) {
  for (std::size_t n = 0; n < ended.writes.size(); ++n)
    if (const Shared one = ended.writes[n].transaction; one->indivisible && !one->is_decided())
      take_whole(state, one, ended);
  Transaction& current = *state.current;
  const bool superseded = marker_epoch > current.epoch && current.epoch >= 0;
  // Only the coordinator's abort takes a higher epoch unless the producer has asked for an end.
  const bool timed_out = !ended.committed && superseded && current.is_unbroken(traffic_.now.time_ns) &&
                         current.commits == 0 && current.begun_ns != INT64_MAX;
  // After a commit whose response is missing, a still higher epoch is that of a later transaction.
  const bool may_be_later = current.commits > 0 && marker_epoch > current.epoch + 1 && ended.fetched == nullptr;
  if (current.indivisible && !current.is_decided() && ((ends_current && !may_be_later) || timed_out))
    take_whole(state, state.current, ended);
  // A commit takes the next epoch only with KIP-890.
  const auto before = static_cast<std::int16_t>(marker_epoch - 1);
  if (ended.committed && std::ranges::count(ended.writes, before, &TxnWrites::epoch) > 0)
    take_epoch(state, before, ended);
  if (superseded && current.fenced_at.packet == 0 && std::ranges::count(ended.whole, state.current) > 0)
    current.fenced_at = traffic_.at;
}

// Nothing links the markers of different partitions, or a marker and an EndTxn after a gap in the evidence. So
// neighbours of one series with the same outcome count as one transaction, unless a marker lies between them.
Transactions::Decided& Transactions::find_decided(State& state, const TxnEnded& ended, std::size_t marked,
                                                  std::int64_t first_ns) {
  const std::uint64_t series = (ended.whole.empty() ? ended.writes.front().transaction : ended.whole.front())->series;
  const auto is_alike = [&](const Decided& other) {
    return other.series == series && other.committed == ended.committed;
  };
  const auto after = state.decided.upper_bound(first_ns);
  if (after != state.decided.begin() && is_alike(std::prev(after)->second)) {
    Decided& before = std::prev(after)->second;
    const auto follows_marker = [&](const TxnWrites& writes) {
      const auto marker = before.markers.find(key_of(writes.partition));
      return marker != before.markers.end() && writes.first_offset > marker->second;
    };
    if (first_ns <= before.last_ns || std::ranges::none_of(ended.writes, follows_marker)) return before;
  }
  const auto has_writes_behind = [&](const TxnWrites& writes) {
    const auto next = state.loose.lower_bound({writes.epoch, key_of(writes.partition), writes.last_offset, 0});
    return next != state.loose.end() && next->second.partition == writes.partition &&
           next->second.sent_ns < after->first;
  };
  if (after != state.decided.end() && is_alike(after->second) &&
      std::ranges::none_of(std::span(ended.writes).first(marked), has_writes_behind)) {
    auto moved = state.decided.extract(after);
    moved.key() = first_ns;
    return state.decided.insert(std::move(moved)).position->second;
  }
  Decided& added = state.decided[first_ns];
  return added = {0, series, ended.committed};
}

void Transactions::conclude(State& state, TxnEnded& ended, std::size_t marked) {
  constexpr std::size_t always_kept = 2, max_markers = 8;
  std::int64_t first_ns = INT64_MAX, last_ns = never_ns;
  for (const Shared& one : ended.whole) first_ns = std::min(first_ns, one->since_ns);
  for (const TxnWrites& writes : ended.writes) {
    first_ns = std::min(first_ns, writes.sent_ns);
    last_ns = std::max(last_ns, writes.sent_ns);
    if (!ended.committed) writes.transaction->abort_ns = traffic_.now.time_ns;
  }
  if (ended.whole.empty() && (ended.writes.empty() || first_ns < state.forgotten_ns)) return;

  // A write may be acknowledged after the rest of its transaction was decided.
  const Transaction& first = ended.whole.empty() ? *ended.writes.front().transaction : *ended.whole.front();
  if (first.is_decided() && ended.committed == (first.state == Transaction::State::committed))
    ended.number = first.decided_as;
  const bool has_decided_parts = !state.decided.empty() && state.decided.rbegin()->second.series == first.series;
  const bool is_only_part = ended.whole.size() == 1 && first.series == first.number && !has_decided_parts;
  const bool stands_alone = is_only_part && &first == state.current.get();
  if (ended.number == 0 && stands_alone) {
    ended.number = state.current->number;
    ended.is_first = true;
  } else if (ended.number == 0) {
    decided_count_ -= state.decided.size();
    Decided& decided = find_decided(state, ended, marked, first_ns);
    ended.is_first = decided.number == 0;
    if (ended.is_first) decided.number = ended.whole.empty() ? ++numbers_ : ended.whole.front()->number;
    ended.number = decided.number;
    decided.last_ns = std::max(decided.last_ns, last_ns);
    const std::int64_t marker_offset = ended.fetched != nullptr ? ended.fetched->marker_offset : -1;
    for (const TxnWrites& writes : std::span(ended.writes).first(marked)) {
      if (decided.markers.size() == max_markers) break;
      std::int64_t& offset = decided.markers[key_of(writes.partition)];
      offset = std::max({offset, writes.last_offset, marker_offset});
    }
    while (state.decided.size() > always_kept &&
           (state.loose.empty() || decided_count_ + state.decided.size() > max_kept_))
      state.forgotten_ns = state.decided.erase(state.decided.begin())->first;
    decided_count_ += state.decided.size();
  }
  using enum Transaction::State;
  for (const Shared& one : ended.whole) {
    one->state = ended.committed ? committed : ended.evidence == TxnEnded::Evidence::fenced ? fenced : aborted;
    one->decided_as = ended.number;
  }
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
