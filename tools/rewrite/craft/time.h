// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>

namespace kparse::craft {

/// Nanoseconds since 1970, from a date with or without a time, as --from takes it. Throws ScriptError.
[[nodiscard]] std::int64_t parse_start(const std::string& text, int line);

}  // namespace kparse::craft
