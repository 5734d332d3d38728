// SPDX-License-Identifier: MIT
#pragma once

#include <charconv>

namespace kparse {

/// Like std::from_chars, which macOS 15 lacks for floating point.
std::from_chars_result parse_double(const char* first, const char* last, double& value) noexcept;

}  // namespace kparse
