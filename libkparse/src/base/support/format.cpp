// SPDX-License-Identifier: MIT
// The formatter must not need symbols that Debian 12's libstdc++ lacks. These macros remove those for 128-bit floating
// point and for the argument types of future releases. They must precede <format>, so this file is compiled alone.
#include <version>
#undef _GLIBCXX_HAVE_FLOAT128_MATH
#undef _GLIBCXX_EXTERN_TEMPLATE

#include <array>
#include <charconv>
#include <cmath>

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
