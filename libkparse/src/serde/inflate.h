// SPDX-License-Identifier: MIT
// Deflate streams in values and in HTTP.
#pragma once

#include <string>

#include "kparse/bytes.h"

namespace kparse::serde {

// Each appends to `out` until that has `most` bytes, and returns false if `in` is not such a stream, or holds more.

/// RFC 1951. Up to four bytes may follow, which some Avro libraries leave there from zlib's checksum.
[[nodiscard]] bool inflate_raw(Bytes in, std::size_t most, std::string& out);
/// RFC 1950.
[[nodiscard]] bool inflate_zlib(Bytes in, std::size_t most, std::string& out);

}  // namespace kparse::serde
