// SPDX-License-Identifier: MIT
// Puts an Error into words, for the library and for `kparse decode`.
#pragma once

#include <string>
#include <string_view>

#include "kparse/error.h"

namespace kparse {

/// Such as "topics.name is truncated: it needs 6 bytes, and 2 are left". It does not give the offset.
[[nodiscard]] std::string explain_error(const Error& error);

/// The option that raises the limit which `code` reports, or "".
[[nodiscard]] constexpr std::string_view option_of_limit(Code code) noexcept {
  if (code == Code::tooLarge) return "--max-batch";
  return code == Code::tooDense ? "--max-ratio" : "";
}

}  // namespace kparse
