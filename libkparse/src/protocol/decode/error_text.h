// SPDX-License-Identifier: MIT
// Puts an Error into words, for the library and for `kparse decode`.
#pragma once

#include <string>

#include "kparse/error.h"

namespace kparse {

/// Such as "topics.name is truncated: it needs 6 bytes, and 2 are left". It does not give the offset.
[[nodiscard]] std::string explain_error(const Error& error);

}  // namespace kparse
