// SPDX-License-Identifier: MIT
#include "checks/diagnose/record_integers.h"

#include <algorithm>
#include <vector>

#include "kparse/varint.h"

namespace kparse::diagnose {
namespace {

using IntegerLayout = IntegerEncoding::Layout;

constexpr IntegerEncoding integer_encodings[] = {
    {IntegerLayout::varint, 0, 0, 0, "not-zigzag", "an unsigned varint"},
    {IntegerLayout::big_endian, 4, 0, 0, "width", "an int32"},
    {IntegerLayout::varint, 0, 0, 1, "not-zigzag", "a compact length (an unsigned varint, plus 1)"},
    {IntegerLayout::big_endian, 8, 0, 0, "width", "an int64"},
    {IntegerLayout::big_endian, 2, 0, 0, "width", "an int16"},
    {IntegerLayout::big_endian, 1, 0, 0, "width", "a single byte"},
    {IntegerLayout::big_endian, 1, 1, 0, "width", "a zigzag number in a single byte"},
    {IntegerLayout::varint, 0, 1, 1, "off-by-one", "a zigzag varint of its value plus 1"},
    {IntegerLayout::absent, 0, 0, 0, "missing-field", "missing"},
    {IntegerLayout::little_endian, 4, 0, 0, "width", "a little-endian int32"},
    {IntegerLayout::little_endian, 8, 0, 0, "width", "a little-endian int64"},
    {IntegerLayout::little_endian, 2, 0, 0, "width", "a little-endian int16"},
    {IntegerLayout::reversed_varint, 0, 1, 0, "byte-order", "a zigzag varint with its highest bits first"},
    {IntegerLayout::signed_varint, 0, 0, 0, "not-zigzag", "a signed LEB128 varint"},
    {IntegerLayout::varint, 0, 2, 0, "zigzag", "a varint that is zigzag-encoded twice"},
    {IntegerLayout::big_endian, 4, 1, 0, "width", "a zigzag number in four bytes"},
    {IntegerLayout::inverted_varint, 0, 1, 0, "continuation-bit", "a zigzag varint with inverted continuation bits"},
    {IntegerLayout::reversed_varint, 0, 0, 0, "not-zigzag", "an unsigned varint with its highest bits first"},
};

struct Bits {
  std::uint64_t bits = 0;
  std::size_t size = 0;
  bool is_padded = false;
};

std::optional<Bits> read_fixed_bits(const IntegerEncoding& encoding, Bytes bytes) noexcept {
  const std::size_t size = encoding.width;
  if (bytes.size() < size) return std::nullopt;
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < size; ++i)
    bits = bits << 8 | bytes[encoding.layout == IntegerLayout::little_endian ? size - 1 - i : i];
  // A length of 200 fits in a byte, which is negative only as null.
  const bool is_negative = encoding.zigzags == 0 && (size == 1 ? bits == 0xff : bits >> (8 * size - 1) != 0);
  return Bits{is_negative && size < 8 ? bits | ~std::uint64_t{0} << (8 * size) : bits, size};
}

std::optional<Bits> read_varint_bits(const IntegerEncoding& encoding, Bytes bytes) noexcept {
  const IntegerLayout layout = encoding.layout;
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < std::min<std::size_t>(bytes.size(), max_varlong_bytes); ++i) {
    const std::uint64_t group = bytes[i] & 0x7fU;
    bits = layout == IntegerLayout::reversed_varint ? bits << 7 | group : bits | group << (7 * i);
    if ((bytes[i] >= 0x80) != (layout == IntegerLayout::inverted_varint)) continue;
    const std::size_t size = i + 1;
    if (layout == IntegerLayout::signed_varint) {
      const bool is_padded = i > 0 && group == ((bytes[i - 1] & 0x40) != 0 ? 0x7fU : 0U);
      if (is_padded) return std::nullopt;
      return Bits{group >= 0x40 && size < max_varlong_bytes ? bits | ~std::uint64_t{0} << (7 * size) : bits, size};
    }
    const std::uint64_t highest = layout == IntegerLayout::reversed_varint ? bytes[0] & 0x7fU : group;
    const bool is_padded = i > 0 && highest == 0;
    if (is_padded && layout != IntegerLayout::varint) return std::nullopt;
    // A negative int32 that is written as if it were unsigned.
    if (encoding.zigzags == 0 && bits > INT32_MAX && bits <= UINT32_MAX) bits |= ~std::uint64_t{UINT32_MAX};
    return Bits{bits, size, is_padded};
  }
  return std::nullopt;
}

std::string listed(const std::vector<std::string>& items) {
  std::string text;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i > 0) text += i + 1 == items.size() ? " and " : ", ";
    text += items[i];
  }
  return text;
}

}  // namespace

std::span<const IntegerEncoding> wrong_integer_encodings() noexcept { return integer_encodings; }

bool can_encode(const IntegerEncoding& encoding, RecordInteger integer) noexcept {
  const bool is_delta = integer == RecordInteger::timestamp_delta || integer == RecordInteger::offset_delta;
  if (encoding.layout == IntegerLayout::absent) return is_delta;
  return encoding.bias == 0 || integer >= RecordInteger::key_length;
}

std::optional<ReadInteger> read_integer(const IntegerEncoding& encoding, Bytes bytes) noexcept {
  const std::optional<Bits> read =
      encoding.width > 0 ? read_fixed_bits(encoding, bytes) : read_varint_bits(encoding, bytes);
  if (!read) return std::nullopt;
  std::uint64_t bits = read->bits;
  for (int round = 0; round < encoding.zigzags; ++round) {
    if (round > 0 && static_cast<std::int64_t>(bits) < 0) return std::nullopt;
    bits = static_cast<std::uint64_t>(zigzag(bits));
  }
  return ReadInteger{static_cast<std::int64_t>(bits - encoding.bias), read->size, read->is_padded};
}

std::string describe(const IntegerEncodings& encodings) {
  constexpr std::array<std::string_view, record_integer_count> names = {
      "the record's length", "the timestamp delta", "the offset delta",      "the key's length",
      "the value's length",  "the header count",    "a header's key length", "a header's value length"};
  std::string text;
  bool only_missing = true;
  for (std::size_t first = 0; first < encodings.size(); ++first) {
    const IntegerEncoding* const encoding = encodings[first];
    if (encoding == nullptr || std::ranges::find(encodings, encoding) != &encodings[first]) continue;
    std::vector<std::string> integers;
    for (std::size_t i = first; i < encodings.size(); ++i)
      if (encodings[i] == encoding) integers.emplace_back(names[i]);
    const bool is_missing = encoding->layout == IntegerLayout::absent;
    only_missing = only_missing && is_missing;
    const std::string_view plural = is_missing ? " are " : " are each ";
    text.append(text.empty() ? "" : ", and ").append(listed(integers)).append(integers.size() == 1 ? " is " : plural);
    text += encoding->name;
  }
  return only_missing ? text : text + ", but a record's integers must be zigzag varints";
}

}  // namespace kparse::diagnose
