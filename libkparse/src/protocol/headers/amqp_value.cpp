// SPDX-License-Identifier: MIT
// Sources: OASIS AMQP 1.0, part 1 (Types); IEEE 754-2008 for decimals; Azure's documentation of its described types.
#include "protocol/headers/amqp_value.h"

#include <algorithm>
#include <charconv>

#include <utf8/unchecked.h>

#include "base/wire/text.h"

namespace kparse {
namespace {

enum class AmqpCode : std::uint8_t {
  described = 0x00,
  null = 0x40,
  true0 = 0x41,
  false0 = 0x42,
  uint0 = 0x43,
  ulong0 = 0x44,
  ubyte = 0x50,
  byte = 0x51,
  small_uint = 0x52,
  small_ulong = 0x53,
  small_int = 0x54,
  small_long = 0x55,
  boolean = 0x56,
  ushort16 = 0x60,
  short16 = 0x61,
  uint32 = 0x70,
  int32 = 0x71,
  float32 = 0x72,
  utf32 = 0x73,
  ulong64 = 0x80,
  long64 = 0x81,
  float64 = 0x82,
  timestamp = 0x83,
  decimal128 = 0x94,
  uuid = 0x98,
  binary8 = 0xa0,
  string8 = 0xa1,
  symbol8 = 0xa3,
  binary32 = 0xb0,
  string32 = 0xb1,
  symbol32 = 0xb3,
};

struct AmqpItem {
  AmqpCode code;
  Bytes content;

