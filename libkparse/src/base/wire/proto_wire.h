// SPDX-License-Identifier: MIT
// Protobuf's wire format, one field at a time.
#pragma once

#include <cstdint>

#include "kparse/bytes.h"
#include "kparse/varint.h"

namespace kparse {

struct WireField {
  enum Type : std::uint8_t { varint, fixed64, sized, group_start, group_end, fixed32 };
  static constexpr std::uint64_t max_number = (1U << 29) - 1;
  std::uint64_t number = 0;
  unsigned type = 0;
  Bytes content;
  std::uint64_t value = 0;  ///< Of a varint or a fixed-size field.
};

/// Removes one field from `bytes`. Returns what is wrong with it, or null.
inline const char* take_wire_field(Bytes& bytes, WireField& field) noexcept {
  const std::uint8_t* const end = bytes.data() + bytes.size();
  std::uint64_t tag = 0, size = 0;
  const std::uint8_t* at = read_uvarlong(bytes.data(), end, tag);
  if (at == nullptr) return "the data ends";
  field = {tag >> 3, static_cast<unsigned>(tag & 7), {}};
  if (field.number == 0 || field.number > WireField::max_number || field.type > WireField::fixed32)
    return "a tag is invalid";
  if (field.type == WireField::varint || field.type == WireField::sized) at = read_uvarlong(at, end, size);
  if (field.type == WireField::varint) field.value = size;
  if (field.type != WireField::sized)
    size = field.type == WireField::fixed64 ? 8 : field.type == WireField::fixed32 ? 4 : 0;
  if (at == nullptr || size > static_cast<std::uint64_t>(end - at)) return "the data ends";
  field.content = {at, size};
  if (field.type != WireField::sized)
    for (std::size_t i = 0; i < size; ++i) field.value |= std::uint64_t{at[i]} << 8 * i;
  bytes = {at + size, end};
  return nullptr;
}

}  // namespace kparse
