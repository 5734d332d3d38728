// SPDX-License-Identifier: MIT
#include "analysis/render/time_format.h"

#include <algorithm>
#include <chrono>
#include <sstream>
#include <string>

#define ONLY_C_LOCALE 1  // Month names must not depend on the program's locale.
#include <date/date.h>

#include "base/support/ascii.h"

namespace kparse::analysis {
namespace {

/// date.h also takes a single digit, which would give "03:07:2" a meaning although its end is cut off.
bool has_two_digits_after_colons(std::string_view time) noexcept {
  for (std::size_t at = time.find(':'); at != std::string_view::npos; at = time.find(':', at + 1))
    if (at + 2 >= time.size() || !is_digit(time[at + 2])) return false;
  return true;
}

bool is_time_of_day(const date::hh_mm_ss<std::chrono::seconds>& time) noexcept {
  constexpr int leap_second = 60;
  return time.hours().count() < 24 && time.minutes().count() < 60 && time.seconds().count() <= leap_second;
}

}  // namespace

std::optional<std::int64_t> take_time(std::string_view& text, std::initializer_list<std::string_view> formats) {
  for (const std::string_view format : formats) {
    std::istringstream in{std::string(text)};
    date::fields<std::chrono::seconds> read;
    if (!date::from_stream(in, std::string(format).c_str(), read) || !is_time_of_day(read.tod)) continue;
    std::chrono::nanoseconds time = read.tod.to_duration();
    if (format.find('Y') != std::string_view::npos) {
      if (!read.ymd.ok() || read.ymd.year() < date::year(1700) || read.ymd.year() > date::year(2260)) continue;
      time += date::sys_days(read.ymd).time_since_epoch();
    }
    in.clear();
    const auto size = static_cast<std::size_t>(in.tellg());
    if (!has_two_digits_after_colons(text.substr(0, size))) continue;
    text.remove_prefix(size);
    return time.count() + (format.ends_with('S') ? take_fraction(text) : 0);
  }
  return std::nullopt;
}

std::int64_t take_fraction(std::string_view& text) noexcept {
  if (text.size() < 2 || (text[0] != '.' && text[0] != ',') || !is_digit(text[1])) return 0;
  const std::size_t end = std::min(text.find_first_not_of("0123456789", 1), text.size());
  std::int64_t value = 0;
  for (std::size_t at = 1; at <= 9; ++at) value = value * 10 + (at < end ? text[at] - '0' : 0);
  text.remove_prefix(end);
  return value;
}

}  // namespace kparse::analysis
