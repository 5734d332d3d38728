// SPDX-License-Identifier: MIT
// TxnObserver: applies the outcomes that the model has decided, so that each record is in a row with its own outcome.
#include <algorithm>

#include "analysis/render/sort_rows.h"
#include "analysis/transactions/txn_observer.h"
#include "kparse/saturate.h"

namespace kparse::analysis::txns {
namespace {

bool is_decided(const Txn& t) noexcept { return t.outcome != Outcome::open && t.outcome != Outcome::unknown; }

TxnPartition offsets_of(const TxnPartition& writes) {
  TxnPartition offsets;
  offsets.first_offset = writes.first_offset;
  offsets.last_offset = writes.last_offset;
  return offsets;
}

}  // namespace

void TxnObserver::add_write(const Sent& sent, const model::Appended& a, TxnPartition& row) {
  const auto number = static_cast<std::size_t>(sent.transaction);
  TxnPartition write;
  write.batches = 1;
  write.bytes = sent.bytes;
  write.records = static_cast<std::uint64_t>(a.records);
  write.first_offset = a.base_offset;
  write.last_offset = saturated_sum(a.base_offset, a.records - 1);
  const std::uint64_t serial = outcomes_.appended_serial();
  const auto [begin, end] = pieces_.equal_range(serial);
  if (begin != end && std::prev(end)->second.row == number) return merge(std::prev(end)->second.writes, write);
  if (serial != 0 && budget_.rows.take()) {
    pieces_.emplace(
        serial, Piece{sent.producer, number, key_of(a.partition), write, a.exchange->first, a.exchange->completed, {}});
  } else if (serial != 0 || context_.connection->info->proxy_leg) {
    merge(row, offsets_of(write));
  }
}

void TxnObserver::set_ending(Producer& p, Txn& t, const Ending& ending) {
  if (t.outcome != Outcome::open) --counter(p, t.outcome);
  ++counter(p, t.outcome = ending.outcome);
  t.by_marker = ending.by_marker;
  t.told = ending.at.time_ns;
  if (t.end_known) return;  // When it was fenced is nearer than when its marker was written.
  t.end_first = ending.first;
  t.end = ending.at;
  // Consumers may read a marker long after it was written.
  t.end_known =
      ending.outcome != Outcome::unknown && ending.ended_ns >= t.begin.time_ns && ending.ended_ns <= ending.at.time_ns;
  if (t.end_known) t.end.time_ns = ending.ended_ns;
}

void TxnObserver::on_ended(const model::TxnEnded& ended) {
  using Evidence = model::TxnEnded::Evidence;
  constexpr std::int64_t millisecond_ns = 1'000'000;
  const bool by_marker = ended.evidence == Evidence::written_marker || ended.evidence == Evidence::fetched;
  if (by_marker && !histories_.find(ended.producer)) return;
  Producer* const p = producer(&ended.producer);
  if (p == nullptr) return;
  Ending ending{++endings_, ended.committed ? Outcome::committed : Outcome::aborted, by_marker, context_.first,
                context_.at};
  if (ended.evidence == Evidence::fenced) ending.outcome = Outcome::fenced;
  if (ended.evidence != Evidence::fetched) ending.ended_ns = context_.at.time_ns;
  if (ended.fetched != nullptr) {
    ending.marker_offset = ended.fetched->marker_offset;
    ending.ended_ns =
        std::clamp(ended.fetched->marker_ms, std::int64_t{-1}, INT64_MAX / millisecond_ns) * millisecond_ns;
  }
  Txn* t = nullptr;
  if (ended.evidence == Evidence::end_txn) {
    t = end(*p, *ended.response);
  } else if (!p->transactions.empty() && p->transactions.back().epoch == ended.open_epoch &&
             !is_decided(p->transactions.back())) {
    t = &p->transactions.back();
    t->whole = t->gaps == gaps_of(*p);
    set_ending(*p, *t, ending);
  }
  for (const model::TxnWrites& writes : ended.writes) {
    for (auto [next, last] = pieces_.equal_range(writes.serial); next != last;) {
      const auto found = next++;
      Piece& piece = found->second;
      piece.ending = ending;
      if (t != &producers_[piece.producer].transactions[piece.row]) continue;
      if (TxnPartition* const row = part(*p, *t, piece.key)) merge(*row, offsets_of(piece.writes));
      pieces_.erase(found);
      budget_.rows.give_back();
    }
  }
}

void TxnObserver::split_rows(const TopicLabels& topics) {
  std::vector<const Piece*> pieces;
  for (const auto& [serial, piece] : pieces_) pieces.push_back(&piece);
  sort_rows(pieces, {}, [](const Piece* piece) { return std::pair(piece->producer, piece->row); });
  for (auto next = pieces.begin(); next != pieces.end();) {
    const std::size_t number = (*next)->producer;
    std::size_t row = 0;
    for (Txn& t : std::exchange(producers_[number].transactions, {})) {
      const auto begin = next;
      while (next != pieces.end() && (*next)->producer == number && (*next)->row == row) ++next;
      split(producers_[number], std::move(t), {begin, next}, topics);
      ++row;
    }
  }
}

// Nothing links the markers of different partitions. So neighbours with the same outcome share a row until a partition
// recurs, and there are at least as many transactions as rows.
void TxnObserver::split(Producer& p, Txn row, std::span<const Piece* const> pieces, const TopicLabels& topics) {
  std::vector<std::pair<Txn, Ending>> parts;
  std::map<std::uint64_t, std::size_t> by_ending;
  for (const Piece* const piece : pieces) {
    const Ending& ending = piece->ending;
    const PartitionKey key = topics.same(piece->key);
    TxnPartition& own = row.partitions[key];
    const bool stays = ending.number == 0 ? !is_decided(row)
                                          : ending.outcome == row.outcome && own.last_offset >= 0 &&
                                                ending.marker_offset > own.last_offset;
    if (stays) {
      merge(own, offsets_of(piece->writes));
      continue;
    }
    own.batches -= std::min(own.batches, piece->writes.batches);
    own.bytes -= std::min(own.bytes, piece->writes.bytes);
    own.records -= std::min(own.records, piece->writes.records);
    if (own.batches == 0 && !own.added) row.partitions.erase(key);
    const bool joins_last =
        !parts.empty() && parts.back().second.outcome == ending.outcome && !parts.back().first.partitions.contains(key);
    if (!by_ending.contains(ending.number) && !joins_last) {
      if (!budget_.transactions.take()) continue;
      Txn& added = parts.emplace_back(Txn(), ending).first;
      added.begin_first = piece->first;
      added.begin = piece->at;
      added.epoch = row.epoch;
      added.whole = row.whole;
    }
    const std::size_t place = by_ending.try_emplace(ending.number, parts.size() - 1).first->second;
    TxnPartition& moved = parts[place].first.partitions[key];
    merge(moved, piece->writes);
    if (ending.by_marker && ending.marker_offset < 0 && ending.ended_ns >= 0)
      moved.marker = ending.outcome == Outcome::committed ? model::commit_marker : model::abort_marker;
  }

  const bool is_empty =
      std::ranges::all_of(row.partitions, [](const auto& entry) { return entry.second.records == 0; });
  if (!parts.empty() && is_empty && (row.offsets.empty() || parts.size() == 1) &&
      (!is_decided(row) || parts.back().second.outcome == row.outcome)) {
    for (const auto& [key, moved] : parts.back().first.partitions) merge(row.partitions[key], moved);
    if (!is_decided(row)) set_ending(p, row, parts.back().second);
    parts.pop_back();
  }
  if (!parts.empty()) {
    Txn& first = parts.front().first;
    first.begin_known = std::exchange(row.begin_known, false);
    first.begin_first = row.begin_first;
    first.begin = row.begin;
    first.idle_since = row.idle_since;
    first.by_broker = row.by_broker;
  }
  for (auto& [t, ending] : parts) {
    set_ending(p, t, ending);
    p.transactions.push_back(std::move(t));
  }
  p.transactions.push_back(std::move(row));
}

}  // namespace kparse::analysis::txns
