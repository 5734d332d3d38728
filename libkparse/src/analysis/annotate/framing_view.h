// SPDX-License-Identifier: MIT
// The container around compressed records, in the annotated view.
#pragma once

#include <cstddef>
#include <cstdint>

#include "analysis/annotate/hex_rows.h"
#include "kparse/compress.h"

namespace kparse::analysis {

/// Compression leaves much of the text as it is, so the compressed data is as secret as the records.
enum class CompressedData : std::uint8_t {
  shown,
  shown_if_read,     ///< What decompression skips is secret, such as the bytes after an LZ4 frame.
  shown_and_broken,  ///< More of it is printed.
  omitted,
  secret,
  /// Besides, a block's length may be wrong, so that the fields after that block would be read from the data.
  secret_and_broken,
};

/// Writes the header, the blocks and the checksums of `payload`. `max_output` is that of read_framing().
void annotate_framing(HexRows& rows, Codec codec, Bytes payload, std::size_t depth, CompressedData data,
                      std::uint64_t max_output);

}  // namespace kparse::analysis
