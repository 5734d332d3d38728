// SPDX-License-Identifier: MIT
#include "analysis/transactions/txn_observer.h"

#include <algorithm>
#include <limits>

#include "base/support/saturate.h"
#include "base/support/sort_rows.h"
#include "base/wire/batch_header.h"

namespace kparse::analysis::txns {
namespace {

Budget budget_of(const model::Budget& memory) {
  const auto rows = [&memory](std::size_t n) { return Quota(memory.rows(n)); };
  return {rows(50'000), rows(100'000), rows(300'000), rows(50'000), rows(50'000)};
}

}  // namespace

std::string_view name_of(Outcome o) noexcept {
  switch (o) {
    case Outcome::open:
      return "open";
    case Outcome::committed:
      return "committed";
    case Outcome::aborted:
      return "aborted";
    case Outcome::fenced:
      return "fenced";
    case Outcome::unknown:
      return "unknown";
  }
  return "";
}

TxnObserver::TxnObserver(Model& model) : TxnObserver(model, budget_of(model.budget())) {}

TxnObserver::TxnObserver(Model& model, const Budget& budget) : budget_(budget), model_(model) {
  model.listen<&TxnObserver::on_request, &TxnObserver::on_response, &TxnObserver::on_sent,
               &TxnObserver::on_appended, &TxnObserver::on_rejected, &TxnObserver::on_ended, &TxnObserver::on_hold,
               &TxnObserver::on_joined>(this);
}

Producer* TxnObserver::producer(const model::Producer* of) {
  if (!of) return nullptr;
  if (!histories_.find(*of)) {
    if (!budget_.producers.take()) return nullptr;
    histories_[*of] = producers_.size();
    producers_.emplace_back().cluster_id = context_.brokers().id_of(of->cluster);
  }
  Producer* const p = &producers_[histories_[*of]];
  p->id = of->id;
  if (of->transactional_id && p->transactional_id.empty()) {
    p->transactional_id = of->transactional_id->name;
    p->transactional = true;
  }
  return p;
}

// The last that was seen before it in its direction is the earliest that it can have been there. What is told is in the
// order of each direction's stream, not of time: so whether a begin can be believed is settled at the end.
void TxnObserver::lost(const ConversationInfo& c, Side side, std::int64_t shown_ns) {
  if (gaps_.size() >= max_gaps && !gaps_.contains(c.number)) return;
  std::vector<Lost>& mine = gaps_[c.number];
  if (gap_count_ >= max_gaps && !mine.empty()) {
    mine.back().to = std::max(mine.back().to, shown_ns);
    return;
  }
  const Met& met = met_at_[*context_.connection];
  mine.push_back({std::min(side == Side::client ? met.asked : met.answered, shown_ns), shown_ns});
  ++gap_count_;
}

void TxnObserver::on_gap(const ConversationInfo& c, const Gap& g) { lost(c, g.from, g.at.time_ns); }

void TxnObserver::on_resync(const ConversationInfo& c, Side side, std::uint64_t) { lost(c, side, last_.time_ns); }

void TxnObserver::answered() {
  if (Met* const met = met_at_.find(*context_.connection)) met->answered = std::max(met->answered, context_.at.time_ns);
}

// Afterwards, the last gap that begins before some time also reaches furthest.
void TxnObserver::sort_gaps() {
  for (auto& [conversation, lost] : gaps_) {
    sort_rows(lost, {}, &Lost::from);
    for (std::size_t i = 1; i < lost.size(); ++i) lost[i].to = std::max(lost[i].to, lost[i - 1].to);
  }
}

bool TxnObserver::may_lack(const Producer& p, std::int64_t from_ns, std::int64_t to_ns) const {
  return std::ranges::any_of(p.conversations, [&](std::uint64_t conversation) {
    const auto lost = gaps_.find(conversation);
    if (lost == gaps_.end()) return false;
    const auto after = std::ranges::lower_bound(lost->second, to_ns, {}, &Lost::from);
    return after != lost->second.begin() && std::prev(after)->to > from_ns;
  });
}

// Settled at the end, since what was lost on one connection may be told late. A transaction began with what was seen of
// it only if nothing can have been lost since the one before it ended.
void TxnObserver::doubt(Producer& p) const {
  for (Txn& t : p.transactions) {
    // Nobody commits without EndTxn.
    const bool lacks_request = t.by_marker && t.outcome == Outcome::committed && !t.end_asked;
    const std::int64_t end_ns = t.by_marker ? t.told : t.end_known ? t.end.time_ns : INT64_MAX;
    t.whole = !lacks_request && !may_lack(p, t.begin.packet != 0 ? t.begin.time_ns : end_ns, end_ns);
    if (!t.begin_known) continue;
    t.begin_known = !t.by_broker && !may_lack(p, saturated_difference(t.idle_since, std::int64_t{1}), t.begin.time_ns);
  }
}

void TxnObserver::met(Producer& p) {
  p.requests_seen = true;
  Met& met = met_at_[*context_.connection];
  met.asked = std::max(met.asked, context_.at.time_ns);
  const std::uint64_t number = context_.connection->number;
  if (p.conversations.size() >= max_people || p.conversations.contains(number) || !people_quota_.take()) return;
  p.conversations.insert(number);
  Person who = person_of(*context_.connection);
  std::pair key{who.address, who.client_id};
  p.people.insert_or_assign(std::move(key), std::move(who));
}

TxnObserver::Row* TxnObserver::find_row(const Shared& of) {
  const auto found = of ? rows_.find(of->is_decided() ? of->decided_as : of->number) : rows_.end();
  return found != rows_.end() ? &found->second : nullptr;
}

TxnObserver::Row* TxnObserver::row_of(std::size_t producer, std::uint64_t number, const model::Transaction& of) {
  if (const auto found = rows_.find(number); found != rows_.end()) return &found->second;
  if (!budget_.transactions.take()) return nullptr;
  Row& row = rows_[number];
  row.producer = producer;
  row.series = of.series;
  row.txn.epoch = of.epoch;
  return &row;
}

Txn* TxnObserver::add_step(const model::Producer& by, const Stamp& first, const Stamp& at, bool by_broker) {
  const Shared& of = outcomes_.step().transaction;
  Row* const row = of && !of->is_decided() ? row_of(histories_[by], of->number, *of) : find_row(of);
  if (!row) return nullptr;
  Txn& t = row->txn;
  if (!of->is_decided() && !std::exchange(row->undecided, of)) {
    t.begin_known = of->idle_ns != model::never_ns && at.packet != 0;
    t.idle_since = t.begin_known ? of->idle_ns : 0;
  }
  if (at.packet != 0 && (t.begin.packet == 0 || earlier(at, t.begin))) {
    t.begin_first = first;
    t.begin = at;
    t.by_broker = by_broker;
  }
  return &t;
}

TxnObserver::Piece* TxnObserver::piece_of(const PartitionKey& key, const Stamp& first, const Stamp& at) {
  const model::TxnStep& step = outcomes_.step();
  if (const auto found = pieces_.find(step.serial); found != pieces_.end()) return &found->second;
  Row* const row = step.serial != 0 ? find_row(step.transaction) : nullptr;
  if (!row || !budget_.rows.take()) return nullptr;
  if (row->first_serial == 0) row->first_serial = step.serial;
  const std::uint64_t number = step.transaction->is_decided() ? step.transaction->decided_as : step.transaction->number;
  return &(pieces_[step.serial] = {number, key, {}, {}, first, at});
}

TxnPartition* TxnObserver::part(Txn& t, const PartitionKey& key) {
  const auto it = find_partition(t.partitions, key);
  if (it != t.partitions.end()) return &it->second;
  return budget_.rows.take() ? &t.partitions[key] : nullptr;
}

void TxnObserver::fault(Producer& p, Txn* t, std::string_view call, std::int16_t error) {
  std::vector<Fault>& faults = t ? t->faults : p.faults;
  for (Fault& f : faults) {
    if (f.call != call || f.error != error) continue;
    ++f.count;
    return;
  }
  if (faults.size() < 256 && budget_.faults.take())
    faults.push_back({.call = std::string(call), .error = error, .count = 1, .first = context_.first, .at = context_.at});
}

void TxnObserver::on_request(const model::TxnRequested& request) {
  const TxnCall& c = request.call;
  Producer* p = producer(request.producer);
  if (!p) return;
  if (!request.is_by_broker()) met(*p);
  if (c.producer_epoch >= 0) note(p->epochs, c.producer_epoch);
  // On its own, an EndTxn gets a row only if it succeeds.
  const Shared& of = outcomes_.step().transaction;
  if (c.kind != TxnCall::Kind::end || !of || (of->series == of->number && !find_row(of))) return;
  if (Txn* t = add_step(*request.producer, {}, {})) t->end_asked = true;
}

void TxnObserver::on_response(const model::TxnResponded& response) {
  const TxnCall& c = response.call;
  const TxnAnswer& a = response.answer;
  answered();
  const bool init = c.kind == TxnCall::Kind::init;
  Producer* p = producer(response.producer);
  if (Producer* next = producer(response.granted)) {
    met(*next);
    if (a.producer_epoch >= 0) note(next->epochs, a.producer_epoch);
    // KIP-890: the next transaction may have another producer id.
    if (next->transactional && (init || p)) next->timeout_ms = init ? c.timeout_ms : p->timeout_ms;
  }
  if (!p || c.kind == TxnCall::Kind::write_markers) return;
  if (a.error != 0) {
    Row* const row = init ? nullptr : find_row(outcomes_.step().transaction);
    fault(*p, row ? &row->txn : nullptr, name_of(c.kind), a.error);
  }
  if (init || c.kind == TxnCall::Kind::end) return;
  const bool by_broker = response.is_by_broker();
  if (c.kind != TxnCall::Kind::commit_offsets && !by_broker) p->own_adds = true;
  const bool any = a.error == 0 || std::ranges::count(a.partitions, 0, &PartitionResult::error) > 0;
  Txn* t = any ? add_step(*response.producer, c.first, c.at, by_broker) : nullptr;
  if (!t) return;
  if (!c.group.empty() && t->groups.size() < max_groups) t->groups.insert(clipped(c.group));
  if (c.kind != TxnCall::Kind::add_partitions) return;
  for (const PartitionResult& r : a.partitions) {
    const PartitionKey key = key_for(r.topic, r.partition);
    note(p->partitions, key);
    if (TxnPartition* row = part(*t, key)) {
      row->added = row->added || r.error == 0;
      row->error = r.error;
    }
  }
}

void TxnObserver::on_offset_commit(const OffsetCommit& o) {
  if (!outcomes_.step().transaction) return;
  // It may have begun the transaction.
  const model::Producer* const by = identities_.of(o.transactional_id, o.producer_id);
  if (!o.answered && producer(by)) add_step(*by, o.first, o.at);
  Row* const row = find_row(outcomes_.step().transaction);
  if (!row || !budget_.rows.take()) return;
  if (row->txn.groups.size() < max_groups) row->txn.groups.insert(clipped(o.group));
  Piece* const piece = piece_of({}, o.first, o.at);
  (piece ? piece->offsets : row->txn.offsets)
      .push_back({.group = clipped(o.group),
                  .partition = key_for(o.topic, o.partition),
                  .offset = o.offset,
                  .answered = o.answered,
                  .error = o.error});
}

void TxnObserver::on_sent(const model::ProducerSent& b) {
  const Batch& batch = b.batch;
  const PartitionKey key = key_of(b.partition);
  Producer* p = producer(&b.producer);
  if (!p) return;
  met(*p);
  note(p->epochs, batch.producer_epoch);
  const auto records = static_cast<std::uint64_t>(std::max(batch.count, 0));
  ++p->batches;
  p->records += records;
  note(p->partitions, key);
  if (b.sequence == Sequence::repeated) ++p->repeated;
  if (b.skips) ++p->gaps;
  if (b.sequence == Sequence::old_epoch) ++p->old_epochs;
  p->transactional = p->transactional || batch.transactional;
  Txn* t = add_step(b.producer, context_.first, context_.at);
  const std::uint64_t bytes = static_cast<std::uint64_t>(std::max(batch.batch_length, 0)) + log_overhead;
  if (b.write) sent_[*b.write] = {histories_[b.producer], key, outcomes_.step().transaction, bytes};
  TxnPartition* row = t ? part(*t, key) : nullptr;
  if (!row) return;
  constexpr std::int16_t first_that_adds_partitions = 12;  // KIP-890
  if (!p->own_adds && b.exchange.version >= first_that_adds_partitions) p->implied_adds = true;
  ++row->batches;
  row->bytes += bytes;
  if (!b.duplicate) row->records += records;
}

void TxnObserver::on_rejected(const model::BatchRejected& a) {
  const Sent* const s = sent_.find(*a.write);
  Row* const row = s ? find_row(s->transaction) : nullptr;
  if (TxnPartition* sent = row ? part(row->txn, s->key) : nullptr)
    sent->records -= std::min(sent->records, static_cast<std::uint64_t>(a.records));
}

void TxnObserver::on_appended(const model::Appended& a) {
  const Sent* const s = a.write ? sent_.find(*a.write) : nullptr;
  if (!s) return;
  answered();
  Row* const row = find_row(s->transaction);
  if (a.error != 0) fault(producers_[s->producer], row ? &row->txn : nullptr, "produce", a.error);
  TxnPartition* const sent = row ? part(row->txn, s->key) : nullptr;
  if (!sent) return;
  sent->error = a.error;
  Piece* const piece = piece_of(s->key, a.exchange->first, a.exchange->completed);
  if (!piece) return;
  TxnPartition write;
  write.batches = 1;
  write.bytes = s->bytes;
  write.records = static_cast<std::uint64_t>(a.records);
  write.first_offset = a.base_offset;
  write.last_offset = saturated_sum(a.base_offset, a.records - 1);
  merge(piece->writes, write);
  sent->batches -= std::min(sent->batches, write.batches);
  sent->bytes -= std::min(sent->bytes, write.bytes);
  sent->records -= std::min(sent->records, write.records);
}

}  // namespace kparse::analysis::txns
