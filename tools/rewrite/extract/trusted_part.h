// SPDX-License-Identifier: MIT
// After a wrong length, the bytes of a record or an error message are read as names and numbers, which redaction keeps.
#pragma once

#include <cstddef>
#include <string_view>

#include "kparse/decode.h"

namespace kparse::cli {

/// The number of bytes before the first control character. A name that has taken in other fields nearly always has one.
[[nodiscard]] std::size_t printable_size(std::string_view name) noexcept;

/// How many bytes at the start of the body are known to be what the decoder takes them for: all, unless the body is
/// malformed. Then only the numbers before its first length are, and what precedes a record set of whole batches.
/// `cut` means that the capture lacks the body's end, so that only a name with a control character shows a wrong
/// length.
[[nodiscard]] std::size_t trusted_size(const Program& program, Bytes body, bool cut) noexcept;

}  // namespace kparse::cli
