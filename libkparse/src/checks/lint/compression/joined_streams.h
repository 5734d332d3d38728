// SPDX-License-Identifier: MIT
// Finds gzip members, xerial snappy streams and LZ4 frames that follow each other in one payload, and stray bytes.
#pragma once

#include <cstdint>

#include "kparse/records.h"

namespace kparse::lint {

struct Streams {
  std::int32_t count = 1;        ///< Empty gzip members at the end do not count, since no reader needs them.
  std::size_t stray_bytes = 0;   ///< After the first LZ4 frame, or the up to three after the last xerial block.
  bool has_old_version = false;  ///< A later xerial header has a version below 1, which snappy-java refuses.
};

/// For a batch that has been decompressed. Nearly every single stream is recognized from a few bytes.
/// Throws std::bad_alloc.
[[nodiscard]] Streams find_streams(const Batch& batch);

/// Whether Java and kparse stop before a later stream, so that the records only seem to end early.
[[nodiscard]] inline bool has_unread_streams(const Batch& batch) {
  if (batch.codec != Codec::lz4 && batch.codec != Codec::snappy) return false;
  const Streams streams = find_streams(batch);
  return batch.codec == Codec::lz4 ? streams.count > 1 : streams.has_old_version;
}

}  // namespace kparse::lint
