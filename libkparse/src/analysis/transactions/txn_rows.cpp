// SPDX-License-Identifier: MIT
// TxnObserver: gathers what a producer did in one row for each transaction that the model has numbered.
#include <algorithm>

#include "analysis/transactions/txn_observer.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::txns {
namespace {

void take_begin(Txn& into, const Txn& from) {
  if (from.begin.packet == 0 || (into.begin.packet != 0 && earlier(into.begin, from.begin))) return;
  if (into.begin == from.begin && into.begin_known) return;
  into.begin_known = from.begin_known;
  into.begin_first = from.begin_first;
  into.begin = from.begin;
  into.idle_since = from.idle_since;
  into.by_broker = from.by_broker;
}

bool has_contents(const Txn& t) {
  return !t.offsets.empty() ||
         std::ranges::any_of(t.partitions, [](const auto& entry) { return entry.second.records > 0; });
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
  if (from.error != 0) into.error = from.error;
  into.marker = std::max(into.marker, from.marker);
}

void TxnObserver::merge(Txn& into, Txn&& from) {
  take_begin(into, from);
  if (from.end_known && !into.end_known)
    std::tie(into.end_known, into.end_first, into.end) = std::tuple(true, from.end_first, from.end);
  into.end_asked = into.end_asked || from.end_asked;
  budget_.rows.give_back(from.partitions.size());
  for (const auto& [key, writes] : from.partitions) {
    // Its writes may all have gone to other rows.
    if (writes.batches == 0 && !writes.added) continue;
    if (TxnPartition* const all = part(into, key)) merge(*all, writes);
  }
  std::ranges::move(from.offsets, std::back_inserter(into.offsets));
  std::ranges::move(from.faults, std::back_inserter(into.faults));
  into.groups.merge(from.groups);
}

void TxnObserver::merge(Txn& into, Piece&& from) {
  Txn piece;
  piece.begin_first = from.first;
  piece.begin = from.at;
  piece.partitions[from.key] = from.writes;
  piece.offsets = std::move(from.offsets);
  for (const TxnOffset& offset : piece.offsets)
    if (into.groups.size() + piece.groups.size() < max_groups) piece.groups.insert(offset.group);
  merge(into, std::move(piece));
}

void TxnObserver::on_ended(const model::TxnEnded& ended) {
  Producer* const p = ended.number != 0 ? producer(&ended.producer) : nullptr;
  if (p == nullptr) return;
  if (ended.is_first) {
    const model::Transaction& first = ended.whole.empty() ? *ended.writes.front().transaction : *ended.whole.front();
    if (row_of(histories_[ended.producer], ended.number, first) == nullptr)
      ++(ended.committed ? p->committed : p->aborted);
  }
  const auto found = rows_.find(ended.number);
  if (found == rows_.end()) return;
  Txn& t = found->second.txn;
  found->second.undecided = nullptr;
  for (const model::TxnWrites& writes : ended.writes) {
    auto piece = pieces_.extract(writes.serial);
    if (piece.empty()) continue;
    // The first step of a row goes where its first write does.
    const auto from = rows_.find(piece.mapped().row);
    if (from != rows_.end() && from->second.first_serial == writes.serial) take_begin(t, from->second.txn);
    merge(t, std::move(piece.mapped()));
  }
  for (const auto& whole : ended.whole) {
    if (whole->number != ended.number) {
      if (auto row = rows_.extract(whole->number)) {
        merge(t, std::move(row.mapped().txn));
        budget_.transactions.give_back();
      }
    }
    // When it was fenced is nearer than when its marker was written.
    if (whole->fenced_first.packet != 0 && !std::exchange(t.end_known, true))
      std::tie(t.end_first, t.end) = std::tie(whole->fenced_first, whole->fenced_at);
  }
  set_outcome(t, ended);
}

void TxnObserver::set_outcome(Txn& t, const model::TxnEnded& ended) {
  using Evidence = model::TxnEnded::Evidence;
  constexpr std::int64_t millisecond_ns = 1'000'000;
  if (ended.evidence == Evidence::written_marker) {
    for (const PartitionResult& result : ended.response->answer.partitions) {
      const auto part = find_partition(t.partitions, key_for(result.topic, result.partition));
      if (result.error == 0 && part != t.partitions.end())
        part->second.marker = ended.committed ? model::commit_marker : model::abort_marker;
    }
  }
  // The first EndTxn response is the best evidence, then the first marker.
  const bool by_request = ended.evidence == Evidence::end_txn;
  if (t.outcome != Outcome::open && t.outcome != Outcome::fenced && !(by_request && t.by_marker)) return;
  t.outcome = ended.committed                      ? Outcome::committed
              : ended.evidence == Evidence::fenced ? Outcome::fenced
                                                   : Outcome::aborted;
  t.by_marker = ended.evidence == Evidence::written_marker || ended.evidence == Evidence::fetched;
  t.told = context_.at.time_ns;
  if (t.end_known && !by_request) return;
  t.end_first = context_.first;
  t.end = context_.at;
  t.end_known = ended.evidence != Evidence::fetched;
  if (ended.fetched == nullptr) return;
  // Consumers may read a marker long after it was written.
  const std::int64_t written_ns =
      std::clamp(ended.fetched->marker_ms, std::int64_t{-1}, INT64_MAX / millisecond_ns) * millisecond_ns;
  t.end_known = written_ns >= t.begin.time_ns && written_ns <= t.told;
  if (t.end_known) t.end.time_ns = written_ns;
}

// What has no outcome shares one row in each series, since nothing shows that it is several transactions.
void TxnObserver::list_rows() {
  std::map<std::uint64_t, Row> undecided;  // By series, or by its own number if it is open.
  const auto gather = [&](const Row& row) -> Txn& {
    const bool open = row.undecided && outcomes_.is_open(*row.undecided);
    Row& all = undecided[open ? row.undecided->number : row.series];
    all.producer = row.producer;
    all.series = row.series;
    all.txn.epoch = row.txn.epoch;
    all.txn.outcome = open ? Outcome::open : Outcome::unknown;
    return all.txn;
  };
  for (auto& [serial, piece] : pieces_)
    if (const auto row = rows_.find(piece.row); row != rows_.end()) merge(gather(row->second), std::move(piece));
  std::map<std::uint64_t, Txn*> last_decided;  // By series.
  for (auto& [number, row] : rows_) {
    if (!row.undecided) {
      last_decided[row.series] = &row.txn;
      continue;
    }
    if (row.first_serial != 0 && !pieces_.contains(row.first_serial)) row.txn.begin = {};
    row.txn.end_known = row.undecided->fenced_first.packet != 0;
    std::tie(row.txn.end_first, row.txn.end) = std::tie(row.undecided->fenced_first, row.undecided->fenced_at);
    merge(gather(row), std::move(row.txn));
  }
  for (auto& [number, row] : undecided) {
    const auto decided = last_decided.find(row.series);
    if (has_contents(row.txn) || decided == last_decided.end())
      producers_[row.producer].transactions.push_back(std::move(row.txn));
    else
      merge(*decided->second, std::move(row.txn));
  }
  for (auto& [number, row] : rows_)
    if (!row.undecided) producers_[row.producer].transactions.push_back(std::move(row.txn));
  for (Producer& p : producers_)
    sort_rows(p.transactions, [](const Txn& a, const Txn& b) {
      return earlier(a.begin.packet != 0 ? a.begin : a.end, b.begin.packet != 0 ? b.begin : b.end);
    });
}

}  // namespace kparse::analysis::txns