  [[nodiscard]] bool is_symbol() const noexcept { return code == AmqpCode::symbol8 || code == AmqpCode::symbol32; }
  [[nodiscard]] bool is_text() const noexcept {
    return is_symbol() || code == AmqpCode::string8 || code == AmqpCode::string32;
  }
};

/// The upper half of a format code gives the width of the value, or of its length.
std::optional<AmqpItem> take_amqp_item(Bytes& rest) noexcept {
  constexpr std::array<std::size_t, 8> widths{0, 1, 2, 4, 8, 16, 1, 4};
  if (rest.empty() || rest[0] < 0x40 || rest[0] >= 0xc0) return std::nullopt;
  const std::uint8_t code = rest[0];
  std::size_t size = widths[code / 16U - 4];
  rest = rest.subspan(1);
  if (code >= 0xa0 && size <= rest.size()) {
    const std::size_t length = size == 1 ? rest[0] : load_be<std::uint32_t>(rest.data());
    rest = rest.subspan(size);
    size = length;
  }
  if (size > rest.size()) return std::nullopt;
  const AmqpItem item{static_cast<AmqpCode>(code), rest.first(size)};
  rest = rest.subspan(size);
  return item;
}

std::optional<HeaderValue> amqp_character(std::uint32_t point) noexcept {
  if (point > 0x10ffff || (point >= 0xd800 && point <= 0xdfff)) return std::nullopt;
  std::array<char, 4> bytes{};
  return HeaderValue::of_own_text({bytes.data(), utf8::unchecked::append(point, bytes.data())});
}

/// A sign, 14 bits of exponent and a binary coefficient of 113 bits. It becomes text, which keeps every digit.
std::optional<HeaderValue> amqp_decimal(Bytes bytes) noexcept {
  constexpr int bias = 6176, max_digits = 34;
  if ((bytes[0] & 0x60) == 0x60) return std::nullopt;  // Infinity, NaN, or a coefficient that is out of range.
  const int exponent = ((load_be<std::uint16_t>(bytes.data()) & 0x7fff) >> 1) - bias;
  const int decimals = exponent < 0 && exponent >= -max_digits ? -exponent : 0;
  std::array<std::uint8_t, 15> coefficient{};
  std::ranges::copy(bytes.subspan(1), coefficient.begin());
  coefficient[0] &= 1;

  std::array<char, HeaderValue::max_own_text> out{};
  char* end = out.data();
  for (int digits = 0; digits <= decimals || coefficient != decltype(coefficient){}; ++digits) {
    unsigned remainder = 0;
    for (std::uint8_t& byte : coefficient) {
      remainder = remainder << 8 | byte;
      byte = static_cast<std::uint8_t>(remainder / 10);
      remainder %= 10;
    }
    if (digits == decimals && decimals > 0) *end++ = '.';
    *end++ = static_cast<char>('0' + remainder);
  }
  if (bytes[0] >= 0x80) *end++ = '-';
  std::reverse(out.data(), end);
  if (exponent != -decimals) {
    *end++ = 'e';
    end = std::to_chars(end, out.data() + out.size(), exponent).ptr;
  }
  return HeaderValue::of_own_text({out.data(), end});
}

std::optional<HeaderValue> amqp_primitive(const AmqpItem& item) noexcept {
  const Bytes content = item.content;
  switch (item.code) {
    case AmqpCode::null:
      return HeaderValue::null();
    case AmqpCode::true0:
    case AmqpCode::false0:
      return HeaderValue::of_boolean(item.code == AmqpCode::true0);
    case AmqpCode::boolean:
      return content[0] <= 1 ? std::optional(HeaderValue::of_boolean(content[0] == 1)) : std::nullopt;
    case AmqpCode::uint0:
    case AmqpCode::ulong0:
      return HeaderValue::of_integer(0);
    case AmqpCode::ubyte:
    case AmqpCode::small_uint:
    case AmqpCode::small_ulong:
    case AmqpCode::ushort16:
    case AmqpCode::uint32:
    case AmqpCode::ulong64:
      return HeaderValue::of_unsigned(content);
    case AmqpCode::byte:
    case AmqpCode::small_int:
    case AmqpCode::small_long:
    case AmqpCode::short16:
    case AmqpCode::int32:
    case AmqpCode::long64:
      return HeaderValue::of_signed(content);
    case AmqpCode::float32:
    case AmqpCode::float64:
      return HeaderValue::of_float(content);
    case AmqpCode::utf32:
      return amqp_character(load_be<std::uint32_t>(content.data()));
    case AmqpCode::timestamp:
      return HeaderValue::of_time(load_be<std::int64_t>(content.data()));
    case AmqpCode::decimal128:
      return amqp_decimal(content);
    case AmqpCode::uuid:
      return HeaderValue::of_uuid(content);
    case AmqpCode::binary8:
    case AmqpCode::binary32:
      return HeaderValue::of_bytes(content);
    default:
      return item.is_text() ? std::optional(HeaderValue::of_text(content)) : std::nullopt;
  }
}

}  // namespace

std::optional<HeaderValue> read_amqp_value(Bytes bytes) noexcept {
  std::string_view descriptor;
  if (!bytes.empty() && static_cast<AmqpCode>(bytes[0]) == AmqpCode::described) {
    bytes = bytes.subspan(1);
    const std::optional<AmqpItem> symbol = take_amqp_item(bytes);
    if (!symbol || !symbol->is_symbol()) return std::nullopt;
    descriptor = text(symbol->content);
  }
  const std::optional<AmqpItem> item = take_amqp_item(bytes);
  if (!item || !bytes.empty()) return std::nullopt;
  std::optional<HeaderValue> value = amqp_primitive(*item);
  if (value && value->kind() == HeaderValue::Kind::integer && descriptor == "com.microsoft:datetime-offset") {
    // .NET counts ticks of 100 ns from the year 1.
    constexpr std::int64_t ticks_per_ms = 10'000, ms_before_1970 = 62'135'596'800'000;
    return HeaderValue::of_time(value->integer() / ticks_per_ms - ms_before_1970);
  }
  return value;
}

Bytes without_amqp_prefix(Bytes bytes) noexcept {
  if (bytes.empty() || bytes[0] < static_cast<std::uint8_t>(AmqpCode::string8)) return bytes;
  Bytes rest = bytes;
  const std::optional<AmqpItem> item = take_amqp_item(rest);
  const bool is_text =
      item && rest.empty() && item->is_text() && !item->content.empty() && printable_utf8(text(item->content));
  return is_text ? item->content : bytes;
}

}  // namespace kparse
