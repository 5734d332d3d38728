// SPDX-License-Identifier: MIT
// What a broker does with a produced batch whose records cannot be read.
#pragma once

#include <string_view>

#include "kparse/records.h"

namespace kparse::lint {

/// A sentence, for a batch of format 2 with a right checksum and this error in its records. `is_alone`: its partition
/// has no other batch in the request.
[[nodiscard]] std::string_view broker_outcome(const Batch& batch, const Error& error, bool is_alone) noexcept;

}  // namespace kparse::lint
