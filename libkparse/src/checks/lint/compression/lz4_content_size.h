// SPDX-License-Identifier: MIT
// The optional content size in the header of an LZ4 frame. Source: LZ4 Frame Format 1.6.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checks/lint/compression/lz4_frame.h"
#include "kparse/compress.h"

namespace kparse::lint {

struct Lz4Sizes {
  std::uint64_t declared = 0, actual = 0;
};

/// Both sizes, if a wrong content size is the only fault of the frame. `decompressed` is what was read before the
/// error. Cost: it decompresses a copy of the frame. Throws std::bad_alloc.
[[nodiscard]] inline std::optional<Lz4Sizes> wrong_lz4_content_size(Bytes payload, Bytes decompressed) {
  constexpr std::uint8_t has_content_size = 0x08;
  constexpr std::size_t flags_at = 4, size_at = 6, header_size = 15;
  const Lz4Frame frame = lz4_frame(payload);
  if (!frame.is || frame.size != header_size || frame.header_checksum != frame.right) return std::nullopt;
  const std::uint64_t declared = __builtin_bswap64(load_be<std::uint64_t>(payload.data() + size_at));
  if (declared == decompressed.size()) return std::nullopt;

  std::vector<std::uint8_t> without(payload.begin(), payload.end());
  without.erase(without.begin() + size_at, without.begin() + header_size - 1);
  without[flags_at] ^= has_content_size;
  without[size_at] = lz4_frame(without).right;
  Scratch scratch;
  const Error error = decompress(Codec::lz4, without, scratch, {.max_out = decompressed.size()}).error;
  throw_if_no_memory(error);
  if (error) return std::nullopt;
  return Lz4Sizes{.declared = declared, .actual = decompressed.size()};
}

}  // namespace kparse::lint
