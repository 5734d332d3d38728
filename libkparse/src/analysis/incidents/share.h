// SPDX-License-Identifier: MIT
// Counts how many of a series of samples are hits, such as slow ones, from the first hit of an episode to its last.
#pragma once

#include "analysis/incidents/lines.h"

namespace kparse::analysis::incidents {

struct Share {
  std::uint64_t samples = 0;
  std::int64_t hits = 0;
  Peak longest_ns;
  Names clients;

  void map(auto as) { as.counter(samples).sum(hits).maximum(longest_ns).names(clients); }
  [[nodiscard]] bool reaches(double percent) const noexcept {
    return 100 * static_cast<double>(hits) >= percent * static_cast<double>(samples);
  }
};

/// "18 of 19 responses". Several episodes have different periods, so their samples have no sum: "18 responses".
template <class T>
[[nodiscard]] std::string hits_text(const RowList<T>& rows, std::string_view noun) {
  const auto all = joined(rows);
  if (rows.size() > 1) return count_text(all.hits, noun);
  return format_text("{} of {}", human_count(static_cast<std::uint64_t>(all.hits)), plural(all.samples, noun));
}

/// `T` is Share, or derived from it.
template <class T = Share>
class ShareCounter {
 public:
  void add_miss() noexcept { ++misses_; }

  /// `subject()` is called only for the first hit. `client` may be null.
  void add_hit(Log& log, const SignalType<T>& type, const auto& subject, const Stamp& at, std::int64_t time_ns,
               const Client* client) {
    if (!track_) track_ = log.track(type, subject());
    auto e = log.extend(track_, at, at);
    e.samples += 1 + (e.hits > 0 ? misses_ : 0);
    misses_ = 0;
    ++e.hits;
    e.longest_ns.raise(time_ns, at);
    if (client != nullptr) e.clients.add(client->name());
  }

 private:
  TrackOf<T> track_;
  std::uint64_t misses_ = 0;
};

/// A duration with two thresholds: one for a line, and a higher one for a failure.
template <class T = Share>
struct Levels {
  SignalType<T> line, failure;
  std::int64_t line_ns, failure_ns;
};

template <class T = Share>
class LevelCounter {
 public:
  void add(Log& log, const Levels<T>& levels, const auto& subject, const Stamp& at, std::int64_t time_ns,
           const Client* client) {
    time_ns >= levels.line_ns ? line_.add_hit(log, levels.line, subject, at, time_ns, client) : line_.add_miss();
    time_ns >= levels.failure_ns ? failure_.add_hit(log, levels.failure, subject, at, time_ns, client)
                                 : failure_.add_miss();
  }

 private:
  ShareCounter<T> line_, failure_;
};

/// Calls `add(rows, failure, threshold_ns)` for each line. A failure replaces the lower level's line for the same time.
template <class T>
void list_levels(Facts& facts, const Levels<T>& levels, const auto& is_line, const auto& is_failure, const auto& key,
                 const auto& add) {
  const RowList<T> failures = facts.rows(levels.failure, is_failure);
  std::multimap<Subject, Period> replaced;
  for (const Row<T>* row : failures) replaced.emplace(*row->subject, row->period());
  const RowList<T> others = facts.rows(levels.line, [&](const Row<T>& row) {
    const auto [first, last] = replaced.equal_range(*row.subject);
    return is_line(row) &&
           std::none_of(first, last, [&](const auto& entry) { return entry.second.touches(row.period()); });
  });
  for (const bool failure : {true, false})
    for (const RowList<T>& rows :
         bursts_by(failure ? failures : others, 0, [&](const AnyRow& row) { return key(row, failure); }))
      add(rows, failure, failure ? levels.failure_ns : levels.line_ns);
}

}  // namespace kparse::analysis::incidents
