// SPDX-License-Identifier: MIT
// Snappy in xerial framing, as Kafka's Java clients write it:
//
//   const auto [packed, error] = kparse::encode_xerial("hello");
//
// The functions keep no state and may be called on any thread. kparse/diagnosis.h names the mistake in a payload that
// does not decode. To reuse buffers, or for other codecs, see kparse/compress.h.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/compress.h"
#include "kparse/owned.h"

namespace kparse {

/// `block_size` is the most bytes of `data` in one block. Empty data gives the header of 16 bytes alone.
/// The errors are badValue for a block size of 0, tooLarge and noMemory. The result is empty then.
[[nodiscard]] Owned<std::string> encode_xerial(Bytes data,
                                               std::uint32_t block_size = CompressOptions().xerial_block) noexcept;
[[nodiscard]] Owned<std::string> encode_xerial(std::string_view data,
                                               std::uint32_t block_size = CompressOptions().xerial_block) noexcept;

/// Accepts what Kafka's reader does, which includes one raw snappy block without framing. The errors are those of
/// decompress(). After `truncated` or `corrupt`, the result has the content of the blocks before the error.
[[nodiscard]] Owned<std::string> decode_xerial(Bytes payload, const DecompressLimits& limits = {}) noexcept;
[[nodiscard]] Owned<std::string> decode_xerial(std::string_view payload, const DecompressLimits& limits = {}) noexcept;

}  // namespace kparse
