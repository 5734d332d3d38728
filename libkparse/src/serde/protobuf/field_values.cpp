// SPDX-License-Identifier: MIT
#include "serde/protobuf/field_values.h"

#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <concepts>
#include <limits>

#include "serde/avro_logical.h"

namespace kparse::serde {
namespace {

using FieldKind = MessageField::Descriptor::Type;

/// As libprotobuf prints it: with the digits that the type always keeps, or else with those that any value needs.
template <class Float>
void write_proto_float(JsonWriter& out, Float value) noexcept {
  if (!std::isfinite(value)) return out.float64(value);
  using Limits = std::numeric_limits<Float>;
  std::array<char, 40> text{};
  char *const begin = text.data(), *const end = begin + text.size();
  char* const exponent =
      std::find(begin, std::to_chars(begin, end, std::abs(value), std::chars_format::scientific).ptr, 'e');
  const bool underflows = std::same_as<Float, float> && std::fpclassify(value) == FP_SUBNORMAL;
  const bool is_short = exponent - begin - 1 <= Limits::digits10 && !underflows;
  const int digits = is_short ? Limits::digits10 : Limits::max_digits10;
  out.raw({begin, std::to_chars(begin, end, value, std::chars_format::general, digits).ptr});
}

template <class Integer>
void write_quoted_integer(JsonWriter& out, Integer value) noexcept {
  std::array<char, 24> text{'"'};
  char* const end = std::to_chars(text.data() + 1, text.data() + text.size() - 1, value).ptr;
  *end = '"';
  out.raw({text.data(), end + 1});
}

}  // namespace

std::uint64_t value_of(const MessageField& field, std::uint64_t number) noexcept {
  const auto low = static_cast<std::uint32_t>(number);
  switch (field.type) {
    case FieldKind::TYPE_BOOL:
      return number != 0 ? 1 : 0;
    case FieldKind::TYPE_UINT32:
      return low;
    case FieldKind::TYPE_INT32:
    case FieldKind::TYPE_SFIXED32:
    case FieldKind::TYPE_ENUM:
      return static_cast<std::uint64_t>(static_cast<std::int32_t>(low));
    case FieldKind::TYPE_SINT32:
      return static_cast<std::uint64_t>(zigzag(std::uint64_t{low}));
    case FieldKind::TYPE_SINT64:
      return static_cast<std::uint64_t>(zigzag(number));
    default:
      return number;
  }
}

bool is_signed(const MessageField& field) noexcept {
  return field.type != FieldKind::TYPE_UINT64 && field.type != FieldKind::TYPE_FIXED64;
}

const google::protobuf::EnumValueDescriptor* symbol_of(const MessageField& field, std::uint64_t value) {
  return field.descriptor->enum_type()->FindValueByNumber(static_cast<int>(value));
}

void write_proto_number(JsonWriter& out, const MessageField& field, std::uint64_t value) {
  switch (field.type) {
    case FieldKind::TYPE_BOOL:
      return out.boolean(value != 0);
    case FieldKind::TYPE_FLOAT:
      return write_proto_float(out, std::bit_cast<float>(static_cast<std::uint32_t>(value)));
    case FieldKind::TYPE_DOUBLE:
      return write_proto_float(out, std::bit_cast<double>(value));
    case FieldKind::TYPE_INT64:
    case FieldKind::TYPE_SINT64:
    case FieldKind::TYPE_SFIXED64:
      return write_quoted_integer(out, static_cast<std::int64_t>(value));
    case FieldKind::TYPE_UINT64:
    case FieldKind::TYPE_FIXED64:
      return write_quoted_integer(out, value);
    case FieldKind::TYPE_ENUM:
      if (field.null_enum) return out.null();
      if (const auto* const symbol = symbol_of(field, value))
        return (void)out.string({symbol->name().data(), symbol->name().size()});
      [[fallthrough]];
    default:
      return out.integer(static_cast<std::int64_t>(value));
  }
}

std::string ProtoTime::why_invalid() const {
  constexpr std::int64_t year_1 = -62'135'596'800, year_10000 = 253'402'300'800, longest = 315'576'000'000;
  constexpr std::int64_t second = 1'000'000'000;
  const bool in_range =
      duration ? seconds >= -longest && seconds <= longest : seconds >= year_1 && seconds < year_10000;
  const bool right_sign = duration ? (seconds <= 0 || nanos >= 0) && (seconds >= 0 || nanos <= 0) : nanos >= 0;
  if (in_range && right_sign && nanos > -second && nanos < second) return "";
  return std::to_string(seconds) + " seconds and " + std::to_string(nanos) + " nanos are no " +
         (duration ? "Duration" : "Timestamp");
}

void ProtoTime::write(JsonWriter& out) const {
  if (duration) {
    out.raw((seconds < 0 || nanos < 0 ? "\"-" : "\"") + std::to_string(std::abs(seconds)));
  } else {
    write_avro_time(out, AvroType::Logical::timestamp_millis, seconds * 1000);
    out.truncate(out.size() - std::string_view(".000000Z\"").size());
  }
  // The fraction has 0, 3, 6 or 9 digits. The point replaces the 1 that keeps its leading zeros.
  std::string fraction = std::to_string(1'000'000'000 + std::abs(nanos));
  fraction[0] = '.';
  while (fraction.ends_with("000")) fraction.resize(fraction.size() - 3);
  if (nanos != 0) out.append(fraction);
  out.append(duration ? "s\"" : "Z\"");
}

}  // namespace kparse::serde
