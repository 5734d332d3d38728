// SPDX-License-Identifier: MIT
// Whether bytes have a given layout.
#pragma once

#include "kparse/decode.h"

namespace kparse {

/// True if the program reads `body` without an error and ends at its last byte. Throws std::bad_alloc.
[[nodiscard]] bool fits_exactly(const Program& program, Bytes body);

}  // namespace kparse
