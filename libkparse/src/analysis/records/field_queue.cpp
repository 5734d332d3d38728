// SPDX-License-Identifier: MIT
#include "analysis/records/field_queue.h"

namespace kparse::analysis {

void FieldQueue::add_idempotent(RecordField& field, const model::IdempotentBatch& batch, bool selected) {
  model::FateEvidence& evidence = field.evidence;
  evidence.repeated = resends_.add(batch, evidence.error, field.base_offset);
  if (evidence.error == 0 && !doubts_.empty()) settle_before(batch);
  if (!selected) return;
  if (evidence.error == 0 || evidence.repeated || !model::is_in_doubt(evidence.error, evidence.has_offset)) [[likely]]
    return add(field);
  const auto doubt = doubts_.emplace(
      std::piecewise_construct, std::forward_as_tuple(batch.stream, evidence.error.has_value(), batch.first_sequence),
      std::forward_as_tuple(field, batch, ++doubts_so_far_));
  doubts_by_age_.emplace(doubts_so_far_, doubt);
  doubt_bytes_ += doubt->second.kept.size();
  while (doubt_bytes_ > most_in_doubt) settle(doubts_by_age_.begin()->second);
}

// A producer that lacks a response resends in order, so no earlier batch can follow. After an error for one batch, the
// later ones that were in flight may succeed before its resend.
void FieldQueue::settle_before(const model::IdempotentBatch& acknowledged) {
  for (const bool responded : {false, true}) {
    const auto end = std::tuple(acknowledged.stream, responded, acknowledged.last_sequence);
    auto doubt = doubts_.lower_bound({acknowledged.stream, responded, responded ? acknowledged.first_sequence : 0});
    while (doubt != doubts_.end() && doubt->first <= end) doubt = settle(doubt);
  }
}

FieldQueue::Doubts::iterator FieldQueue::settle(Doubts::iterator doubt) {
  KeptField& kept = doubt->second.kept;
  kept.field().evidence.repeated = resends_.is_acknowledged(doubt->second.batch);
  add(kept.field());
  doubt_bytes_ -= kept.size();
  doubts_by_age_.erase(doubt->second.order);
  return doubts_.erase(doubt);
}

void FieldQueue::wait(const RecordField& field) {
  waiting_bytes_ += waiting_.emplace_back(field).kept.size();
  if (waiting_bytes_ <= most_waiting) return;
  while (waiting_bytes_ > most_waiting) read_first();
  read_decided();
}

void FieldQueue::read_first() {
  KeptField& first = waiting_.front().kept;
  reader_.read(first.field());
  waiting_bytes_ -= first.size();
  waiting_.pop_front();
}

void FieldQueue::read_decided() {
  while (!waiting_.empty() && !reader_.lacks_outcome(waiting_.front().kept.field())) read_first();
}

void FieldQueue::read_waiting() {
  while (!waiting_.empty()) read_first();
}

void FieldQueue::read_overdue() {
  if (doubts_.empty() && waiting_.empty()) return;
  const Clock::time_point too_old = Clock::now() - patience;
  while (!doubts_.empty() && doubts_by_age_.begin()->second->second.since < too_old)
    settle(doubts_by_age_.begin()->second);
  while (!waiting_.empty() && waiting_.front().since < too_old) read_first();
  read_decided();
}

void FieldQueue::finish() {
  while (!doubts_.empty()) settle(doubts_by_age_.begin()->second);
  read_waiting();
}

}  // namespace kparse::analysis
