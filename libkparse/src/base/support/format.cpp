// SPDX-License-Identifier: MIT
#include <array>
#include <charconv>
#include <cmath>
#include <locale>
#include <string>

// The formatter must not need symbols that Debian 12's runtime lacks. Without these macros, it omits the extended
// floating-point types and the argument types of future releases. They must go before <format>, so this file is
// compiled alone, but after <locale>, whose facets would otherwise be defined here a second time.
#undef _GLIBCXX_HAVE_FLOAT128_MATH
#undef _GLIBCXX_FLOAT_IS_IEEE_BINARY32
#undef _GLIBCXX_EXTERN_TEMPLATE

#include "base/support/format.h"

namespace kparse {

std::string vformat_text(std::string_view format, std::format_args arguments) {
  return std::vformat(format, arguments);
}

std::string decimal_text(double value) {
  const bool is_plain = value == 0 || (std::abs(value) >= 1e-4 && std::abs(value) < 1e16);
  const std::chars_format notation = is_plain ? std::chars_format::fixed : std::chars_format::scientific;
  std::array<char, 32> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value, notation).ptr};
}

}  // namespace kparse
