// SPDX-License-Identifier: MIT
// Counts over the last few intervals, for each row of each table.
//
// An idle row is removed after a minute, or after ten minutes for a group. Plain, ndjson and CSV output omit idle rows,
// except for groups that have members or lag.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "kparse/analysis/histogram.h"
#include "top/sample.h"

namespace kparse::top {

class Window {
 public:
  static constexpr std::size_t max_rows = 2'000;  ///< Of each table, without its "other" rows.
  static constexpr std::int64_t max_intervals = 60;

  Window(std::int64_t intervals, std::int64_t interval_ns) noexcept;

  void add_total(Traffic traffic, const Counts& counts, std::optional<std::int64_t> latency_ns);
  void add(By by, const RowKey& key, const Counts& counts, std::optional<std::int64_t> latency_ns);
  /// Begins a later interval, and forgets the counts that leave the window and the rows that have long been idle.
  void advance(std::int64_t intervals);
  [[nodiscard]] bool has_topic_ids() const noexcept;
  /// Adds the rows of a topic id to those of its name.
  void name_topic(const std::string& id, const std::string& name);
  /// Sets the sample's totals and tables.
  void fill(Sample& sample) const;

 private:
  struct Slot {
    std::int64_t interval = 0;
    Counts counts = {};
    Histogram latency_ns = {};
  };
  struct Series {
    std::vector<Slot> slots;  ///< Only of intervals with traffic, the oldest first.
    std::int64_t last_interval = 0;
  };

  void add_to(Series& series, const Counts& counts, std::optional<std::int64_t> latency_ns) const;
  static Row summarize(const RowKey& key, const Series& series);

  std::int64_t intervals_, interval_ns_;
  std::int64_t current_ = 0;
  std::array<Series, traffic_names.size()> totals_;
  std::array<std::map<RowKey, Series>, by_names.size()> tables_;
};

}  // namespace kparse::top
