// SPDX-License-Identifier: MIT
#include "analysis/transactions/txn_observer.h"

#include <algorithm>
#include <limits>

#include "kparse/saturate.h"
#include "model/error_code.h"
#include "base/wire/batch_header.h"

namespace kparse::analysis::txns {
namespace {

/// Refusals of an EndTxn that say that the transaction isn't open any more: INVALID_TXN_STATE; INVALID_PRODUCER_ID_MAPPING,
/// since transactional ids expire only without one. (TransactionCoordinator.endTransaction)
constexpr bool is_over(std::int16_t error) noexcept {
  return error == error_code::invalid_txn_state || error == error_code::invalid_producer_id_mapping;
}

constexpr bool is_fenced(const Txn& t) noexcept {
  return t.outcome == Outcome::fenced || (t.outcome == Outcome::unknown && t.end_known);
}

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

std::uint64_t TxnObserver::gaps_of(const Producer& p) const {
  std::uint64_t n = 0;
  for (const std::uint64_t c : p.conversations)
    if (const auto it = gaps_.find(c); it != gaps_.end()) n += it->second.size();
  return n;
}

void TxnObserver::idle(Producer& p) {
  p.idle = true;
  p.idle_since = context_.at.time_ns;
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
    std::ranges::sort(lost, {}, &Lost::from);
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
    if (t.by_marker) {  // no answer to its EndTxn was seen; and nobody commits without one
      const bool lacks = may_lack(p, t.begin.time_ns, t.told);
      if (lacks || (t.outcome == Outcome::committed && !t.end_asked)) t.whole = false;
    }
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

Txn* TxnObserver::current(Producer& p) noexcept {
  return !p.transactions.empty() && p.transactions.back().outcome == Outcome::open ? &p.transactions.back() : nullptr;
}

// Connections that were under way when the capture began are told a little late: what belongs to a transaction may come
// after its end, or after the next one has begun.
Txn* TxnObserver::open(Producer& p, std::int16_t epoch, const Stamp& first, const Stamp& at, bool by_broker) {
  Txn* found = nullptr;
  for (std::size_t i = p.transactions.size(); i > 0 && i + 16 > p.transactions.size(); --i) {
    Txn& t = p.transactions[i - 1];
    if (t.epoch != epoch) continue;
    const bool goes_on = t.outcome == Outcome::open || is_fenced(t);  // a fenced one goes on trying
    if (!goes_on && earlier(t.end, at)) break;
    found = &t;
    if (!earlier(at, t.begin)) break;
  }
  if (found) {
    if (earlier(at, found->begin)) {
      found->begin = at;
      found->begin_first = first;
      found->by_broker = by_broker;
    }
    return found;
  }
  if (Txn* before = current(p)) {
    if (earlier(at, before->begin)) return nullptr;  // of one before it: too late to say
    close(p, *before, Outcome::unknown);                    // another epoch: what ended it wasn't seen
  }
  if (!budget_.transactions.take()) return nullptr;
  Txn& t = p.transactions.emplace_back();
  t.begin_known = p.idle;
  t.idle_since = p.idle_since;
  t.by_broker = by_broker;
  p.idle = false;
  t.gaps = gaps_of(p);
  t.begin_first = first;
  t.begin = at;
  t.epoch = epoch;
  return &t;
}

TxnPartition* TxnObserver::part(Producer& p, Txn& t, const PartitionKey& key) {
  const auto it = find_partition(t.partitions, key);
  if (it != t.partitions.end()) return &it->second;
  if (!budget_.rows.take()) return nullptr;
  const auto index = static_cast<std::size_t>(&t - p.transactions.data());
  auto& [first, end] = spans_.try_emplace({&p, key}, index, index).first->second;
  first = std::min(first, index);
  end = std::max(end, index + 1);
  return &t.partitions[key];
}

std::pair<std::size_t, std::size_t> TxnObserver::transactions_with(const Producer& p, const PartitionKey& key) const {
  std::size_t first = SIZE_MAX, end = 0;
  for (const PartitionKey& form : {key, former(key)}) {
    const auto span = spans_.find({&p, form});
    if (span == spans_.end()) continue;
    first = std::min(first, span->second.first);
    end = std::max(end, span->second.second);
  }
  return {first, end};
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

std::uint64_t& TxnObserver::counter(Producer& p, Outcome outcome) noexcept {
  return outcome == Outcome::committed ? p.committed : outcome == Outcome::aborted ? p.aborted : p.others;
}

void TxnObserver::close(Producer& p, Txn& t, Outcome outcome) {
  if (t.outcome != Outcome::open) --counter(p, t.outcome);
  t.by_marker = false;
  t.outcome = outcome;
  t.whole = t.gaps == gaps_of(p);
  t.end_known = outcome != Outcome::unknown;
  t.end_first = context_.first;
  t.end = context_.at;
  ++counter(p, outcome);
}

void TxnObserver::fence(Producer& p, Txn& t) {
  close(p, t, Outcome::unknown);
  t.end_known = true;
}

void TxnObserver::on_request(const model::TxnRequested& request) {
  const TxnCall& c = request.call;
  Producer* p = producer(request.producer);
  if (!p) return;
  if (!request.is_by_broker()) met(*p);
  if (c.producer_epoch >= 0) note(p->epochs, c.producer_epoch);
  if (c.kind != TxnCall::Kind::end) return;
  if (Txn* t = current(*p); t && (c.producer_epoch < 0 || t->epoch == c.producer_epoch)) t->end_asked = true;
  if (context_.exchange) ends_[*context_.exchange] = p;
}

void TxnObserver::init(const model::TxnResponded& response) {
  const TxnCall& c = response.call;
  const TxnAnswer& a = response.answer;
  if (Producer* before = producer(response.producer)) {
    if (a.error != 0) return fault(*before, nullptr, name_of(c.kind), a.error);
    if (Txn* t = current(*before)) fence(*before, *t);
  }
  Producer* p = producer(response.granted);
  if (!p) return;
  met(*p);
  note(p->epochs, a.producer_epoch);
  if (p->transactional) p->timeout_ms = c.timeout_ms;
  idle(*p);
}

Txn* TxnObserver::ended_by(Producer& p, const model::TxnResponded& response) {
  const TxnCall& c = response.call;
  const TxnAnswer& a = response.answer;
  Txn* t = nullptr;
  for (std::size_t i = p.transactions.size(); i > 0 && i + 16 > p.transactions.size() && !t; --i) {
    Txn& x = p.transactions[i - 1];
    if (c.producer_epoch >= 0 && x.epoch != c.producer_epoch) continue;
    if (x.outcome == Outcome::open || (a.error != 0 && is_fenced(x))) t = &x;
    if (x.outcome == Outcome::unknown && !earlier(context_.at, x.begin)) {  // its end comes late
      t = &x;
    }
    if (x.by_marker && a.error == 0 && c.at.time_ns <= x.told && !earlier(context_.at, x.begin) &&
        x.outcome == (c.committed ? Outcome::committed : Outcome::aborted)) {  // a consumer's connection was told first
      t = &x;
    }
    break;
  }
  return t;
}

Txn* TxnObserver::end(Producer& p, const model::TxnResponded& response) {
  const TxnCall& c = response.call;
  const TxnAnswer& a = response.answer;
  Txn* t = ended_by(p, response);
  if (a.producer_epoch >= 0) note(p.epochs, a.producer_epoch);
  if (!t) {
    if (!budget_.transactions.take()) {
      ++(c.committed ? p.committed : p.aborted);
      return nullptr;
    }
    t = &p.transactions.emplace_back();
    t->epoch = c.producer_epoch;
    t->gaps = gaps_of(p);
  }
  close(p, *t, c.committed ? Outcome::committed : Outcome::aborted);
  idle(p);
  // KIP-890: the next transaction may have another producer id.
  if (response.granted != response.producer)
    if (Producer* next = producer(response.granted)) {
      met(*next);
      next->timeout_ms = p.timeout_ms;
      idle(*next);
      if (a.producer_epoch >= 0) note(next->epochs, a.producer_epoch);
    }
  return t;
}

void TxnObserver::on_response(const model::TxnResponded& response) {
  const TxnCall& c = response.call;
  const TxnAnswer& a = response.answer;
  answered();
  if (c.kind == TxnCall::Kind::init) return init(response);
  if (c.kind == TxnCall::Kind::write_markers) {
    for (const PartitionResult& r : a.partitions)
      if (r.error == 0)
        marker(c.producer_id, c.producer_epoch, c.committed ? 1 : 0, key_for(r.topic, r.partition), -1);
    return;
  }
  Producer* p = producer(response.producer);
  if (!p) return;
  if (c.kind == TxnCall::Kind::end) {
    if (a.error == 0) return;  // See on_ended().
    Txn* t = ended_by(*p, response);
    fault(*p, t, name_of(c.kind), a.error);
    if (!t || is_fenced(*t)) return;
    if (model::fences_producer(a.error)) fence(*p, *t);
    if (is_over(a.error)) close(*p, *t, Outcome::unknown);  // by whom, how and when isn't known
    return;
  }
  const bool by_broker = response.is_by_broker();
  if (c.kind != TxnCall::Kind::commit_offsets && !by_broker) p->own_adds = true;
  if (a.error != 0) {
    const bool just_fenced = !p->transactions.empty() && p->transactions.back().end == context_.at;
    fault(*p, just_fenced ? &p->transactions.back() : current(*p), name_of(c.kind), a.error);
  }
  const bool any = a.error == 0 || std::any_of(a.partitions.begin(), a.partitions.end(),
                                               [](const PartitionResult& r) { return r.error == 0; });
  if (!any) {
    if (Txn* t = current(*p); t && model::fences_producer(a.error)) fence(*p, *t);
    return;
  }
  Txn* t = open(*p, c.producer_epoch, c.first, c.at, by_broker);
  if (!t) return;
  if (!c.group.empty() && t->groups.size() < 64) t->groups.insert(clipped(c.group));
  if (c.kind != TxnCall::Kind::add_partitions) return;
  for (const PartitionResult& r : a.partitions) {
    const PartitionKey key = key_for(r.topic, r.partition);
    note(p->partitions, key);
    if (TxnPartition* row = part(*p, *t, key)) {
      row->added = row->added || r.error == 0;
      row->error = r.error;
    }
  }
}

void TxnObserver::on_offset_commit(const OffsetCommit& o) {
  if (!o.transactional || o.producer_id < 0) return;
  Producer* p = producer(identities_.of(o.transactional_id, o.producer_id));
  if (!p) return;
  if (!o.answered) {
    met(*p);
    // It may have begun a transaction.
    p->idle = false;
    for (std::size_t i = p->transactions.size(); i > 0 && i + 16 > p->transactions.size(); --i) {
      Txn& later = p->transactions[i - 1];
      if (o.at.time_ns < later.idle_since) break;
      if (earlier(o.at, later.begin)) later.begin_known = false;
    }
  }
  Txn* t = o.answered && o.error == 0 ? open(*p, o.producer_epoch, o.first, o.at) : current(*p);
  if (!t || t->epoch != o.producer_epoch) return;
  if (t->groups.size() < 64) t->groups.insert(clipped(o.group));
  if (!budget_.rows.take()) return;
  t->offsets.push_back({.group = clipped(o.group),
                        .partition = key_for(o.topic, o.partition),
                        .offset = o.offset,
                        .answered = o.answered,
                        .error = o.error});
}

void TxnObserver::on_batch(const BatchSeen& b) {
  if (b.via != Via::fetch || !b.batch.control || (b.control_type != 0 && b.control_type != 1)) return;
  marker(b.batch.producer_id, b.batch.producer_epoch, b.control_type, key_for(b.topic, b.partition),
         b.batch.base_offset);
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
  if (b.sequence == Sequence::gap) ++p->gaps;
  if (b.sequence == Sequence::old_epoch) ++p->old_epochs;
  p->transactional = p->transactional || batch.transactional;
  Txn* t = batch.transactional ? open(*p, batch.producer_epoch, context_.first, context_.at) : nullptr;
  const std::uint64_t bytes = static_cast<std::uint64_t>(std::max(batch.batch_length, 0)) + log_overhead;
  if (b.write) sent_[*b.write] = {histories_[b.producer], t ? t - p->transactions.data() : -1, bytes};
  TxnPartition* row = t ? part(*p, *t, key) : nullptr;
  if (!row) return;
  if (!p->own_adds) p->implied_adds = true;
  ++row->batches;
  row->bytes += bytes;
  if (!b.duplicate) row->records += records;
}

void TxnObserver::on_rejected(const model::BatchRejected& a) {
  const Sent* const s = sent_.find(*a.write);
  if (!s || s->transaction < 0) return;
  Producer& p = producers_[s->producer];
  if (TxnPartition* row = part(p, p.transactions[static_cast<std::size_t>(s->transaction)], key_of(a.partition)))
    row->records -= std::min(row->records, static_cast<std::uint64_t>(a.records));
}

void TxnObserver::on_appended(const model::Appended& a) {
  const Sent* const s = a.write ? sent_.find(*a.write) : nullptr;
  if (!s) return;
  answered();
  Producer& p = producers_[s->producer];
  Txn* t = s->transaction >= 0 ? &p.transactions[static_cast<std::size_t>(s->transaction)] : nullptr;
  if (a.error != 0) fault(p, t, "produce", a.error);
  if (!t) return;
  if (TxnPartition* row = part(p, *t, key_of(a.partition))) {
    row->error = a.error;
    if (a.error == 0 && a.base_offset >= 0) add_write(*s, a, *row);
  }
  if (t->outcome == Outcome::open && model::fences_producer(a.error)) fence(p, *t);
}

void TxnObserver::on_unanswered(const ConversationInfo&, std::uint64_t) {
  Producer* const* const ending = context_.exchange ? ends_.find(*context_.exchange) : nullptr;
  if (Txn* t = ending ? current(**ending) : nullptr) close(**ending, *t, Outcome::unknown);
}

}  // namespace kparse::analysis::txns
