// SPDX-License-Identifier: MIT
// Sources: Spring for Apache Kafka (DeadLetterPublishingRecoverer, RetryTopicHeaders, ReplyingKafkaTemplate), Spring
// Cloud Stream's Kafka binder, Apicurio's DefaultHeadersHandler, and KIP-1191.
#include "protocol/headers/header_value.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <chrono>
#include <cmath>

#include "base/support/ascii.h"
#include "base/wire/text.h"
#include "kparse/convert.h"
#include "protocol/headers/amqp_value.h"
#include "protocol/headers/marks.h"

namespace kparse {
namespace {

using MaybeValue = std::optional<HeaderValue>;

std::uint64_t big_endian_number(Bytes bytes, std::uint64_t fill) noexcept {
  for (const std::uint8_t byte : bytes) fill = fill << 8 | byte;
  return fill;
}

template <HeaderValue (*make)(Bytes) noexcept>
MaybeValue as_sent(Bytes value) noexcept {
  return make(value);
}

template <HeaderValue (*make)(Bytes) noexcept>
MaybeValue little_endian(Bytes value) noexcept {
  std::array<std::uint8_t, 8> reversed{};
  std::reverse_copy(value.begin(), value.end(), reversed.begin());
  return make({reversed.data(), value.size()});
}

MaybeValue decimal_digits(Bytes value) noexcept {
  const std::string_view digits = text(value);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc{} || end != digits.data() + digits.size()) return std::nullopt;
  return HeaderValue::of_integer(number);
}

MaybeValue boolean_byte(Bytes value) noexcept {
  return value[0] <= 1 ? MaybeValue(HeaderValue::of_boolean(value[0] == 1)) : std::nullopt;
}

MaybeValue epoch_ms(Bytes value) noexcept { return HeaderValue::of_time(HeaderValue::of_signed(value).integer()); }

constexpr HeaderType header_types[] = {
    {"string", 0, SIZE_MAX, as_sent<HeaderValue::of_text>},
    {"bytes", 0, SIZE_MAX, as_sent<HeaderValue::of_bytes>},
    {"int", 1, 8, as_sent<HeaderValue::of_signed>},
    {"int8", 1, 1, as_sent<HeaderValue::of_signed>},
    {"int16", 2, 2, as_sent<HeaderValue::of_signed>},
    {"int32", 4, 4, as_sent<HeaderValue::of_signed>},
    {"int64", 8, 8, as_sent<HeaderValue::of_signed>},
    {"uint", 1, 8, as_sent<HeaderValue::of_unsigned>},
    {"float", 4, 4, as_sent<HeaderValue::of_float>},
    {"double", 8, 8, as_sent<HeaderValue::of_float>},
    {"int-le", 1, 8, little_endian<HeaderValue::of_signed>},
    {"uint-le", 1, 8, little_endian<HeaderValue::of_unsigned>},
    {"float-le", 4, 4, little_endian<HeaderValue::of_float>},
    {"double-le", 8, 8, little_endian<HeaderValue::of_float>},
    {"digits", 1, 20, decimal_digits},
    {"bool", 1, 1, boolean_byte},
    {"timestamp", 1, 8, epoch_ms},
    {"uuid", 16, 16, as_sent<HeaderValue::of_uuid>},
    {"amqp", 1, SIZE_MAX, read_amqp_value},
};

consteval const HeaderType* type_named(std::string_view name) {
  return std::ranges::find(header_types, name, &HeaderType::name);
}

struct JavaType {
  std::string_view name;
  const HeaderType* type;
};

/// Java's types and Kafka's serializers, where their names differ from ours.
constexpr JavaType java_types[] = {
    {"byte", type_named("int8")},       {"short", type_named("int16")},      {"integer", type_named("int32")},
    {"long", type_named("int64")},      {"boolean", type_named("bool")},     {"byte[]", type_named("bytes")},
    {"bytearray", type_named("bytes")}, {"bytebuffer", type_named("bytes")},
};

bool take_suffix(std::string_view& text, std::string_view suffix) noexcept {
  if (text.size() < suffix.size() || !equal_ignoring_case(text.substr(text.size() - suffix.size()), suffix))
    return false;
  text.remove_suffix(suffix.size());
  return true;
}

struct FrameworkHeader {
  std::string_view name;
  const HeaderType* type;
  bool may_be_printable = false;  ///< Otherwise text shows that another producer uses the name.
};

constexpr FrameworkHeader framework_headers[] = {
    {"kafka_dlt-original-partition", type_named("int32")},
    {"kafka_dlt-original-offset", type_named("int64")},
    {"kafka_dlt-original-timestamp", type_named("int64")},
    {"kafka_original-partition", type_named("int32")},
    {"kafka_original-offset", type_named("int64")},
    {"kafka_original-timestamp", type_named("int64")},
    {"x-original-partition", type_named("int32")},
    {"x-original-offset", type_named("int64")},
    {"x-original-timestamp", type_named("int64")},
    {"kafka_deliveryAttempt", type_named("int32")},
    {"kafka_replyPartition", type_named("int32")},
    {"kafka_correlationId", type_named("uuid")},
    // Older versions of Spring write the attempts in one byte.
    {"retry_topic-attempts", type_named("int8"), true},
    {"retry_topic-attempts", type_named("int")},
    {"retry_topic-backoff-timestamp", type_named("int")},
    {"retry_topic-original-timestamp", type_named("int")},
    {"apicurio.key.globalId", type_named("int64")},
    {"apicurio.key.contentId", type_named("int64")},
    {"apicurio.value.globalId", type_named("int64")},
    {"apicurio.value.contentId", type_named("int64")},
    {"__dlq.errors.partition", type_named("digits"), true},
    {"__dlq.errors.offset", type_named("digits"), true},
    {"__dlq.errors.delivery.count", type_named("digits"), true},
};

}  // namespace

