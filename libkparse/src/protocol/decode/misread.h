// SPDX-License-Identifier: MIT
// A wrong length can put a secret in any field, where it would escape redaction.
#pragma once

#include "kparse/decode.h"
#include "protocol/schema/secrets.h"

namespace kparse {

/// Whether the body shows any sign of a wrong length: it does not decode to exactly its last byte, or it has a wrong
/// tag or a forbidden null. A cut body counts, because only its end would reveal a wrong length. Nulls and tag sizes
/// are checked only where `programs` has an interest. Throws std::bad_alloc.
[[nodiscard]] bool is_malformed(ProgramSet& programs, const Message& message, int version, Bytes body);

/// Whether the body may hold a secret and is malformed, so that none of its fields may be shown.
[[nodiscard]] bool may_misplace_secret(ProgramSet& programs, const Message& message, int version, Bytes body);

}  // namespace kparse
