// SPDX-License-Identifier: MIT
// TxnObserver: what consumers' fetches tell of transactions, and the end.
#include <algorithm>
#include <set>
#include <tuple>

#include "analysis/transactions/txn_observer.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/summary.h"

namespace kparse::analysis::txns {

namespace {

/// Whether it can be the marker of this transaction in this partition.
bool belongs_to(const Txn& t, const TxnPartition& part, const Marker& m) {
  const bool aborted = t.outcome == Outcome::aborted || t.outcome == Outcome::fenced;
  return m.epoch >= t.epoch && part.marker_offset < 0 &&
         (m.type == model::commit_marker ? t.outcome == Outcome::committed : aborted);
}

}  // namespace

void TxnObserver::on_batch(const BatchSeen& b) {
  if (b.via != Via::fetch || !b.batch.control || (b.control_type != 0 && b.control_type != 1)) return;
  const PartitionKey key = key_for(b.topic, b.partition);
  const std::tuple place(b.batch.producer_id, key, b.batch.base_offset);
  Producer* p = markers_.contains(place) ? nullptr : producer(identities_.of_marker(b.batch.producer_id));
  if (!p || !budget_.markers.take()) return;
  markers_.insert(place);
  p->transactional = true;
  p->markers.push_back({key, b.batch.base_offset, b.control_type, b.batch.producer_epoch, context_.first});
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

// The first marker of a producer after a transaction's records is the one that ends it. Where the capture lacks the
// records, it is that of the newest transaction that had added the partition.
void TxnObserver::match_markers(Producer& p, const TopicLabels& topics) {
  if (p.markers.empty()) return;
  using Index = std::map<std::pair<PartitionKey, std::int64_t>, Txn*>;
  Index by_last_offset, by_begin;
  for (Txn& t : p.transactions) {
    for (const auto& [key, part] : t.partitions) {
      if (part.last_offset >= 0) by_last_offset[{key, part.last_offset}] = &t;
      else if (part.records == 0) by_begin[{key, t.begin.time_ns}] = &t;
    }
  }
  sort_rows(p.markers, {}, &Marker::offset);
  std::set<std::pair<PartitionKey, std::int64_t>> met;
  std::erase_if(p.markers, [&](const Marker& m) {
    const PartitionKey key = topics.same(m.partition);
    const auto attach = [&](const Index& index, std::int64_t position) {
      auto before = index.lower_bound({key, position});
      if (before == index.begin() || (--before)->first.first != key) return false;
      Txn& t = *before->second;
      TxnPartition& part = t.partitions.at(key);
      if (!belongs_to(t, part, m)) return false;
      part.marker = m.type;
      part.marker_offset = m.offset;
      if (t.outcome != Outcome::fenced) return true;
      t.outcome = Outcome::aborted;  // `fenced` means an abort whose marker the capture lacks.
      t.told = m.first.time_ns;
      return t.by_marker = true;
    };
    return !met.emplace(key, m.offset).second || attach(by_last_offset, m.offset) || attach(by_begin, m.first.time_ns);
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
  list_rows();
  for (Producer& p : producers_) {
    if (p.cluster_id.empty()) p.cluster_id = context_.brokers().id_of(0);  // That id came after the producer.
    merge_partitions(p, out.topics);
    match_markers(p, out.topics);
    doubt(p);
    for (const Marker& m : p.markers) note(p.epochs, m.epoch);
    for (const Txn& t : p.transactions)
      if (t.outcome != Outcome::open)
        ++(t.outcome == Outcome::committed ? p.committed : t.outcome == Outcome::aborted ? p.aborted : p.others);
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
