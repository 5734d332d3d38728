// SPDX-License-Identifier: MIT
// Shell patterns, with *, ? and [a-z].
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kparse::platform {

[[nodiscard]] constexpr bool has_wildcard(std::string_view text) noexcept {
  return text.find_first_of("*?[") != std::string_view::npos;
}

/// The existing paths that match, sorted. No wildcard matches a dot at the start of a name. Windows ignores case.
[[nodiscard]] std::vector<std::string> expand_pattern(const std::string& pattern);

}  // namespace kparse::platform