template <class Number>
HeaderValue HeaderValue::written(Kind kind, Number value) noexcept {
  HeaderValue out(kind, {});
  char* const begin = out.own_.data();
  out.own_size_ = static_cast<std::size_t>(std::to_chars(begin, begin + max_own_text, value).ptr - begin);
  return out;
}

HeaderValue HeaderValue::of_own_text(std::string_view value) noexcept {
  HeaderValue out(Kind::text, "");
  out.own_size_ = value.copy(out.own_.data(), max_own_text);
  return out;
}

HeaderValue HeaderValue::of_integer(std::int64_t value) noexcept {
  HeaderValue out = written(Kind::integer, value);
  out.integer_ = value;
  return out;
}

HeaderValue HeaderValue::of_time(std::int64_t ms) noexcept {
  constexpr std::int64_t year_1 = -62'135'596'800'000, year_10000 = 253'402'300'800'000;
  if (ms < year_1 || ms >= year_10000) return of_integer(ms);
  const std::chrono::sys_time<std::chrono::milliseconds> time{std::chrono::milliseconds(ms)};
  const auto midnight = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(midnight);
  const std::int64_t in_day = (time - midnight).count();

  HeaderValue out = of_own_text("0000-00-00T00:00:00.000Z");
  const auto put = [&out](std::size_t last, std::int64_t number) {
    for (; number > 0; number /= 10) out.own_[last--] = static_cast<char>('0' + number % 10);
  };
  put(3, static_cast<int>(date.year()));
  put(6, static_cast<unsigned>(date.month()));
  put(9, static_cast<unsigned>(date.day()));
  put(12, in_day / 3'600'000);
  put(15, in_day / 60'000 % 60);
  put(18, in_day / 1000 % 60);
  put(22, in_day % 1000);
  out.kind_ = Kind::time;
  out.integer_ = ms;
  return out;
}

HeaderValue HeaderValue::of_signed(Bytes value) noexcept {
  return of_integer(static_cast<std::int64_t>(big_endian_number(value, value[0] >= 0x80 ? UINT64_MAX : 0)));
}

HeaderValue HeaderValue::of_unsigned(Bytes value) noexcept {
  const std::uint64_t number = big_endian_number(value, 0);
  return number > INT64_MAX ? written(Kind::number, number) : of_integer(static_cast<std::int64_t>(number));
}

HeaderValue HeaderValue::of_float(Bytes value) noexcept {
  const auto of = [](auto number) {
    if (std::isfinite(number)) return written(Kind::number, number);
    return of_own_text(std::isnan(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity");
  };
  const std::uint64_t bits = big_endian_number(value, 0);
  return value.size() == 4 ? of(std::bit_cast<float>(static_cast<std::uint32_t>(bits)))
                           : of(std::bit_cast<double>(bits));
}

HeaderValue HeaderValue::of_uuid(Bytes value) noexcept {
  std::array<char, dashed_uuid_size> digits{};
  return of_own_text({digits.data(), write_dashed_uuid(value.data(), digits.data())});
}

const HeaderType* find_header_type(std::string_view name) noexcept {
  for (const std::string_view package :
       {"java.lang.", "java.util.", "java.nio.", "org.apache.kafka.common.serialization."})
    if (name.starts_with(package)) name.remove_prefix(package.size());
  const bool serializer = take_suffix(name, "deserializer") || take_suffix(name, "serializer");
  if (serializer && equal_ignoring_case(name, "uuid")) return type_named("string");  // Kafka writes a UUID as text.
  for (const HeaderType& type : header_types)
    if (equal_ignoring_case(name, type.name)) return &type;
  for (const JavaType& java : java_types)
    if (equal_ignoring_case(name, java.name)) return java.type;
  return nullptr;
}

std::string header_type_names() {
  std::string names;
  for (const HeaderType& type : header_types) names.append(names.empty() ? "" : ", ").append(type.name);
  return names;
}

std::optional<HeaderValue> framework_value(const RecordHeader& header) noexcept {
  for (const FrameworkHeader& known : framework_headers) {
    if (known.name.size() != header.name.size() || !fits_pattern(header.name, known.name)) continue;
    if (!known.may_be_printable && printable_utf8(text(header.value))) continue;
    if (MaybeValue value = known.type->read(header.value)) return value;
  }
  return std::nullopt;
}

}  // namespace kparse
