// SPDX-License-Identifier: MIT
// Nearly all fields on a busy cluster's wire are those of Produce, Fetch and answers to Metadata, with nothing to them
// but partitions and records. For these the compiler unrolls the walk over the schema's rows, version by version. All
// others are walk()'s.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/events.h"
#include "kparse/schema.h"

namespace kparse {

/// Routine is a body that fits its version to the last byte and has no error code, throttle time, forgotten topic, topic
/// without a name or without partitions, forbidden null, padded varint, or text beyond max_name; its texts other than
/// names of topics are ASCII. Only a Fetch request may have tagged fields: known ones, in order. Views point into the
/// body. Large: keep one.
struct RoutineBody {
  /// The rest of a partition in a Fetch request. -1: the version has no such field.
  struct Asked {
    std::int64_t offset = -1;
    std::int32_t leader_epoch = -1, max_bytes = -1;
  };
  /// The same in a Fetch response.
  struct Fetched {
    std::int64_t high_watermark = -1, last_stable_offset = -1, log_start_offset = -1;
    std::int32_t preferred_read_replica = -1;
  };

  static constexpr std::size_t max_parts = 1024, max_brokers = 64;

  /// False: it isn't routine, and the members say nothing.
  [[nodiscard]] bool read(const Message& m, int version, Bytes body) noexcept;
  /// read() of a message that is known beforehand.
  template <bool response>
  [[nodiscard]] bool read_produce(int version, Bytes body) noexcept;
  [[nodiscard]] std::span<const PartitionData> parts() const noexcept { return {room.data(), count}; }
  [[nodiscard]] std::span<const BrokerSeen> brokers() const noexcept { return {broker_room.data(), broker_count}; }

  std::string_view transactional_id;
  std::int16_t acks = 0;
  FetchAsked fetch;             ///< of a Fetch request: the fields that are not lists
  std::int32_t session_id = 0;  ///< of a Fetch response
  bool has_aborted = false;     ///< a Fetch response lists aborted transactions, which are not kept here
  std::size_t count = 0, broker_count = 0;
  std::array<PartitionData, max_parts> room;
  std::array<Asked, max_parts> asked;      ///< same index as parts()
  std::array<Fetched, max_parts> fetched;  ///< same index as parts()
  std::array<BrokerSeen, max_brokers> broker_room{};
};

}  // namespace kparse
