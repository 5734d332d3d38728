// SPDX-License-Identifier: MIT
// Episodes as kinds see them, and how to group, join and measure them.
#pragma once

#include <memory>

#include "analysis/incidents/adapter.h"
#include "analysis/incidents/thresholds.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::incidents {

/// Durations are in seconds here, as floating point, so that no saved summary can make them overflow.
[[nodiscard]] constexpr double seconds(std::int64_t ns) noexcept { return static_cast<double>(ns) / 1e9; }

struct Period {
  std::int64_t from = 0, to = 0;  ///< Nanoseconds since 1970.

  [[nodiscard]] double length() const noexcept { return std::max(0.0, seconds(to - from)); }
  /// The seconds that both have in common.
  [[nodiscard]] double overlap(const Period& other) const noexcept {
    return Period{std::max(from, other.from), std::min(to, other.to)}.length();
  }
  [[nodiscard]] bool touches(const Period& other) const noexcept { return from <= other.to && other.from <= to; }
  [[nodiscard]] bool contains(std::int64_t time) const noexcept { return from <= time && time <= to; }
  [[nodiscard]] Period later_half() const noexcept { return {from + (to - from) / 2, to}; }
  [[nodiscard]] Period widened(std::int64_t before, std::int64_t after) const noexcept;
};
[[nodiscard]] inline Period instant(std::int64_t time_ns) noexcept { return {time_ns, time_ns}; }

/// What the episodes of all signals have.
struct AnyRow {
  Stamp first, last;
  bool open = false;  ///< The capture does not show its end.
  const Subject* subject = nullptr;
  std::shared_ptr<const Episode> saved;  ///< Null unless the row comes from joined() or from Facts.
  // Where Participants finds its names. Facts::rows() sets these from the members of the signal's type.
  bool names_group = false;        ///< `named_by_group`: the subject's name is a group, or empty.
  bool numbers_partition = false;  ///< `numbered_by_partition`: the subject's number is a partition.
  bool numbers_route = false;      ///< `numbered_by_route`: the subject's number is Server::route().
  bool lists_clients = false;      ///< `clients`

  [[nodiscard]] Period period() const noexcept { return {first.time_ns, last.time_ns}; }
  [[nodiscard]] double length() const noexcept { return period().length(); }
};

/// An episode with the members of its signal.
template <class T>
struct Row : AnyRow, T {};
template <class T>
using RowList = std::vector<const Row<T>*>;

/// Episodes of any signals.
struct AnyRows : std::vector<const AnyRow*> {
  using vector::vector;
  template <class T>
  AnyRows(const RowList<T>& rows) : vector(rows.begin(), rows.end()) {}
};

/// Periods that are asked about often. Each question takes logarithmic time.
class PeriodSet {
 public:
  explicit PeriodSet(std::vector<Period> periods);

  [[nodiscard]] bool any_touches(const Period& period) const { return reach(period.to) >= period.from; }
  [[nodiscard]] bool any_contains(const Period& period) const { return reach(period.from) >= period.to; }

 private:
  /// The latest end of those that have begun by this time.
  [[nodiscard]] std::int64_t reach(std::int64_t time_ns) const;

  std::vector<Period> periods_;  ///< By their start. Each has the latest end so far.
};

/// Splits episodes into sets that have an equal `key(row)`, and follow each other within `gap_ns`.
template <class T, class Key>
[[nodiscard]] std::vector<RowList<T>> bursts_by(RowList<T> rows, std::int64_t gap_ns, const Key& key) {
  sort_rows(rows, {}, [](const AnyRow* row) { return row->first.time_ns; });
  std::vector<RowList<T>> sets;
  std::map<std::decay_t<std::invoke_result_t<Key, const Row<T>&>>, std::pair<std::size_t, std::int64_t>> newest;
  for (const Row<T>* row : rows) {
    const auto [entry, added] = newest.try_emplace(std::invoke(key, *row));
    auto& [index, end_ns] = entry->second;
    if (added || row->first.time_ns - end_ns > gap_ns) {
      entry->second = {sets.size(), row->last.time_ns};
      sets.emplace_back();
    }
    sets[index].push_back(row);
    end_ns = std::max(end_ns, row->last.time_ns);
  }
  return sets;
}
/// Splits episodes by time alone.
template <class T>
[[nodiscard]] std::vector<RowList<T>> bursts(const RowList<T>& rows, std::int64_t gap_ns) {
  return bursts_by(rows, gap_ns, [](const AnyRow& /*row*/) { return 0; });
}

/// All of them as one episode, with the subject of the first. `rows` must not be empty.
[[nodiscard]] AnyRow joined(const AnyRows& rows);
template <class T>
[[nodiscard]] Row<T> joined(const RowList<T>& rows) {
  const AnyRow all = joined(AnyRows(rows));
  return {all, load<T>(*all.saved)};
}
/// The first episode with the largest `key`, which is a member or a function. `rows` must not be empty.
template <class T>
[[nodiscard]] const Row<T>& largest(const RowList<T>& rows, const auto& key) {
  return **std::ranges::max_element(rows, {}, key);
}
/// All texts in this member of the episodes.
template <class T>
[[nodiscard]] std::set<std::string> distinct(const RowList<T>& rows, Labels T::* member) {
  std::set<std::string> texts;
  for (const T* row : rows) {
    texts.insert((row->*member).newest);  // Summaries that 0.3.0 saved have no others.
    texts.insert((row->*member).all.items().begin(), (row->*member).all.items().end());
  }
  return texts;
}
/// The values of this member of the subjects, without the empty one.
[[nodiscard]] std::set<std::string> distinct(const AnyRows& rows, std::string Subject::* member);
/// Empty unless the set has exactly one value.
[[nodiscard]] std::string only(const std::set<std::string>& values);

/// The part of `amount` that falls into `period`, if it is spread evenly over the episode.
[[nodiscard]] double part_in(const AnyRow& row, double amount, const Period& period);

}  // namespace kparse::analysis::incidents
