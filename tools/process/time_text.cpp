// SPDX-License-Identifier: MIT
#include "process/time_text.h"

#include <array>
#include <charconv>
#include <chrono>
#include <limits>

#include "process/words.h"

namespace kparse::cli {
namespace {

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

/// Billionths, from a decimal point or comma and its digits. 0 if there is none.
std::int64_t take_fraction(std::string_view& text) noexcept {
  if (text.size() < 2 || (text[0] != '.' && text[0] != ',') || !is_digit(text[1])) return 0;
  text.remove_prefix(1);
  const std::string_view digits = take_while(text, is_digit);
  std::int64_t value = 0;
  for (std::size_t i = 0; i < 9; ++i) value = value * 10 + (i < digits.size() ? digits[i] - '0' : 0);
  return value;
}

Number scaled(std::int64_t whole, std::int64_t billionths, std::int64_t unit_ns) noexcept {
  if (whole >= most_ns / unit_ns) return std::nullopt;
  return whole * unit_ns + (unit_ns >= second_ns ? unit_ns / second_ns * billionths : billionths * unit_ns / second_ns);
}

/// The index of a name that starts with three letters of `names`.
Number take_name(std::string_view& text, std::string_view names) noexcept {
  std::string_view rest = text;
  const std::string_view word = take_while(rest, is_letter);
  for (std::size_t at = 0; at < names.size(); at += 3) {
    if (!equal_ignoring_case(word.substr(0, 3), names.substr(at, 3))) continue;
    take_prefix(rest, ",");
    skip_spaces(text = rest);
    return at / 3;
  }
  return std::nullopt;
}

Number take_month(std::string_view& text) noexcept {
  const Number index = take_name(text, "janfebmaraprmayjunjulaugsepoctnovdec");
  return index ? Number(*index + 1) : std::nullopt;
}

/// Nanoseconds since midnight.
Number take_clock(std::string_view& text, bool compact) noexcept {
  const Number hours = take_number(text, compact ? 2 : 1, 2);
  if (!hours || (!take_prefix(text, ":") && !compact)) return std::nullopt;
  const Number minutes = take_number(text, 2, 2);
  const bool has_seconds = take_prefix(text, ":") || (compact && !text.empty() && is_digit(text[0]));
  const Number seconds = has_seconds ? take_number(text, 2, 2) : 0;
  if (!minutes || !seconds || *hours > 23 || *minutes > 59 || *seconds > 60) return std::nullopt;
  return (*hours * 3600 + *minutes * 60 + *seconds) * second_ns + (has_seconds ? take_fraction(text) : 0);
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

struct CivilDate {
  Number year, month, day;

  [[nodiscard]] Number midnight() const noexcept {
    if (!year || !month || !day || *year < 1700 || *year > 2260) return std::nullopt;
    const std::chrono::year_month_day date(std::chrono::year(static_cast<int>(*year)),
                                           std::chrono::month(static_cast<unsigned>(*month)),
                                           std::chrono::day(static_cast<unsigned>(*day)));
    if (!date.ok()) return std::nullopt;
    return std::int64_t{std::chrono::sys_days(date).time_since_epoch().count()} * 86400 * second_ns;
  }
};

/// The year may be missing: Java's Date and date(1) print it last.
CivilDate take_date(std::string_view& text) noexcept {
  CivilDate date;
  (void)take_name(text, "montuewedthufrisatsun");
  if ((date.year = take_number(text, 4, 4))) {
    const bool separated = take_prefix(text, "-") || take_prefix(text, "/");
    date.month = take_number(text, separated ? 1 : 2, 2);
    if (!separated || take_prefix(text, "-") || take_prefix(text, "/"))
      date.day = take_number(text, separated ? 1 : 2, 2);
    return date;
  }
  date.month = take_month(text);
  date.day = take_number(text, 1, 2);
  take_prefix(text, ",");
  skip_spaces(text);
  if (!date.month) date.month = take_month(text);
  date.year = take_number(text, 4, 4);
  return date;
}

std::optional<TypedTime> parse_date_and_time(std::string_view text) noexcept {
  CivilDate date = take_date(text);
  const bool iso = take_prefix(text, "T") || take_prefix(text, "t");
  skip_spaces(text);
  const bool has_clock = iso || (!text.empty() && is_digit(text[0]));
  const Number clock = has_clock ? take_clock(text, iso) : 0;
  const Number zone = has_clock || text.starts_with("UTC") || text == "Z" ? take_zone(text) : std::nullopt;
  skip_spaces(text);
  if (!date.year) date.year = take_number(text, 4, 4);
  const Number midnight = date.midnight();
  if (!midnight || !clock || !text.empty()) return std::nullopt;
  return TypedTime{.ns = *midnight + *clock - zone.value_or(0), .zone_assumed = has_clock && !zone};
}

std::optional<TypedTime> parse_time_of_day(std::string_view text) noexcept {
  const Number clock = take_clock(text, false);
  const Number zone = take_zone(text);
  if (!clock || !text.empty()) return std::nullopt;
  return TypedTime{.kind = TypedTime::Kind::time_of_day, .ns = *clock - zone.value_or(0), .zone_assumed = !zone};
}

/// The unit follows from the size: in seconds, 10^11 would be in the year 5138.
std::optional<TypedTime> parse_unix_time(std::string_view text) noexcept {
  std::string_view digits = text;
  if (std::string_view rest = text; (text.size() == 12 || text.size() == 14) && text.starts_with("20")) {
    // YYYYMMDDhhmm[ss]. In milliseconds it would be in 1976, or in the 27th century.
    const Number midnight = take_date(rest).midnight();
    const Number clock = take_clock(rest, true);
    if (midnight && clock && rest.empty() && std::ranges::all_of(text, is_digit))
      return TypedTime{.ns = *midnight + *clock, .zone_assumed = true};
  }
  const Number whole = take_number(text, 1, 19);
  const std::int64_t fraction = take_fraction(text);
  if (!whole || !text.empty()) return std::nullopt;
  std::int64_t unit_ns = second_ns;
  for (std::int64_t rest = *whole; rest >= 100'000'000'000 && unit_ns > 1; rest /= 1000) unit_ns /= 1000;
  const Number ns = scaled(*whole, fraction, unit_ns);
  if (!ns) return std::nullopt;
  if (*ns >= small_time_ns) return TypedTime{.ns = *ns};
  const Number date = digits.size() == 8 ? take_date(digits).midnight() : std::nullopt;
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

std::optional<TypedTime> parse_typed_time(std::string_view text) noexcept {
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
