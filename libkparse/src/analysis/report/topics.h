// SPDX-License-Identifier: MIT
// Traffic of each topic.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <string>
#include <vector>

#include "kparse/compress.h"
#include "analysis/common/bounded_table.h"
#include "analysis/report/carrier_tally.h"
#include "analysis/report/header_places.h"
#include "analysis/common/histogram.h"
#include "analysis/common/names.h"

namespace kparse::report {

/// Partition numbers. Those past limit() are counted as one.
class PartitionSet {
 public:
  static constexpr std::size_t limit() noexcept { return 1 << 15; }
  void add(std::int32_t partition) {
    const auto n = static_cast<std::uint32_t>(partition);
    if (n / 64 >= bits_.size() || !(bits_[n / 64] >> n % 64 & 1)) [[unlikely]]
      add_new(partition);
  }
  void merge(const PartitionSet&);
  [[nodiscard]] std::uint64_t count() const noexcept;
  [[nodiscard]] bool cut() const noexcept { return beyond_; }

 private:
  [[gnu::noinline]] void add_new(std::int32_t partition);

  std::vector<std::uint64_t> bits_;
  bool beyond_ = false;
};

/// One way of a topic: into the broker, or out of it.
struct TopicFlow {
  std::uint64_t records = 0;             ///< without control records
  std::uint64_t control_records = 0;
  std::uint64_t batches = 0;
  std::uint64_t bytes = 0;               ///< of batches, as on the wire
  ClientSet clients;
  void merge(const TopicFlow&);
};

struct TopicRow {
  TopicKey topic;
  std::uint64_t mentions = 0;
  TopicFlow produced, fetched;
  std::array<std::uint64_t, 6> codecs{}; ///< batches by Codec; the last: codecs that Kafka doesn't define
  Histogram record_bytes;                ///< keys, values and headers, uncompressed
  Histogram records_per_batch;
  PartitionSet partitions;
  std::uint64_t null_keys = 0, null_values = 0, with_headers = 0;  ///< records
  std::int64_t first_timestamp = 0, last_timestamp = -1;           ///< ms, of records; none if last < first
  CarrierTally carriers;
  HeaderPlaces places;                   ///< what the headers of the record before were called

  [[nodiscard]] std::uint64_t weight() const noexcept { return mentions; }
  [[nodiscard]] std::uint64_t records() const noexcept { return produced.records + fetched.records; }
  void merge(TopicRow&&);
};

using TopicTable = BoundedTable<TopicRow>;

/// Finds the rows of one table; those of lately without making a key.
class TopicFinder {
 public:
  /// As BoundedTable::find_or_add.
  [[gnu::always_inline]] TopicTable::Slot* find(TopicTable& table, const TopicRef& t, std::uint64_t weight = 1) {
    const Print print = print_of(t);
    Recent& r = recent_[((print.head * odd + print.tail) ^ print.size) * odd >> (64 - bits)];
    if (__builtin_expect(r.print == print && r.slot->uid == r.uid, 1) && (print.size <= 16 || r.slot->row.topic.is(t)))
      return r.slot;
    TopicTable::Slot* const slot = look_up(table, t, weight);
    if (slot) r = {print, slot, slot->uid};
    return slot;
  }

 private:
  static constexpr unsigned bits = 10;
  static constexpr std::uint64_t odd = 0x9e3779b97f4a7c15;
  /// All of an id or of a name of up to 16 bytes; of a longer one its ends.
  struct Print {
    std::uint64_t head = 0, tail = 0;
    std::int64_t size = -2;  ///< -1: an id
    bool operator==(const Print&) const = default;
  };
  struct Recent {
    Print print;
    TopicTable::Slot* slot = nullptr;
    std::uint64_t uid = 0;
  };
  /// No branch on the usual lengths: which topic comes next can't be foreseen.
  [[gnu::always_inline]] static Print print_of(const TopicRef& t) noexcept {
    if (t.id) return {load_be<std::uint64_t>(t.id), load_be<std::uint64_t>(t.id + 8), -1};
    const auto* const at = reinterpret_cast<const std::uint8_t*>(t.name.data());
    const std::int64_t n = std::ssize(t.name);
    if (n < 4) [[unlikely]]
      return n == 0 ? Print{0, 0, 0} : Print{at[0], at[n / 2] * 256u + at[n - 1], n};
    const auto w = detail::ends_of(t.name);
    return {std::uint64_t{w[0]} << 32 | w[1], std::uint64_t{w[2]} << 32 | w[3], n};
  }
  [[gnu::noinline]] TopicTable::Slot* look_up(TopicTable&, const TopicRef&, std::uint64_t weight);

  std::array<Recent, 1 << bits> recent_{};
  KeyBuilder key_;
};

/// A row by its name, with all ids that this name had.
struct NamedTopic {
  TopicLabel label;
  std::vector<std::string> ids;          ///< as Kafka prints them; more than one: it was made again
  TopicRow row;
};
/// Rows by name and by id put together. By name, those without a name last.
[[nodiscard]] std::vector<NamedTopic> named_topics(const TopicTable&, const Cluster&);

}  // namespace kparse::report
