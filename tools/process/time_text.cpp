// SPDX-License-Identifier: MIT
#include "process/time_text.h"

#include <array>
#include <charconv>
#include <limits>
#include <string>

#include "analysis/render/time_format.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

using analysis::take_fraction;
using analysis::take_time;
using Number = std::optional<std::int64_t>;

constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t most_ns = std::numeric_limits<std::int64_t>::max();

void skip_spaces(std::string_view& text) noexcept {
  take_while(text, [](char c) { return c == ' '; });
}

Number take_number(std::string_view& text, std::size_t fewest, std::size_t most) noexcept {
  std::string_view head = text.substr(0, most);
  const std::string_view digits = take_while(head, is_digit);
  std::int64_t value = 0;
  if (digits.size() < fewest || std::from_chars(digits.data(), digits.data() + digits.size(), value).ec != std::errc{})
    return std::nullopt;
  text.remove_prefix(digits.size());
  return value;
}

Number scaled(std::int64_t whole, std::int64_t billionths, std::int64_t unit_ns) noexcept {
  if (whole >= most_ns / unit_ns) return std::nullopt;
  return whole * unit_ns + (unit_ns >= second_ns ? unit_ns / second_ns * billionths : billionths * unit_ns / second_ns);
}

std::size_t leading_digits(std::string_view text) noexcept { return take_while(text, is_digit).size(); }

/// Nanoseconds since midnight.
Number take_clock(std::string_view& text) {
  const std::size_t digits = leading_digits(text);
  if (digits == 4 || digits == 6) return take_time(text, {"%H%M%S", "%H%M"});
  return take_time(text, {"%H:%M:%S", "%H:%M"});
}

/// Nanoseconds east of UTC. Other names than UTC's are left, because they are ambiguous.
Number take_zone(std::string_view& text) noexcept {
  std::string_view rest = text;
  skip_spaces(rest);
  const bool utc = take_prefix(rest, "UTC") || take_prefix(rest, "utc") || take_prefix(rest, "GMT") ||
                   take_prefix(rest, "Z") || take_prefix(rest, "z");
  const bool west = take_prefix(rest, "-");
  if (!west && !take_prefix(rest, "+")) {
    if (utc) text = rest;
    return utc ? Number(0) : std::nullopt;
  }
  const Number hours = take_number(rest, utc ? 1 : 2, 2);
  const Number minutes = take_prefix(rest, ":") ? take_number(rest, 2, 2) : take_number(rest, 2, 2).value_or(0);
  if (!hours || !minutes || *hours > 23 || *minutes > 59) return std::nullopt;
  if (std::string_view name = trimmed(rest); rest.starts_with(' ') && !take_while(name, is_letter).empty())
    rest = name;  // Go prints "+0100 CET".
  text = rest;
  return (west ? -1 : 1) * (*hours * 3600 + *minutes * 60) * second_ns;
}

/// The date's midnight.
Number take_date(std::string_view& text) {
  if (leading_digits(text) == 8) return take_time(text, {"%Y%m%d"});
  return take_time(text, {"%Y-%m-%d", "%Y/%m/%d", "%b %d %Y", "%d %b %Y", "%Y %b %d", "%Y %d %b"});
}

/// Cuts names such as "Sept" and "Thurs" to three letters, and drops each comma before a space.
std::string with_short_names(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    result += take_while(text, is_letter).substr(0, 3);
    if (!text.empty() && !text.starts_with(", ")) result += text.front();
    text.remove_prefix(text.empty() ? 0 : 1);
  }
  return result;
}

/// Java's Date and date(1) print the year after the clock time.
std::string with_year_first(std::string_view text) {
  const std::size_t space = text.rfind(' ');
  const bool ends_in_year =
      text.find(':') < space && space + 5 == text.size() && leading_digits(text.substr(space + 1)) == 4;
  if (!ends_in_year) return std::string(text);
  return std::string(text.substr(space + 1)).append(" ").append(trimmed(text.substr(0, space)));
}

std::optional<TypedTime> parse_date_and_time(std::string_view text) {
  const std::string shortened = with_short_names(text);
  text = shortened;
  (void)take_time(text, {"%a "});
  const std::string reordered = with_year_first(text);
  text = reordered;
  const Number midnight = take_date(text);
  if (leading_digits(text) > 0) return std::nullopt;
  const bool iso = take_prefix(text, "T") || take_prefix(text, "t");
  skip_spaces(text);
  const bool has_clock = iso || leading_digits(text) > 0;
  const Number clock = has_clock ? take_clock(text) : 0;
  const Number zone = has_clock || text.starts_with("UTC") || text == "Z" ? take_zone(text) : std::nullopt;
  if (!midnight || !clock || !text.empty()) return std::nullopt;
  return TypedTime{.ns = *midnight + *clock - zone.value_or(0), .zone_assumed = has_clock && !zone};
}

