// SPDX-License-Identifier: MIT
// The container around compressed records: its header, blocks and checksums, each with its position.
// Sources: RFC 1952 (gzip), snappy-java's SnappyOutputStream (xerial), LZ4 Frame Format 1.6, RFC 8878 (zstd).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "kparse/bytes.h"
#include "kparse/compress.h"
#include "kparse/error.h"

namespace kparse {

enum class Framing : std::uint8_t {
  none,     ///< Not compressed.
  unknown,  ///< The payload does not start with its codec's magic number.
  gzip,
  xerial,  ///< Snappy blocks as Java clients write them.
  raw,     ///< One snappy block without a container.
  lz4_frame,
  zstd_frame,
};
inline constexpr std::size_t framing_count = static_cast<std::size_t>(Framing::zstd_frame) + 1;

/// "none", "unknown", "gzip", "xerial", "raw", "lz4-frame" or "zstd-frame". The text is static.
[[nodiscard]] std::string_view name_of(Framing) noexcept;

/// Judges by the first bytes only, so the payload may still be corrupt.
[[nodiscard]] Framing framing_of(Codec, Bytes payload) noexcept;

/// A run of bytes in a compressed payload.
struct FramingPart {
  enum class Kind : std::uint8_t {
    data,        ///< The content of a block, or a deflate stream.
    unreadable,  ///< Everything from where the container is malformed, truncated or over. Always the last part.
    gzip_magic,
    gzip_method,
    gzip_flags,
    gzip_modified,  ///< Seconds since 1970.
    gzip_extra_flags,
    gzip_system,
    gzip_extra,  ///< With its length.
    gzip_name,   ///< With its terminating zero, as is the comment.
    gzip_comment,
    gzip_header_crc,
    gzip_crc,
    gzip_size,
    xerial_magic,
    xerial_version,
    xerial_compatible,
    xerial_block_length,
    snappy_size,  ///< The uncompressed size at the start of a raw block.
    lz4_magic,
    lz4_flags,
    lz4_block_descriptor,
    lz4_content_size,
    lz4_dictionary,
    lz4_header_checksum,
    lz4_block_header,  ///< The block's size. The highest bit marks an uncompressed block.
    lz4_block_checksum,
    lz4_end_mark,
    lz4_content_checksum,
    zstd_magic,
    zstd_descriptor,
    zstd_window,  ///< `value` is the size in bytes, not the encoded byte.
    zstd_dictionary,
    zstd_content_size,  ///< `value` is the size in bytes, with the offset of the two-byte form added.
    zstd_block_header,
    zstd_checksum,
    zstd_skippable_magic,
    zstd_skippable_size,
  };

  Kind kind = Kind::data;
  std::size_t offset = 0;   ///< From the start of the payload.
  std::size_t size = 0;     ///< Never 0.
  std::uint64_t value = 0;  ///< Of a number, read in its format's byte order. 0 for other parts.
};

class FramingVisitor {
 public:
  virtual ~FramingVisitor() = default;
  virtual void part(const FramingPart&) noexcept = 0;
};

/// Reports the parts of a payload in order. They cover it without gap or overlap, whatever it holds. Checksums are not
/// verified. Only gzip is decompressed, because nothing else shows where a member ends; the output is discarded, and
/// the rest is `unreadable` once it exceeds `max_output` bytes. The only error is Code::noMemory, with the same effect.
[[nodiscard]] Error read_framing(Codec, Bytes payload, FramingVisitor&,
                                 std::uint64_t max_output = DecompressLimits{}.max_out) noexcept;

}  // namespace kparse
