// SPDX-License-Identifier: MIT
// A table of named rows that cannot grow without end.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/support/hash_table.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/bounded.h"
#include "model/core/budget.h"

namespace kparse::analysis {

/// The same for all runs and machines (unlike absl::Hash): decides which rows stay.
[[nodiscard]] std::uint64_t stable_hash(std::string_view) noexcept;

/// Longer keys are left out: a key comes from the wire, and the limit is one of memory too.
inline constexpr std::size_t max_key = 4096;
/// The same for one kind of row, which may have a lower limit.
template <class Row>
inline constexpr std::size_t max_key_of = max_key;

/// Adds the rows of `from`, and keeps those that one BoundedTable would have kept.
template <class Row>
void merge_rows(Rows<Row>& to, Rows<Row>&& from, std::size_t limit = Row::max_rows) {
  // A full table lacks the events of all keys that rank higher, so even a larger limit cannot make their rows whole.
  for (const Rows<Row>* rows : {&to, &from})
    if (rows->left_out > 0 && !rows->by_key.empty()) limit = std::min(limit, rows->by_key.size());
  to.left_out += from.left_out;
  to.too_long += from.too_long;
  to.by_key.merge(from.by_key);
  for (auto& [key, row] : from.by_key) to.by_key.at(key).merge(std::move(row));
  if (to.by_key.size() <= limit) return;
  std::vector<std::pair<std::uint64_t, std::string>> ranks;
  for (const auto& [key, row] : to.by_key) ranks.emplace_back(stable_hash(key), key);
  sort_rows(ranks);
  for (std::size_t i = limit; i < ranks.size(); ++i) to.left_out += to.by_key.extract(ranks[i].second).mapped().weight();
}

/// Rows by key, at most `limit`. When there are more keys, those with the smallest stable_hash stay. So the choice depends
/// on nothing but the keys: tables of several threads, merged, keep the same rows as one table would, and each row that
/// stays has been counted from its first event on.
/// Row: default constructible, weight() (how many events it stands for).
template <class Row>
class BoundedTable {
 public:
  struct Slot {
    std::string key;
    std::uint64_t rank = 0;
    std::uint64_t uid = 0;  ///< changes when the slot is given to another key
    Row row;
  };

  explicit BoundedTable(std::size_t limit = Row::max_rows) : limit_(limit) {}
  explicit BoundedTable(const model::Budget& budget) : limit_(budget.rows(Row::max_rows)) {}

  /// nullptr: the key is left out; `weight` events go with it. The pointer stays; it holds the same key until
  /// evictions() changes.
  Slot* find_or_add(std::string_view key, std::uint64_t weight = 1) {
    const auto found = by_key_.find(key);
    if (found != by_key_.end()) return found->second;
    if (key.size() > max_key_of<Row>) {
      too_long_ += weight;
      return nullptr;
    }
    Slot* slot = add(key);
    if (!slot) left_out_ += weight;
    return slot;
  }

  [[nodiscard]] std::size_t size() const noexcept { return by_key_.size(); }
  [[nodiscard]] bool is_filling() const noexcept { return model::Expiry::is_filling(size(), limit_); }
  /// How often a slot was given to another key.
  [[nodiscard]] std::uint64_t evictions() const noexcept { return evictions_; }
  /// A copy, without what Row adds to `Plain`.
  template <class Plain = Row>
  [[nodiscard]] Rows<Plain> copy() const {
    Rows<Plain> rows{{}, left_out_, too_long_};
    for (const Slot& slot : slots_) rows.by_key.emplace(slot.key, slot.row);
    return rows;
  }
  /// The same, but the rows are moved. The table must not be used afterwards.
  template <class Plain = Row>
  [[nodiscard]] Rows<Plain> take() {
    Rows<Plain> rows{{}, left_out_, too_long_};
    // Slots are freed on the way, so that the rows do not take their memory twice.
    for (; !slots_.empty(); slots_.pop_front()) rows.by_key.emplace(slots_.front().key, std::move(slots_.front().row));
    return rows;
  }

 private:
  static bool before(const Slot* a, const Slot* b) noexcept {
    return a->rank != b->rank ? a->rank < b->rank : a->key < b->key;
  }

  Slot* add(std::string_view key) {
    const std::uint64_t rank = stable_hash(key);
    Slot* slot = nullptr;
    const bool full = by_key_.size() >= limit_;
    if (!full) {
      slot = &slots_.emplace_back();
    } else {
      if (by_rank_.empty()) {
        for (Slot& s : slots_) by_rank_.push_back(&s);
        std::make_heap(by_rank_.begin(), by_rank_.end(), before);
      }
      if (by_rank_.empty()) return nullptr;
      slot = by_rank_.front();
      if (slot->rank < rank || (slot->rank == rank && slot->key < key)) return nullptr;
      std::pop_heap(by_rank_.begin(), by_rank_.end(), before);
      by_rank_.pop_back();
      left_out_ += slot->row.weight();
      ++evictions_;
      by_key_.erase(slot->key);
      slot->row = Row{};
    }
    slot->key.assign(key);
    slot->rank = rank;
    slot->uid = ++uids_;
    by_key_.insert({slot->key, slot});
    if (full) {
      by_rank_.push_back(slot);
      std::push_heap(by_rank_.begin(), by_rank_.end(), before);
    }
    return slot;
  }

  std::size_t limit_;
  std::uint64_t left_out_ = 0, too_long_ = 0;
  std::uint64_t uids_ = 0, evictions_ = 0;
  std::deque<Slot> slots_;
  capture::HashMap<std::string_view, Slot*> by_key_;  ///< keys live in the slots
  std::vector<Slot*> by_rank_;                           ///< heap, the largest rank first; made when the table is full
};

}  // namespace kparse::analysis
