// SPDX-License-Identifier: MIT
// The totals of a trace, which count only the selected records.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "analysis/trace/offset_sink.h"
#include "kparse/analysis/trace.h"

namespace kparse::analysis::trace {

/// A topic's name and a consumer's group may be known only at the end, and a produced record's offset only from the
/// response. So records are counted apart by these, and added up in finish().
class Totals {
 public:
  static constexpr std::uint32_t any_reader = 0xffffffff;
  enum class Kind : std::uint8_t { other_key, without_context, invalid_context, valid_context };

  /// The selected records of a write that waits for its response.
  struct Sent {
    TopicNumber topic = no_topic;
    std::uint32_t records = 0;
    std::uint32_t held = 0;  ///< The number under which they wait for their offsets, or 0.
  };

  explicit Totals(const Options& options);

  /// Begins a records field. `chosen` says whether the filters select its message.
  void begin_field(const PartitionKey& key, bool produced, bool chosen);
  void add_record(std::int64_t offset, Kind kind);
  /// Ends a produced field. `count` includes the records that could not be read.
  [[nodiscard]] Sent end_produced(std::uint32_t count);
  void add_result(const Sent& sent, bool refused, std::int64_t base_offset);

  /// Calls f(from, to) for the selected parts of a range that the current response has.
  template <class F>
  void each_selected(const PartitionKey& key, OffsetRange range, const F& f) const {
    if (!in_ranges(partitions_, key.partition)) return;
    if (!by_record_) return f(range.from, range.to);
    for (auto run = runs_.lower_bound({key, range.from});
         run != runs_.end() && run->first.first == key && run->second <= range.to; ++run)
      f(std::max(range.from, run->second), std::min(range.to, run->first.second));
  }
  void end_response(std::uint32_t reader);

  /// Sets the topics and the counts of `seen`, which must have its names.
  void finish(TraceSeen& seen, const std::function<bool(TopicNumber, std::uint32_t reader)>& wanted) const;
  [[nodiscard]] TableLimit limit() const { return {"totals of selected records", max_rows_, left_out_}; }
  /// Whether only some keys or one trace id are selected.
  [[nodiscard]] bool by_mark() const noexcept { return by_mark_; }

 private:
  struct Row : TopicShare {
    std::uint64_t refused = 0, without_offset = 0;
  };

  std::vector<NumberRange> partitions_, offsets_;
  bool by_mark_, by_record_;
  std::size_t max_rows_;
  std::uint64_t left_out_ = 0;
  std::map<std::pair<TopicNumber, std::uint32_t>, Row> rows_;  ///< By topic and reader.
  std::map<std::uint32_t, std::vector<Kind>> held_;
  std::size_t held_bytes_ = 0;
  std::uint32_t held_number_ = 0;

  // The current response.
  std::map<TopicNumber, TopicShare::Side> read_;
  std::map<std::pair<PartitionKey, std::int64_t>, std::int64_t> runs_;  ///< The first offset of each, by its last.

  // The current field.
  PartitionKey key_;
  bool produced_ = false, chosen_ = false;
  std::vector<Kind> kinds_;  ///< Of produced records.
};

}  // namespace kparse::analysis::trace
