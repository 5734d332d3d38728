// SPDX-License-Identifier: MIT
#include "protocol/encode/scalar.h"

#include <charconv>
#include <limits>

namespace kparse {
namespace {

template <class T>
constexpr IntegerRange whole_range{std::numeric_limits<T>::min(), std::numeric_limits<T>::max()};

std::optional<std::int64_t> decode_integer(std::string_view text) noexcept {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  int base = 10;
  if (text.starts_with("0x") || text.starts_with("0X")) {
    base = 16;
    text.remove_prefix(2);
  } else if (text.starts_with('#')) {
    base = 16;
    text.remove_prefix(1);
  } else if (text.starts_with('0') && text.size() > 1) {
    base = 8;
    text.remove_prefix(1);
  }
  std::uint64_t v = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), v, base);
  constexpr auto most = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  if (error != std::errc{} || end != text.data() + text.size() || v > most + (negative ? 1 : 0)) return std::nullopt;
  return static_cast<std::int64_t>(negative ? 0 - v : v);
}

}  // namespace

IntegerRange range_of(Type t) noexcept {
  switch (t) {
    case Type::int8:
      return whole_range<std::int8_t>;
    case Type::int16:
      return whole_range<std::int16_t>;
    case Type::uint16:
      return whole_range<std::uint16_t>;
    case Type::int32:
      return whole_range<std::int32_t>;
    case Type::uint32:
      return whole_range<std::uint32_t>;
    default:
      return whole_range<std::int64_t>;
  }
}

bool is_integer(Type t) noexcept {
  return t == Type::int8 || t == Type::int16 || t == Type::uint16 || t == Type::int32 || t == Type::uint32 ||
         t == Type::int64;
}

std::optional<std::int64_t> integer_of(const Value& v) noexcept {
  if (v.kind == Value::Kind::integer) return v.integer;
  if (v.kind == Value::Kind::string) return decode_integer(text(v.data));
  return std::nullopt;
}

std::optional<double> float_of(const Value& v) noexcept {
  if (v.kind == Value::Kind::real) return v.real;
  if (v.kind == Value::Kind::integer) return static_cast<double>(v.integer);
  if (v.kind != Value::Kind::string) return std::nullopt;
  const std::string_view t = text(v.data);
  if (t == "NaN") return std::numeric_limits<double>::quiet_NaN();
  if (t == "Infinity") return std::numeric_limits<double>::infinity();
  if (t == "-Infinity") return -std::numeric_limits<double>::infinity();
  return std::nullopt;
}

}  // namespace kparse
