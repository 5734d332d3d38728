// SPDX-License-Identifier: MIT
#include "options/parse.h"

#include <charconv>
#include <limits>

#include "process/words.h"

namespace kparse::cli {
namespace {

template <class T>
std::optional<T> parse_number(std::string_view text) noexcept {
  T value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

/// kparse prints large numbers as "1,234,567".
std::optional<std::int64_t> parse_grouped(std::string_view text) noexcept {
  char digits[20];
  std::size_t size = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i > 0 && text[i] == ',' && (text.size() - i) % 4 == 0) continue;
    if (!is_digit(text[i]) || size == sizeof digits) return std::nullopt;
    digits[size++] = text[i];
  }
  return parse_number<std::int64_t>({digits, size});
}

}  // namespace

std::optional<std::uint64_t> parse_size(std::string_view text) noexcept {
  text = trimmed(text);
  const auto number = parse_number<std::uint64_t>(take_while(text, is_digit));
  const bool has_fraction = take_prefix(text, ".");
  const std::string_view fraction = has_fraction ? take_while(text, is_digit) : "";
  std::string_view unit = trimmed(text);
  std::uint64_t factor = 1;
  if (!unit.empty() && !equal_ignoring_case(unit, "B")) {
    const auto power = std::string_view("kmgt").find(to_lower(unit[0]));
    unit.remove_prefix(1);
    const bool decimal = equal_ignoring_case(unit, "B");
    const bool binary = unit.empty() || equal_ignoring_case(unit, "i") || equal_ignoring_case(unit, "iB");
    if (power == std::string_view::npos || !(decimal || binary)) return std::nullopt;
    for (std::size_t i = 0; i <= power; ++i) factor *= decimal ? 1000 : 1024;
  }
  if (!number || (has_fraction && (fraction.empty() || factor == 1))) return std::nullopt;
  std::uint64_t part = 0;
  for (auto digit = fraction.rbegin(); digit != fraction.rend(); ++digit) part = (part + (*digit - '0') * factor) / 10;
  if (*number > (std::numeric_limits<std::uint64_t>::max() - part) / factor) return std::nullopt;
  return *number * factor + part;
}

std::optional<NumberRange> parse_range(std::string_view text) noexcept {
  const auto dash = text.find('-');
  const auto first = parse_grouped(trimmed(text.substr(0, dash)));
  const std::string_view end = trimmed(dash == std::string_view::npos ? text : text.substr(dash + 1));
  const auto last = end.empty() ? std::numeric_limits<std::int64_t>::max() : parse_grouped(end);
  if (!first || !last || *first > *last) return std::nullopt;
  return NumberRange{*first, *last};
}

bool parse_ports(std::string_view text, PortSet& ports) {
  const auto dash = text.find('-');
  const auto first = parse_number<std::uint16_t>(text.substr(0, dash));
  const auto last = dash == std::string_view::npos ? first : parse_number<std::uint16_t>(text.substr(dash + 1));
  if (!first || !last || *first > *last) return false;
  ports.add(*first, *last);
  return true;
}

}  // namespace kparse::cli
