// SPDX-License-Identifier: MIT
// Nearly all fields on a busy cluster's wire are those of Produce, Fetch and answers to Metadata, with nothing to them
// but partitions and records. For these the compiler unrolls the walk over the schema's rows, version by version. All
// others are walk()'s.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/events.h"
#include "kparse/schema.h"

namespace kparse {

/// Routine is a body that fits its version to the last byte and has no error code, throttle time, tagged field,
/// forgotten topic, topic without a name or without partitions, forbidden null, padded varint, or text beyond max_name;
/// its texts other than names of topics are ASCII. Views point into the body. Large: keep one.
struct RoutineBody {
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
  std::int32_t max_wait_ms = 0;
  std::size_t count = 0, broker_count = 0;
  std::array<PartitionData, max_parts> room;
  std::array<BrokerSeen, max_brokers> broker_room{};
};

/// The newest answer to Metadata, with a copy of its bytes: a cluster tells all its clients the same, again and again.
class RoutineMetadata {
 public:
  /// As RoutineBody::read(), of a MetadataResponse.
  [[nodiscard]] bool read(const Message& m, int version, Bytes body);
  [[nodiscard]] const RoutineBody& body() const noexcept { return body_; }

 private:
  static constexpr std::size_t most_kept = 64u << 10;

  std::vector<std::uint8_t> kept_;
  int version_ = -1;  ///< -1: body_ isn't of kept_
  RoutineBody body_;
};

}  // namespace kparse
