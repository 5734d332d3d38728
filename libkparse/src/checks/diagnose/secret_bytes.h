// SPDX-License-Identifier: MIT
// Finds credentials in bytes whose structure is in doubt, because a wrong length may have shifted their fields.
#pragma once

#include <cstddef>
#include <vector>

#include "kparse/bytes.h"

namespace kparse::diagnose {

/// For each of the `count` bytes at `from`, whether it may belong to a credential. `all` is a message, records or a
/// part of these, and may end before those bytes do. Throws std::bad_alloc.
[[nodiscard]] std::vector<bool> secret_bytes(Bytes all, std::size_t from, std::size_t count);

}  // namespace kparse::diagnose
