// SPDX-License-Identifier: MIT
// Finds gzip members, xerial snappy streams and LZ4 frames that follow each other in one payload.
#pragma once

#include <cstdint>

#include "kparse/records.h"

namespace kparse::lint {

/// The number of such streams in a batch that has been decompressed. 1 for other codecs, and for a wrong CRC.
/// Nearly every single stream is recognized from a few bytes. Throws std::bad_alloc.
[[nodiscard]] std::int32_t count_streams(const Batch& batch);

/// The up to three bytes after the last block of one xerial stream, which snappy-java ignores.
[[nodiscard]] std::size_t stray_xerial_bytes(const Batch& batch) noexcept;

/// Java and kparse stop after the first LZ4 frame, so the records seem to end early.
[[nodiscard]] inline bool has_unread_frames(const Batch& batch) {
  return batch.codec == Codec::lz4 && count_streams(batch) > 1;
}

}  // namespace kparse::lint
