// SPDX-License-Identifier: MIT
// TxnObserver: what consumers' fetches tell of transactions, and the end.
#include <algorithm>
#include <set>
#include <tuple>

#include "analysis/transactions/txn_observer.h"
#include "kparse/analysis/summary.h"
#include "analysis/render/sort_rows.h"

namespace kparse::analysis::txns {

namespace {

/// Whether it can be the marker of this transaction in this partition. Its offset is -1 for WriteTxnMarkers.
bool belongs_to(const Txn& t, const TxnPartition& part, const Marker& m) {
  const bool aborted = t.outcome == Outcome::aborted || t.outcome == Outcome::fenced;
  if (m.epoch < t.epoch || !(m.type == model::commit_marker ? t.outcome == Outcome::committed : aborted)) return false;
  return m.offset < 0 ||
         (part.marker_offset < 0 && part.last_offset < m.offset && (part.last_offset >= 0 || part.records == 0));
}

void attach(Producer& p, Txn& t, TxnPartition& part, const Marker& m) {
  part.marker = m.type;
  part.marker_offset = std::max(part.marker_offset, m.offset);
  if (t.outcome != Outcome::fenced) return;
  t.outcome = Outcome::aborted;
  t.by_marker = true;
  t.told = m.first.time_ns;
  --p.others;
  ++p.aborted;
}

}  // namespace

void TxnObserver::merge(TxnPartition& into, const TxnPartition& from) {
  into.added = into.added || from.added;
  into.batches += from.batches;
  into.bytes += from.bytes;
  into.records += from.records;
  if (into.first_offset < 0 || (from.first_offset >= 0 && from.first_offset < into.first_offset))
    into.first_offset = from.first_offset;
  into.last_offset = std::max(into.last_offset, from.last_offset);
  if (from.batches > 0) into.error = from.error;
  into.marker = std::max(into.marker, from.marker);
  into.marker_offset = std::max(into.marker_offset, from.marker_offset);
}

// A marker belongs to the newest transaction that began before it in that partition and has none yet.
void TxnObserver::marker(std::int64_t id, std::int16_t epoch, std::int16_t type, const PartitionKey& key,
                         std::int64_t offset) {
  if (offset >= 0) {
    if (!budget_.markers.has_room(markers_.size())) return;
    if (markers_.contains({id, former(key), offset})) return;
    if (!markers_.emplace(std::tuple{id, key, offset}, true).second) return;
  }
  const Marker seen{.partition = key, .offset = offset, .type = type, .epoch = epoch, .first = context_.first};
  const model::Producer* const writer = identities_.of_marker(id);
  Producer* p = writer && histories_.find(*writer) ? producer(writer) : nullptr;
  if (p) {
    std::size_t patience = 10'000;
    const auto [oldest, after_newest] = transactions_with(*p, key);
    for (std::size_t i = after_newest; i > oldest && patience > 0; --i, --patience) {
      Txn& t = p->transactions[i - 1];
      const auto part = find_partition(t.partitions, key);
      if (part != t.partitions.end() && belongs_to(t, part->second, seen)) return attach(*p, t, part->second, seen);
    }
  }
  if (offset < 0) return;
  if (!p) p = producer(writer);
  if (!p || !budget_.markers.take()) return;
  p->transactional = true;
  note(p->epochs, epoch);
  p->markers.push_back(seen);
}

// Those that have not been released matter most, and the model bounds them.
void TxnObserver::on_hold(const model::HoldEnded& ended) {
  const model::Hold& hold = ended.hold;
  const bool released = hold.state == model::Hold::State::released;
  if (released && !held_quota_.has_room(held_.size())) return;
  held_.push_back({.partition = key_of(*hold.partition),
                   .offset = hold.offset,
                   .since_first = hold.first,
                   .since = hold.since,
                   .until = released ? hold.until : hold.shown,
                   .most = hold.most,
                   .at_end = !released});
}

Holder holder_of(const Held& h, const TxnsSeen& seen) {
  const auto it = seen.first_offsets.find({seen.topics.same(h.partition), h.offset});
  return it == seen.first_offsets.end() ? Holder{} : it->second;
}

// A capture that starts in mid-stream has topic ids long before their names. Until then, a partition that one request
// gives by name and another by id has two rows.
void TxnObserver::merge_partitions(Producer& p, const TopicLabels& topics) {
  for (Txn& t : p.transactions) {
    for (auto it = t.partitions.begin(); it != t.partitions.end();) {
      if (topics.same(it->first) == it->first) {
        ++it;
        continue;
      }
      auto row = t.partitions.extract(it++);
      row.key() = topics.same(row.key());
      const auto result = t.partitions.insert(std::move(row));
      if (!result.inserted) merge(result.position->second, result.node.mapped());
    }
  }
}

// These markers were fetched before their topic had a name, or before the Produce response gave the offsets. The first
// marker of a producer after a transaction's records is the one that ends it.
void TxnObserver::match_remaining_markers(Producer& p, const TopicLabels& topics) {
  if (p.markers.empty()) return;
  std::map<std::pair<PartitionKey, std::int64_t>, Txn*> by_last_offset;
  for (Txn& t : p.transactions) {
    for (const auto& [key, part] : t.partitions)
      if (part.last_offset >= 0) by_last_offset[{key, part.last_offset}] = &t;
  }
  sort_rows(p.markers, {}, &Marker::offset);
  std::set<std::pair<PartitionKey, std::int64_t>> met;
  std::erase_if(p.markers, [&](const Marker& m) {
    const PartitionKey key = topics.same(m.partition);
    if (!met.emplace(key, m.offset).second) return true;
    auto before = by_last_offset.lower_bound({key, m.offset});
    if (before == by_last_offset.begin() || (--before)->first.first != key) return false;
    Txn& t = *before->second;
    TxnPartition& part = t.partitions.at(key);
    if (!belongs_to(t, part, m)) return part.marker_offset == m.offset;
    attach(p, t, part, m);
    return true;
  });
}

void TxnObserver::finish(Summary& summary) {
  TxnsSeen& out = summary.shards.back().transactions.emplace();
  topics_.learn_names();
  model_.part<model::Holds>().all().each([this](const model::Hold& hold) { on_hold({hold}); });
  sort_rows(held_, [](const Held& a, const Held& b) { return earlier(a.since, b.since); });
  out.held = std::move(held_);
  if (!producers_.empty() || !out.held.empty()) out.topics = labels_of(topics_);
  sort_gaps();
  for (Producer& p : producers_) merge_partitions(p, out.topics);
  split_rows(out.topics);
  for (Producer& p : producers_) {
    if (p.cluster_id.empty()) p.cluster_id = context_.brokers().id_of(0);  // That id came after the producer.
    doubt(p);
    match_remaining_markers(p, out.topics);
  }
  out.producers.assign(std::make_move_iterator(producers_.begin()), std::make_move_iterator(producers_.end()));
  sort_rows(out.producers, [](const Producer& a, const Producer& b) {
    if (a.transactional != b.transactional) return a.transactional;
    return std::tie(a.transactional_id, a.id) < std::tie(b.transactional_id, b.id);
  });
  for (std::size_t p = 0; p < out.producers.size(); ++p)
    for (std::size_t t = 0; t < out.producers[p].transactions.size(); ++t)
      for (const auto& [key, part] : out.producers[p].transactions[t].partitions)
        if (part.first_offset >= 0)
          out.first_offsets.try_emplace({out.topics.same(key), part.first_offset},
                                        Holder{static_cast<std::ptrdiff_t>(p), static_cast<std::ptrdiff_t>(t)});
  out.last = last_;
  out.limits = {limit_of("producers", budget_.producers),
                limit_of("transactions", budget_.transactions),
                limit_of("partitions and offsets of transactions", budget_.rows),
                limit_of("errors of producers", budget_.faults),
                limit_of("markers", budget_.markers),
                limit_of("held back partitions", held_quota_),
                limit_of("partitions and epochs of producers", list_quota_),
                limit_of("connections of producers", people_quota_)};
  add_model_limits(out.limits, model_);
}

}  // namespace kparse::analysis::txns
