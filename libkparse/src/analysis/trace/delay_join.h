// SPDX-License-Identifier: MIT
// Joins fetched offsets with the Produce requests that wrote them. `trace` and `report --details` both get their
// end-to-end delays from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "analysis/trace/offset_set.h"
#include "kparse/analysis/trace.h"

namespace kparse::analysis::trace {

/// A delay is measured once for each consumer, and not for followers. For a share consumer, only acquired records have
/// one. If a producer retried a batch, it starts at the first attempt that the broker did not refuse.
///
/// The join is deferred, because a Fetch response can precede the Produce response that gives the offset, and a topic
/// id or a consumer's group can get its name much later. When the window is full, call make_room(): it joins the older
/// fetches and forgets the oldest batches, so a capture of any length is measured in bounded memory.
class DelayJoin {
 public:
  /// Offsets from `from` to `to`, both included, and when their request or response was complete.
  struct Range {
    std::int64_t from = 0;
    std::int64_t to = 0;
    std::int64_t time_ns = 0;
    std::uint32_t broker = 0;  ///< As in Sighting.
    bool timed = true;         ///< False if the capture lacks part of the message, so that its time is not known.
  };

  explicit DelayJoin(const DelayLimits& limits) : limits_(limits) {}

  void add_produced(const PartitionKey&, const Range&);
  void add_fetched(const PartitionKey&, const Range&, std::uint32_t reader);

  [[nodiscard]] bool full() const noexcept { return held_ >= limits_.window; }
  /// `actors` has the actor of each reader.
  void make_room(const TopicLabels& topics, std::span<const std::uint32_t> actors);
  /// Joins everything that is left, and returns one row for each topic and actor.
  [[nodiscard]] std::vector<Delay> finish(const TopicLabels& topics, std::span<const std::uint32_t> actors);
  /// The limits, each with the number of records that it kept from being measured. Complete after finish().
  [[nodiscard]] std::vector<TableLimit> limits() const;

 private:
  struct Entry {
    std::int64_t from;
    std::int64_t to;
    std::int64_t time_ns;
    std::uint32_t broker;
    std::uint32_t serial;       ///< Counts the entries of its kind, and may wrap around.
    std::uint32_t reader : 31;  ///< Only for fetched ranges.
    std::uint32_t timed : 1;
  };
  /// The smallest range that contains all ranges added to it.
  struct Hull {
    std::int64_t from = std::numeric_limits<std::int64_t>::max();
    std::int64_t to = -1;
    void add(const Hull& other) noexcept;
    [[nodiscard]] std::uint64_t overlap(const Hull& other) const noexcept;
  };
  struct Partition {
    std::vector<Entry> produced;
    std::vector<Entry> fetched;                   ///< Not joined yet, in capture order.
    std::map<std::uint32_t, OffsetSet> received;  ///< By actor.
    bool overlapping = false;                     ///< Some offsets are in more than one produced batch.
    Hull all_produced;
    Hull forgotten;
    Hull premature;  ///< Joined by make_room() when nothing was known to be produced that far.
    std::uint64_t premature_records = 0;
  };

  Partition* partition_of(const PartitionKey&);
  void merge_aliases(const TopicLabels&);
  /// Joins all but the newest `keep` fetched ranges.
  void join(const TopicLabels&, std::span<const std::uint32_t> actors, std::size_t keep);
  void join_fetched(TopicNumber, Partition&, const Entry& fetched, std::uint32_t actor);
  void measure(Partition&, const Entry& fetched, Hull offsets, Delay&);
  void note_unmatched(Partition&, const Hull& offsets);

  DelayLimits limits_;
  std::map<PartitionKey, Partition> partitions_;
  std::map<std::pair<TopicNumber, std::uint32_t>, Delay> rows_;
  std::size_t held_ = 0;
  std::size_t offset_sets_ = 0;
  std::uint32_t produced_serial_ = 0;
  std::uint32_t fetched_serial_ = 0;
  bool finishing_ = false;
  std::uint64_t outside_window_ = 0;
  std::uint64_t without_partition_ = 0;
  std::uint64_t without_row_ = 0;
};

}  // namespace kparse::analysis::trace
