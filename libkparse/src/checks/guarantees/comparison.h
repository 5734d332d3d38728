// SPDX-License-Identifier: MIT
// Whether two batches with common offsets have the same records there.
#pragma once

#include "checks/guarantees/log.h"

namespace kparse::model {

struct Comparison {
  bool decided = false;
  std::string_view difference{};         ///< As from difference_of().
  std::int64_t offset = -1;              ///< Of the first record that differs.
  std::int64_t differing = 0, same = 0;  ///< Records.
  std::int64_t absent = -1;              ///< The first offset at which only the earlier batch has a record.
};

[[nodiscard]] inline bool has_same_offsets(const LoggedBatch& a, const LoggedBatch& b) noexcept {
  return a.base == b.base && a.end == b.end;
}
[[nodiscard]] inline bool is_verbatim(const LoggedBatch& a, const LoggedBatch& b) noexcept {
  return has_same_offsets(a, b) && a.encoding.crc == b.encoding.crc;
}

/// For batches that are not verbatim copies. It allows for recompression, compaction, LogAppendTime, conversion to
/// another format, and servers that form their own batches.
[[nodiscard]] Comparison compare(const Log& log, const LoggedBatch& earlier, const LoggedBatch& later,
                                 Scratch& scratch);

}  // namespace kparse::model
