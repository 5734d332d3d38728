// SPDX-License-Identifier: GPL-2.0-or-later
// Pairs the batches of Produce requests with those of Fetch responses. This code calls nothing of Wireshark's.
// Batches are paired by partition, offset and CRC, or by topic, producer id and timestamp if the broker rewrote them. A
// Fetch response that was captured before the Produce request is not linked to it. Two clusters may use the same topic
// and offsets, so a link also needs the same broker's address, or an equal timestamp.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "kparse/cluster.h"
#include "kparse/events.h"
#include "kparse/records.h"
#include "pdu.h"

namespace kparse::dissector {

/// One appearance of a batch on the wire.
struct LinkedBatch {
  enum class State : std::uint8_t { fetched, unconfirmed, accepted, refused };
  using Topic = std::pair<bool, std::string>;  ///< True and the 16 bytes of an id, or false and a name.

  const Pdu* message;
  const Topic* topic;
  std::int64_t time_ns;
  std::int64_t first, last;  ///< Offsets. Until a produced batch is accepted, they count from 0 in its record set.
  std::int64_t timestamp;    ///< The producer's, or -1 if the broker may have replaced it.
  std::int64_t append_time;  ///< The broker's, or -1.
  std::uint32_t position;    ///< In the message, from its size field.
  std::int32_t partition;
  std::uint32_t crc, producer_hash;
  std::uint32_t server;  ///< Equal for equal addresses and ports.
  State state;
  bool old_format, idempotent;
  bool has_timestamp;  ///< Its CRC covers one.

  [[nodiscard]] bool produced() const noexcept { return state != State::fetched; }
};

/// The other appearances of one record, in capture order.
struct RecordLinks {
  std::array<const LinkedBatch*, 32> batches;
  std::size_t count = 0;
  bool complete = true;
};

/// The first pass only appends. The indexes are built when links are first needed. All functions may throw
/// std::bad_alloc.
class BatchLinks {
 public:
  explicit BatchLinks(const Cluster& cluster) : cluster_(cluster) {}

  /// Keeps the batches of a message, up to `limit` for the whole capture.
  void add(const Pdu& message, const Frame& frame, std::uint32_t server, std::span<const RecordsSeen> sets,
           RecordOptions options, std::size_t limit);
  /// Gives the batches of a Produce request their offsets.
  void assign(const Pdu& request, std::span<const ProduceAnswered> results);

  /// The packet in which the limit was reached, or 0.
  [[nodiscard]] std::uint32_t full_since() const noexcept { return full_since_; }
  /// Null if the batch was not kept.
  [[nodiscard]] const LinkedBatch* find(const Pdu& message, std::uint32_t position) const;
  /// The fetches of a produced record, or the Produce requests of a fetched one.
  [[nodiscard]] RecordLinks links_of(const LinkedBatch& batch, const Record& record);

 private:
  using Topic = LinkedBatch::Topic;
  /// A conversion between formats regroups records. Within one shape, ranges of offsets are equal or disjoint.
  enum class Shape : std::uint8_t { batch, message, wrapper };
  /// Whether it was produced, partition, CRC, last offset or -1, and the batch's index.
  using CrcKey = std::tuple<bool, std::int32_t, std::uint32_t, std::int64_t, std::uint32_t>;
  /// Whether it was produced, its shape, partition, topic, last offset, and the batch's index.
  using OffsetKey = std::tuple<bool, Shape, std::int32_t, const Topic*, std::int64_t, std::uint32_t>;
  struct Collector;

  const Topic* intern(const TopicRef& topic);
  const Topic* named(const Topic* topic);
  [[nodiscard]] CrcKey crc_key(std::uint32_t index) const;
  void add_to_indexes(std::uint32_t index);
  void index_by_new_names();
  [[nodiscard]] std::int64_t only_fetched_offset(const LinkedBatch& batch) const;
  [[nodiscard]] bool has_one_name_and_id(const LinkedBatch& batch, std::int64_t last);
  void link_by_crc(const LinkedBatch& batch, std::int64_t last, RecordLinks& links);
  void link_by_offset(const LinkedBatch& batch, std::int64_t offset, Shape shape, RecordLinks& links);

  const Cluster& cluster_;
  std::deque<LinkedBatch> batches_;
  std::unordered_map<const Pdu*, std::pair<std::uint32_t, std::uint32_t>> by_message_;  ///< Ranges of `batches_`.
  /// The sorted offsets that are left in fetched batches from which compaction removed records.
  std::unordered_map<const LinkedBatch*, std::vector<std::int64_t>> compacted_;
  std::size_t compacted_offsets_ = 0;
  std::set<Topic> topics_;
  std::set<CrcKey> by_crc_;
  std::set<OffsetKey> by_offset_;
  std::map<const Topic*, std::vector<std::uint32_t>> without_name_;  ///< The batches that are indexed by a topic id.
  const Pdu* last_message_ = nullptr;                                ///< That of the last call of links_of().
  std::uint32_t indexed_ = 0, full_since_ = 0;
  Scratch scratch_;
};

}  // namespace kparse::dissector
