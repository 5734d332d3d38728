// SPDX-License-Identifier: MIT
// Formats text. Each unit that calls std::format compiles the whole formatter, which takes several seconds. These
// functions share one copy of it.
#pragma once

#include <format>
#include <string>
#include <string_view>
#include <type_traits>

namespace kparse {

/// Like std::vformat.
[[nodiscard]] std::string vformat_text(std::string_view format, std::format_args arguments);

/// For a format that is not a constant. It must not come from an input.
template <class... Arguments>
[[nodiscard]] std::string format_runtime(std::string_view format, const Arguments&... arguments) {
  return vformat_text(format, std::make_format_args(arguments...));
}

/// All kinds of strings are passed as views, so that more calls share their templates.
template <class T>
using FormatArgument = std::conditional_t<std::is_convertible_v<const T&, std::string_view>, std::string_view, T>;

template <class... Arguments>
using FormatString = std::format_string<FormatArgument<Arguments>...>;

/// Like std::format. "{}" writes 100000.0 as 1e+05, so give a double a precision or use decimal_text().
template <class... Arguments>
[[nodiscard]] std::string format_text(FormatString<Arguments...> format, const Arguments&... arguments) {
  return format_runtime<FormatArgument<Arguments>...>(format.get(), arguments...);
}

/// The fewest digits that identify the number. It has an exponent only below 0.0001 and from 1e16.
[[nodiscard]] std::string decimal_text(double value);

/// The strings or integers of a range, with the separator between them.
template <class Range>
[[nodiscard]] std::string join_text(const Range& items, std::string_view separator) {
  std::string text;
  std::string_view before;
  for (const auto& item : items) {
    text += before;
    text += format_text("{}", item);
    before = separator;
  }
  return text;
}

}  // namespace kparse
