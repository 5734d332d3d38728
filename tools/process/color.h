// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>

namespace kparse::cli {

/// `auto|always|never` of --color and --progress.
enum class When : std::uint8_t { automatic, always, never };

/// automatic: when `terminal`, NO_COLOR is unset or empty, and TERM isn't "dumb".
[[nodiscard]] bool wants_color(When color, bool terminal) noexcept;

}  // namespace kparse::cli
