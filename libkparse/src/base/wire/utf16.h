// SPDX-License-Identifier: MIT
// UTF-16, as Windows saves text and as Java holds it.
#pragma once

#include <bit>
#include <string>

#include "kparse/bytes.h"

namespace kparse {

/// A surrogate without its partner becomes U+FFFD. Throws std::bad_alloc.
[[nodiscard]] std::string utf16_to_utf8(std::u16string units);
/// The same for code units in this byte order. A last, odd byte becomes U+FFFD too.
[[nodiscard]] std::string utf16_to_utf8(Bytes bytes, std::endian order);

}  // namespace kparse