std::optional<TypedTime> parse_time_of_day(std::string_view text) {
  const Number clock = take_time(text, {"%H:%M:%S", "%H:%M"});
  const Number zone = take_zone(text);
  if (!clock || !text.empty()) return std::nullopt;
  return TypedTime{.kind = TypedTime::Kind::time_of_day, .ns = *clock - zone.value_or(0), .zone_assumed = !zone};
}

/// The unit follows from the size: in seconds, 10^11 would be in the year 5138.
std::optional<TypedTime> parse_unix_time(std::string_view text) {
  std::string_view digits = text;
  if (std::string_view rest = text; (text.size() == 12 || text.size() == 14) && text.starts_with("20")) {
    // YYYYMMDDhhmm[ss]. In milliseconds it would be in 1976, or in the 27th century.
    const Number time =
        leading_digits(text) == text.size() ? take_time(rest, {"%Y%m%d%H%M%S", "%Y%m%d%H%M"}) : Number();
    if (time && rest.empty()) return TypedTime{.ns = *time, .zone_assumed = true};
  }
  const Number whole = take_number(text, 1, 19);
  const std::int64_t fraction = take_fraction(text);
  if (!whole || !text.empty()) return std::nullopt;
  std::int64_t unit_ns = second_ns;
  for (std::int64_t rest = *whole; rest >= 100'000'000'000 && unit_ns > 1; rest /= 1000) unit_ns /= 1000;
  const Number ns = scaled(*whole, fraction, unit_ns);
  if (!ns) return std::nullopt;
  if (*ns >= small_time_ns) return TypedTime{.ns = *ns};
  const Number date = digits.size() == 8 ? take_date(digits) : std::nullopt;
  return TypedTime{.kind = TypedTime::Kind::small_number, .ns = *ns, .date = date};
}

Number unit_in_ns(std::string_view unit) noexcept {
  struct Unit {
    std::array<std::string_view, 6> names;
    std::int64_t ns;
  };
  static constexpr Unit units[] = {{{"ns"}, 1},
                                   {{"us", "µs", "μs"}, 1000},
                                   {{"ms", "msec", "millis"}, 1'000'000},
                                   {{"s", "sec", "secs", "second", "seconds"}, second_ns},
                                   {{"m", "min", "mins", "minute", "minutes"}, 60 * second_ns},
                                   {{"h", "hr", "hour", "hours"}, 3600 * second_ns},
                                   {{"d", "day", "days"}, 86400 * second_ns}};
  for (const Unit& known : units)
    for (const std::string_view name : known.names)
      if (!name.empty() && equal_ignoring_case(name, unit)) return known.ns;
  return std::nullopt;
}

}  // namespace

std::optional<std::int64_t> parse_duration(std::string_view text) noexcept {
  text = trimmed(text);
  if (text == "0") return 0;
  Number total;
  while (!text.empty()) {
    const Number whole = text.size() > 1 && text[0] == '.' && is_digit(text[1]) ? 0 : take_number(text, 1, 19);
    if (text.starts_with(',')) return std::nullopt;  // "1,500 ms" has two readings.
    const std::int64_t fraction = take_fraction(text);
    skip_spaces(text);
    const Number unit = unit_in_ns(take_while(text, [](char c) { return c != ' ' && !is_digit(c); }));
    const Number part = whole && unit ? scaled(*whole, fraction, *unit) : std::nullopt;
    if (!part || *part > most_ns - total.value_or(0)) return std::nullopt;
    total = total.value_or(0) + *part;
    skip_spaces(text);
  }
  return total;
}

std::optional<TypedTime> parse_typed_time(std::string_view text) {
  using Kind = TypedTime::Kind;
  text = trimmed(text, " \t\r\n[]\"'|");
  // As kafka-console-consumer prints a record's time.
  for (const std::string_view label : {"CreateTime:", "LogAppendTime:", "@"}) take_prefix(text, label);
  if (const auto time = parse_unix_time(text)) return time;
  if (const auto time = parse_time_of_day(text)) return time;
  if (const auto time = parse_date_and_time(text)) return time;
  const Kind kind = take_prefix(text, "-") ? Kind::before_end : Kind::after_start;
  if (kind == Kind::after_start) take_prefix(text, "+");
  if (const Number ns = parse_duration(text)) return TypedTime{.kind = kind, .ns = *ns};
  const auto seconds = parse_unix_time(text);
  if (!seconds || seconds->kind != Kind::small_number) return std::nullopt;
  return TypedTime{.kind = kind, .ns = seconds->ns};
}

}  // namespace kparse::cli
