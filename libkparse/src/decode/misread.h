// SPDX-License-Identifier: MIT
// A wrong length can put a secret in any field, where it would escape redaction.
#pragma once

#include "kparse/decode.h"
#include "schema/secrets.h"

namespace kparse {

/// Whether the body may hold a secret and is malformed, so that none of its fields may be shown. A cut body counts as
/// malformed, because only its end would reveal a wrong length. `programs` may have any interest. Throws
/// std::bad_alloc.
[[nodiscard]] bool may_misplace_secret(ProgramSet& programs, const Message& message, int version, Bytes body);

}  // namespace kparse
