// SPDX-License-Identifier: MIT
// The values of a Protobuf field that are not messages: as they are packed, and as ProtoJSON writes them.
#pragma once

#include <cstdint>
#include <string>

#include "base/wire/proto_wire.h"
#include "kparse/json.h"
#include "serde/protobuf/message_types.h"

namespace kparse::serde {

/// Calls `visit` with each number of a packed field. Returns false if the bytes do not end with a number.
template <class Visit>
bool each_packed(const MessageField& field, Bytes bytes, Visit visit) {
  const std::size_t width = field.wire_type == WireField::fixed64 ? 8 : 4;
  const std::uint8_t* const end = bytes.data() + bytes.size();
  for (const std::uint8_t* at = bytes.data(); at != end;) {
    std::uint64_t number = 0;
    if (field.wire_type == WireField::varint) {
      if ((at = read_uvarlong(at, end, number)) == nullptr) return false;
    } else {
      if (static_cast<std::size_t>(end - at) < width) return false;
      for (std::size_t i = 0; i < width; ++i) number |= std::uint64_t{*at++} << 8 * i;
    }
    visit(number);
  }
  return true;
}

/// The value that a field has for a number from the wire. A negative one has all 64 bits.
[[nodiscard]] std::uint64_t value_of(const MessageField& field, std::uint64_t number) noexcept;
[[nodiscard]] bool is_signed(const MessageField& field) noexcept;
/// Null if the field's enum lacks the value.
[[nodiscard]] const google::protobuf::EnumValueDescriptor* symbol_of(const MessageField& field, std::uint64_t value);

/// Writes a number, a bool or an enum.
void write_proto_number(JsonWriter& out, const MessageField& field, std::uint64_t value);

/// A Timestamp or a Duration.
struct ProtoTime {
  bool duration = false;
  std::int64_t seconds = 0, nanos = 0;

  /// "" unless it is outside its range.
  [[nodiscard]] std::string why_invalid() const;
  void write(JsonWriter& out) const;
};

}  // namespace kparse::serde
