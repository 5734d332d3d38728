// SPDX-License-Identifier: MIT
// The ways in which encoders write the integers of a record, which should all be zigzag varints.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse::diagnose {

/// In the order in which a record has them.
enum class RecordInteger : std::uint8_t {
  length,
  timestamp_delta,
  offset_delta,
  key_length,
  value_length,
  header_count,
  header_key_length,
  header_value_length,
  none,
};
inline constexpr auto record_integer_count = static_cast<std::size_t>(RecordInteger::none);

struct IntegerEncoding {
  enum class Layout : std::uint8_t {
    varint,           ///< Seven bits in each byte, the lowest first. The high bit says that more bytes follow.
    signed_varint,    ///< The same, with the sign in the last of those bits (signed LEB128).
    reversed_varint,  ///< The highest bits come first.
    inverted_varint,  ///< The high bit marks the last byte.
    big_endian,
    little_endian,
    absent,
  };

  Layout layout = Layout::varint;
  std::uint8_t width = 0;    ///< In bytes, if it is fixed.
  std::uint8_t zigzags = 0;  ///< How often the value is zigzag-encoded before it is written.
  std::uint8_t bias = 0;     ///< It is added before that.
  std::string_view kind;     ///< Mistake::kind.
  std::string_view name;     ///< As in "the count is an int32".
};

/// The likeliest comes first. The right encoding is not among them.
[[nodiscard]] std::span<const IntegerEncoding> wrong_integer_encodings() noexcept;

/// For each RecordInteger, its encoding in all records of a batch, or null if that is right.
using IntegerEncodings = std::array<const IntegerEncoding*, record_integer_count>;

[[nodiscard]] bool can_encode(const IntegerEncoding& encoding, RecordInteger integer) noexcept;

struct ReadInteger {
  std::int64_t value = 0;
  std::size_t size = 0;    ///< In bytes.
  bool is_padded = false;  ///< It is a varint with more bytes than its value needs.
};
/// Reads the start of `bytes`. Nothing if they end early, or if no encoder would write them. Not for Layout::absent.
[[nodiscard]] std::optional<ReadInteger> read_integer(const IntegerEncoding& encoding, Bytes bytes) noexcept;

/// A clause that names each wrong encoding with its integers.
[[nodiscard]] std::string describe(const IntegerEncodings& encodings);

}  // namespace kparse::diagnose
