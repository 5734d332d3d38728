// SPDX-License-Identifier: MIT
// Finds record batches in pasted bytes whose beginning is missing.
#pragma once

#include <vector>

#include "kparse/bytes.h"

namespace kparse::cli {

/// The runs of whole batches, of any format, whose CRC is right. There are none if the bytes themselves begin with a
/// batch, even a damaged or cut one, because a record's value may be a batch too. Unlike in find_unmatched_batches(),
/// other bytes hide no batch, because they may begin anywhere.
[[nodiscard]] std::vector<Bytes> batches_after_missing_start(Bytes bytes);

}  // namespace kparse::cli
