// SPDX-License-Identifier: MIT
// The layout of Kafka's record batches, records and old messages, in wire order. It follows Kafka's documentation,
// "Message Format". Everything here is internal: it is installed only because record_walk.h is inline.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse::detail {

/// A field at a fixed position. `at` and `size` are in bytes, from the start of the batch or message.
struct FixedField {
  std::string_view name;
  std::size_t at, size;
};

/// A FixedField that holds a big-endian T.
template <class T, std::size_t At>
struct Fixed {
  using Type = T;
  static constexpr std::size_t at = At, size = sizeof(T), end = At + sizeof(T);
  std::string_view name;

  /// `entry` must have at least `end` bytes.
  [[nodiscard, gnu::always_inline]] static T read(Bytes entry) noexcept { return load_be<T>(entry.data() + At); }
  constexpr operator FixedField() const noexcept { return {name, at, size}; }
};

/// "Record Batch": magic 2.
namespace batch_format {

// clang-format off
inline constexpr Fixed<std::int64_t,   0> base_offset{"baseOffset"};
inline constexpr Fixed<std::int32_t,   8> batch_length{"batchLength"};  // of all that follows it
inline constexpr Fixed<std::int32_t,  12> partition_leader_epoch{"partitionLeaderEpoch"};
inline constexpr Fixed<std::uint8_t,  16> magic{"magic"};               // at this position in every format
inline constexpr Fixed<std::uint32_t, 17> crc{"crc"};                   // CRC-32C of all that follows it
inline constexpr Fixed<std::int16_t,  21> attributes{"attributes"};
inline constexpr int compression_bits = 0x07, timestamp_type_bit = 0x08, transactional_bit = 0x10, control_bit = 0x20,
                     delete_horizon_bit = 0x40, unused_bits = 0xff80;
inline constexpr Fixed<std::int32_t,  23> last_offset_delta{"lastOffsetDelta"};
inline constexpr Fixed<std::int64_t,  27> base_timestamp{"baseTimestamp"};
inline constexpr Fixed<std::int64_t,  35> max_timestamp{"maxTimestamp"};
inline constexpr Fixed<std::int64_t,  43> producer_id{"producerId"};
inline constexpr Fixed<std::int16_t,  51> producer_epoch{"producerEpoch"};
inline constexpr Fixed<std::int32_t,  53> base_sequence{"baseSequence"};
inline constexpr Fixed<std::int32_t,  57> records_count{"recordsCount"};
// clang-format on

inline constexpr std::size_t header_size = records_count.end;
inline constexpr FixedField fields[] = {base_offset,   batch_length, partition_leader_epoch, magic,
                                        crc,           attributes,   last_offset_delta,      base_timestamp,
                                        max_timestamp, producer_id,  producer_epoch,         base_sequence,
                                        records_count};

/// Whether the attributes name a codec that exists, and no unused bit is set.
[[nodiscard, gnu::always_inline]] inline bool has_known_attributes(Bytes batch) noexcept {
  constexpr int zstd = 4;
  return (attributes.read(batch) & (unused_bits | compression_bits)) <= zstd;
}

}  // namespace batch_format

/// "Record" and "Record Header". A record is its `length`, fields(), and `headers_count` times header().
/// `io` reads or writes each field by the function for its type, and returns false to stop.
namespace record_format {

// clang-format off
enum class Field : std::uint8_t {
  length, attributes, timestamp_delta, offset_delta, key_length, key, value_length, value, headers_count,
  header_key_length, header_key, header_value_length, header_value
};

template <class Io>
[[gnu::always_inline]] inline bool fields(Io& io, std::uint8_t& attributes, std::int64_t& timestamp_delta,
    std::int32_t& offset_delta, Bytes& key, Bytes& value, std::int32_t& headers_count) {
  return io.int8(Field::attributes, attributes) &&
         io.varlong(Field::timestamp_delta, timestamp_delta) &&
         io.varint(Field::offset_delta, offset_delta) &&
         io.bytes(Field::key_length, Field::key, key) &&  // a varint length, negative for null, then the bytes
         io.bytes(Field::value_length, Field::value, value) &&
         io.varint(Field::headers_count, headers_count);
}

template <class Io>
[[gnu::always_inline]] inline bool header(Io& io, Bytes& key, Bytes& value) {
  return io.string(Field::header_key_length, Field::header_key, key) &&  // like bytes, but never null
         io.bytes(Field::header_value_length, Field::header_value, value);
}
// clang-format on

}  // namespace record_format

/// "Old Message Format": magic 0 and 1. The key and the value follow, each after an int32 length.
namespace message_format {

// clang-format off
inline constexpr Fixed<std::int64_t,   0> offset{"offset"};
inline constexpr Fixed<std::int32_t,   8> message_size{"messageSize"};  // of all that follows it
inline constexpr Fixed<std::uint32_t, 12> crc{"crc"};                   // CRC-32 of all that follows it
inline constexpr Fixed<std::uint8_t,  16> magic{"magic"};
inline constexpr Fixed<std::uint8_t,  17> attributes{"attributes"};     // compression and timestamp type, as in a batch
inline constexpr Fixed<std::int64_t,  18> timestamp{"timestamp"};       // not in magic 0
// clang-format on

inline constexpr FixedField fields[] = {offset, message_size, crc, magic, attributes, timestamp};
[[nodiscard]] constexpr std::size_t header_size(int version) noexcept {
  return version == 0 ? attributes.end : timestamp.end;
}

}  // namespace message_format

/// The bytes that the length of a batch or message does not count.
inline constexpr std::size_t log_overhead = batch_format::batch_length.end;

/// The smallest valid value of that length.
[[nodiscard]] constexpr std::int32_t smallest_length(int magic) noexcept {
  const std::size_t size = magic == 2 ? batch_format::header_size
                                      : message_format::header_size(magic == 1 ? 1 : 0) + 2 * sizeof(std::int32_t);
  return static_cast<std::int32_t>(size - log_overhead);
}

}  // namespace kparse::detail
