// SPDX-License-Identifier: GPL-2.0-or-later
#include "fate_collector.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

#include "base/wire/batch_header.h"
#include "kparse/api_key.h"
#include "open_capture.h"
#include "preferences.h"

namespace kparse::dissector {
namespace {

bool keeps_evidence() { return preferences.max_linked_batches > 0 && capture()->links.full_since() == 0; }

std::uint64_t hash_of_place(const TopicRef& topic, std::int32_t partition) noexcept {
  return std::hash<std::string_view>()(wire_form(topic)) + static_cast<std::uint32_t>(partition);
}

}  // namespace

void FateCollector::on_records(const RecordsSeen& records) {
  // An empty one may be a set whose first batch the capture has cut.
  if (records.records.data() != nullptr && (records.via == Via::produce || records.via == Via::fetch))
    record_sets_.push_back(records);
}

void FateCollector::on_fetch_answered(const FetchAnswered& answered) {
  fetches_.on_response(answered);
  by_follower_ = fetches_.follower();
}

void FateCollector::on_partition_fetched(const PartitionFetched& fetched) {
  if (fetched.record_bytes == 0) return;
  place_results_.push_back({hash_of_place(fetched.topic, fetched.partition), fetches_.fetch_offset(fetched), 0});
}

void FateCollector::on_gap(const ConversationInfo& /*connection*/, const Gap& gap) {
  if (!gap.cut) ++losses_;
  fetches_.on_loss(gap.from);
}

void FateCollector::on_resync(const ConversationInfo& /*connection*/, Side /*from*/, std::uint64_t skipped) {
  if (skipped > 0) ++losses_;
}

TransactionEnds::Key FateCollector::key_of(const TxnCall& call) const noexcept {
  return TransactionEnds::key_of(connection_.client, call.transactional_id, call.producer_id, call.producer_epoch);
}

void FateCollector::on_txn_call(const TxnCall& call) {
  if (call.whole)
    capture()->transactions.on_request(key_of(call), call, losses_);
  else
    ++losses_;
}

void FateCollector::on_txn_answer(const TxnCall& call, const TxnAnswer& answer) {
  if (!call.whole) return;
  answered_call_ = call;
  answered_key_ = key_of(call);
  call_succeeded_ = answer.error == 0;
}

void FateCollector::describe_write(SetEvidence& set, const RecordsSeen& seen, const Pdu& message,
                                   const Frame& frame) const {
  const Bytes batch = seen.records.empty() ? frame.data.subspan(set.position - 4) : seen.records;
  const std::string_view client = connection_.proxied.empty() ? connection_.client : connection_.proxied;
  const auto route = model::IdempotentBatch::Route::of(client, message.words->client_id, connection_.server);
  const auto idempotent = model::IdempotentBatch::of(route, seen.topic, seen.partition, batch, frame.completed.time_ns);
  if (!idempotent) return;
  set.idempotent = &(*in_file_scope<model::IdempotentBatch>() = *idempotent);
  if (transactional_id_.empty()) return;
  const auto epoch = static_cast<std::int16_t>(batch_format::producer_epoch.read(batch));
  set.transaction = capture()->transactions.add_write(
      TransactionEnds::key_of(connection_.client, transactional_id_, batch_format::producer_id.read(batch), epoch),
      frame.first.packet);
}

void FateCollector::keep_sets(const Pdu& message, const Frame& frame) {
  const RecordsSeen last = record_sets_.back();
  std::erase_if(record_sets_, [](const RecordsSeen& seen) { return seen.records.empty(); });
  if (last.records.empty() && !frame.whole()) record_sets_.push_back(last);
  if (record_sets_.empty()) return;
  auto* const sets = static_cast<SetEvidence*>(in_file_scope(record_sets_.size() * sizeof(SetEvidence)));
  std::size_t count = 0;
  for (const RecordsSeen& seen : record_sets_) {
    SetEvidence& set = *std::construct_at(sets + count++);
    set.position = 4 + static_cast<std::uint32_t>(seen.records.data() - frame.data.data());
    set.place = hash_of_place(seen.topic, seen.partition);
    if (seen.via == Via::produce) describe_write(set, seen, message, frame);
  }
  message.exchange->sets = sets;
  message.exchange->set_count = static_cast<std::uint32_t>(count);
}

void FateCollector::apply_results(const Exchange& exchange) {
  if (place_results_.size() > 1) std::ranges::stable_sort(place_results_, {}, &Result::place);
  for (SetEvidence& set : std::span(exchange.sets, exchange.set_count)) {
    const auto result = std::ranges::lower_bound(place_results_, set.place, {}, &Result::place);
    if (result == place_results_.end() || result->place != set.place) continue;
    if (exchange.request->api_key == api_key::fetch) {
      set.fetch_offset = result->offset;
      continue;
    }
    set.error = result->error;
    set.has_offset = result->offset >= 0;
    set.repeated = set.idempotent != nullptr && capture()->resends.add(*set.idempotent, set.error, result->offset);
  }
}

void FateCollector::keep_evidence(const Pdu& message, const Frame& frame, std::span<const ProduceAnswered> results) {
  if (Exchange* const exchange = message.exchange) {
    exchange->by_follower = by_follower_;
    if (!record_sets_.empty() && keeps_evidence()) keep_sets(message, frame);
    for (const ProduceAnswered& result : results)
      place_results_.push_back({hash_of_place(result.topic, result.partition), result.base_offset, result.error});
    apply_results(*exchange);
  }
  // The part of a response that was cut off may have had an error code.
  if (answered_call_ && keeps_evidence())
    capture()->transactions.on_response(answered_key_, *answered_call_, call_succeeded_ && frame.whole(), losses_,
                                        frame.first.packet);
  answered_call_.reset();
  by_follower_.reset();
  transactional_id_.clear();
  record_sets_.clear();
  place_results_.clear();
}

}  // namespace kparse::dissector
