// SPDX-License-Identifier: MIT
#include "base/wire/parse_double.h"

#include <fast_float/fast_float.h>

namespace kparse {

std::from_chars_result parse_double(const char* first, const char* last, double& value) noexcept {
  const auto [end, error] = fast_float::from_chars(first, last, value);
  return {end, error};
}

}  // namespace kparse
