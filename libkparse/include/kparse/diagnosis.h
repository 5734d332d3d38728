// SPDX-License-Identifier: MIT
// Names the encoder's mistake in a header set or a xerial payload. It needs kparse::kparse. For whole messages and
// batches, see check.h.
//
//   for (const kparse::Mistake& mistake : kparse::diagnose_header_set(bytes).data) std::cerr << mistake.message;
//
// If the bytes decode, the result is empty and has no error. Otherwise its error is the decoder's, and it has up to
// three mistakes that fit, the likeliest first, or one that is "unexplained". It has none if memory ran out or a
// limit was exceeded. Offsets count from the first of the given bytes. The functions keep no state and may be called on
// any thread.
#pragma once

#include <string_view>
#include <vector>

#include "kparse/bytes.h"
#include "kparse/compress.h"
#include "kparse/mistake.h"
#include "kparse/owned.h"

namespace kparse {

/// For the input of decode_header_set(). The fields are "headers", "headers[0].key", "headers[0].value" and so on.
[[nodiscard]] Owned<std::vector<Mistake>> diagnose_header_set(Bytes bytes) noexcept;
[[nodiscard]] Owned<std::vector<Mistake>> diagnose_header_set(std::string_view bytes) noexcept;

/// For the input of decode_xerial().
[[nodiscard]] Owned<std::vector<Mistake>> diagnose_xerial(Bytes payload, const DecompressLimits& limits = {}) noexcept;
[[nodiscard]] Owned<std::vector<Mistake>> diagnose_xerial(std::string_view payload,
                                                          const DecompressLimits& limits = {}) noexcept;

}  // namespace kparse
