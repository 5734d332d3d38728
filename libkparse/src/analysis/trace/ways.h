// SPDX-License-Identifier: MIT
// The way of each record: where it was produced, and who fetched it.
#pragma once

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "analysis/common/people.h"
#include "analysis/trace/origin.h"
#include "base/support/saturate.h"
#include "base/support/sort_rows.h"
#include "kparse/analysis/trace.h"

namespace kparse::analysis::trace {

/// One record's way.
struct Way {
  PartitionKey partition;
  std::int64_t offset = -1;
  const Written* written = nullptr;
  std::vector<const Read*> read;  ///< of each reader, the first delivery, or else the first fetch; by time
};

/// Sets Way::read from all the fetches of a record, which must be in the order of time.
inline void choose_reads(const std::vector<const Read*>& all, std::vector<const Read*>& chosen) {
  chosen.clear();
  std::set<std::uint32_t> readers;
  // A consumer may get a batch again, as for the records that it did not acquire the first time.
  for (const Read* x : all)
    if (x->delivered() && readers.insert(x->actor).second) chosen.push_back(x);
  const std::size_t deliveries = chosen.size();
  for (const bool skipped : {false, true})
    for (const Read* x : all)
      if ((x->acquired == false) == skipped && readers.insert(x->actor).second) chosen.push_back(x);
  if (chosen.size() > deliveries) sort_rows(chosen, earlier, &Read::at);
}

/// Calls `f(const Way&)` for each record that was written or read, by topic, partition and offset. f returns false to
/// stop.
template <class F>
void each_way(const TraceSeen& seen, F f) {
  auto w = seen.written.begin();
  auto r = seen.read.begin();
  std::vector<const Read*> open;  // The fetches of the current offset, by time.
  Way way;
  while (w != seen.written.end() || r != seen.read.end()) {
    // The next partition in either list.
    const bool written_first =
        r == seen.read.end() || (w != seen.written.end() && !seen.names.before(r->partition, w->partition));
    const PartitionKey key = written_first ? w->partition : r->partition;
    auto w_end = w;
    while (w_end != seen.written.end() && w_end->partition == key) ++w_end;
    auto r_end = r;
    while (r_end != seen.read.end() && r_end->partition == key) ++r_end;
    open.clear();
    way.read.clear();
    std::int64_t first_end = INT64_MAX;  // Of `open`, which stays the same for the records of a batch.
    for (std::int64_t offset = -1;;) {
      // The next offset that anything is about.
      while (w != w_end && saturated_sum(w->base, w->count - 1) <= offset) ++w;
      bool changed = first_end <= offset;
      if (changed) std::erase_if(open, [&](const Read* x) { return x->to <= offset; });
      std::int64_t next = -1;
      const auto offer = [&](std::int64_t o) {
        if (o > offset && (next < 0 || o < next)) next = o;
      };
      if (w != w_end) offer(std::max(w->base, saturated_sum(offset, 1)));
      if (!open.empty()) offer(saturated_sum(offset, 1));
      if (r != r_end) offer(std::max(r->from, saturated_sum(offset, 1)));
      if (next < 0) break;
      offset = next;
      for (; r != r_end && r->from <= offset; ++r) {
        if (r->to < offset) continue;
        open.push_back(&*r);
        changed = true;
      }
      if (changed) {
        sort_rows(open, earlier, &Read::at);
        choose_reads(open, way.read);
        first_end = open.empty() ? INT64_MAX : std::ranges::min(open, {}, &Read::to)->to;
      }
      way.partition = key;
      way.offset = offset;
      way.written = nullptr;
      const auto searched = w + std::min(w_end - w, max_origins);
      for (auto x = w; x != searched && x->base <= offset && !(way.written && open.empty()); ++x) {
        if (saturated_sum(x->base, x->count - 1) < offset) continue;
        const auto sighting = [](const auto& row) { return Sighting{row.broker, row.at.time_ns}; };
        if (!way.written || is_likelier_origin(sighting(*x), sighting(*way.written), sighting(*open.front())))
          way.written = &*x;
      }
      if (!f(std::as_const(way))) return;
    }
    w = w_end;
    r = r_end;
  }
}

/// Calls f(way, mark) for each record to be listed, in order; mark -1: none. Returns how many were left out.
template <class F>
std::uint64_t each_listed(const TraceSeen& seen, const Selection& show, F f) {
  std::uint64_t listed = 0, left_out = 0;
  std::vector<std::pair<std::int64_t, Way>> marked;
  each_way(seen, [&](const Way& way) {
    if (show.offset >= 0 && way.offset != show.offset) return true;
    if (show.partition >= 0 && way.partition.partition != show.partition) return true;
    if (!in_ranges(show.offsets, way.offset) || !in_ranges(show.partitions, way.partition.partition)) return true;
    const auto it = seen.marked.find({way.partition, way.offset});
    const std::int64_t mark = it == seen.marked.end() ? -1 : std::int64_t{it->second};
    if (seen.grouped && mark < 0) return true;
    if (listed >= show.most) {
      ++left_out;
      return true;
    }
    ++listed;
    if (seen.grouped) {
      marked.emplace_back(mark, way);
    } else {
      f(way, mark);
    }
    return true;
  });
  const auto when = [](const Way& w) {
    return w.written ? w.written->at : w.read.empty() ? Stamp{} : w.read.front()->at;
  };
  std::stable_sort(marked.begin(), marked.end(), [&](const auto& a, const auto& b) {
    if (a.first != b.first)
      return seen.marks[static_cast<std::size_t>(a.first)] < seen.marks[static_cast<std::size_t>(b.first)];
    return earlier(when(a.second), when(b.second));
  });
  for (auto& [mark, way] : marked) f(std::move(way), mark);
  return left_out;
}

}  // namespace kparse::analysis::trace
