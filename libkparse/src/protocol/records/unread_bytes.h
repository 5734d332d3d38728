// SPDX-License-Identifier: MIT
// Decides whether bytes that cannot be split into fields may be shown.
#pragma once

#include "kparse/bytes.h"

namespace kparse {

/// Any word or form that goes with a credential counts.
[[nodiscard]] bool unread_bytes_may_be_secret(Bytes bytes) noexcept;
/// The same for bytes that begin with a batch. Compressed records that were not read may hold anything.
[[nodiscard]] bool unread_batches_may_be_secret(Bytes bytes) noexcept;

}  // namespace kparse
