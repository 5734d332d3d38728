// SPDX-License-Identifier: MIT
#include "model/producers/fetched_outcomes.h"

#include "model/consumers/aborted_transactions.h"

namespace kparse::model {

FetchedOutcomes::FetchedOutcomes(Model& model)
    : traffic_(model.part<Connections>()),
      partitions_(model.part<Partitions>()),
      readings_(model),
      max_followed_(model.budget().rows(50'000)) {
  model.listen<&FetchedOutcomes::on_fetched, &FetchedOutcomes::on_closed>(this);
}

void FetchedOutcomes::forget(const Connection& on) {
  if (const auto* const readings = readings_.find(on))
    for (const auto& [index, reading] : *readings) followed_ -= reading.cursor.size();
  readings_.erase(on);
}

void FetchedOutcomes::read(const BatchSeen& seen) {
  const Batch& batch = seen.batch;
  const Connection& on = *traffic_.connection;
  const bool marker = batch.control && (seen.control_type == abort_marker || seen.control_type == commit_marker);
  const bool relevant = (batch.transactional || marker) && batch.producer_id >= 0;
  if (!relevant && readings_.find(on) == nullptr) return;
  const Partition* const partition = batch.base_offset >= 0 ? partitions_.of(seen.topic, seen.partition) : nullptr;
  if (partition == nullptr) return;
  if (followed_ >= max_followed_) forget(on);
  auto& readings = readings_[on];
  const auto reading =
      relevant ? readings.try_emplace(partition->index, Reading{partition, {}}).first : readings.find(partition->index);
  if (reading == readings.end()) return;
  LogCursor& cursor = reading->second.cursor;
  followed_ -= cursor.size();
  const std::optional<TxnSpan> ended = cursor.add(batch);
  followed_ += cursor.size();
  if (cursor.size() == 0) readings.erase(reading);
  if (!relevant) return;

  if (const std::pair response(on.number, on.responses); std::exchange(response_, response) != response) {
    delivered_.clear();
    next_delivered_ = 0;
  }
  if (seen.via == Via::fetch && delivered_.size() < max_followed_)
    delivered_.push_back({partition, TxnSpan::of(batch, batch.base_offset), batch.control});
  if (marker)
    emit(OutcomeFetched{partition, ended.value_or(TxnSpan{batch.producer_id}), seen.control_type == commit_marker,
                        batch.producer_epoch, batch.base_offset, batch.max_timestamp});
}

void FetchedOutcomes::on_fetched(const Fetched& fetched) {
  if (next_delivered_ == delivered_.size() ||
      response_ != std::pair(fetched.connection.number, fetched.connection.responses))
    return;
  const PartitionFetched& result = fetched.result;
  const bool lists_all = fetched.exchange != nullptr && fetched.exchange->read_committed && result.error == 0;
  AbortedTransactions listed;
  for (const AbortedTransaction& entry : result.aborted) listed.add(entry.first_offset, entry.producer_id);
  for (; next_delivered_ < delivered_.size() && delivered_[next_delivered_].partition == &fetched.partition;
       ++next_delivered_) {
    const auto& [partition, batch, control] = delivered_[next_delivered_];
    const bool aborted = listed.covers(batch.last_offset, batch.producer_id, control);
    // The list omits the transactions that ended before the requested offset.
    const bool committed =
        lists_all && batch.last_offset >= result.asked_offset && batch.last_offset < result.last_stable_offset;
    if (!control && (aborted || committed)) emit(OutcomeFetched{partition, batch, !aborted});
  }
}

}  // namespace kparse::model
