// SPDX-License-Identifier: MIT
// A key, a value or a header's value. Kafka distinguishes null from empty, and a record with a null value is a
// tombstone, which deletes its key from a compacted topic.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "kparse/bytes.h"

namespace kparse {

/// The type of null_bytes.
struct NullBytes {
  constexpr operator Bytes() const noexcept { return {}; }  // NOLINT(*-explicit-*)
};
/// Kafka's null.
inline constexpr NullBytes null_bytes{};

/// The same bytes, but empty instead of null if there are none. The result is a view, valid as long as the argument's
/// bytes.
[[nodiscard]] inline Bytes non_null_bytes(Bytes bytes) noexcept {
  static constexpr std::uint8_t anchor = 0;
  return bytes.empty() ? Bytes(&anchor, std::size_t{0}) : bytes;
}
[[nodiscard]] inline Bytes non_null_bytes(std::string_view text) noexcept {
  return non_null_bytes(Bytes(reinterpret_cast<const std::uint8_t*>(text.data()), text.size()));
}

/// A view of bytes, or null, in which case data() is nullptr. The bytes must outlive it.
///
/// It is null by default and from null_bytes. From a container or a string it is never null, even if that is empty.
/// A `Bytes` or a pointer is null if its address is, so that a copy of a tombstone that was read is a tombstone.
struct NullableBytes : Bytes {
  // NOLINTBEGIN(*-explicit-*)
  constexpr NullableBytes() noexcept = default;
  constexpr NullableBytes(NullBytes /*null*/) noexcept {}
  constexpr NullableBytes(Bytes view) noexcept : Bytes(view) {}
  template <class First, class SizeOrEnd>
    requires std::constructible_from<Bytes, First, SizeOrEnd>
  constexpr NullableBytes(First first, SizeOrEnd size_or_end) noexcept : Bytes(first, size_or_end) {}
  NullableBytes(const char* chars) noexcept : Bytes(chars != nullptr ? non_null_bytes(chars) : Bytes()) {}

  template <class Range>
    requires(!std::derived_from<Range, Bytes> && requires(const Range& range) { non_null_bytes(range), range.size(); })
  NullableBytes(const Range& range) noexcept : Bytes(non_null_bytes(range)) {}
  template <std::size_t length>
  constexpr NullableBytes(const std::uint8_t (&array)[length]) noexcept : Bytes(array) {}
  // NOLINTEND(*-explicit-*)
};

}  // namespace kparse
