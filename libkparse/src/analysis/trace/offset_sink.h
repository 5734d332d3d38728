// SPDX-License-Identifier: MIT
// Which offsets a records field has: all that the delay from produce to fetch needs of it.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "base/support/saturate.h"
#include "kparse/record_walk.h"
#include "kparse/topic_ref.h"

namespace kparse::analysis::trace {

/// Both ends are included.
struct OffsetRange {
  std::int64_t from = 0, to = 0;
};

struct OffsetsSeen {
  bool produced = false;
  TopicRef topic;
  std::int32_t partition = -1;
  std::uint32_t count = 0;              ///< Of produced records.
  std::span<const OffsetRange> ranges;  ///< Of fetched records.
};

/// For read_records(). It decompresses only the batches whose header does not give the offsets.
struct OffsetSink : RecordSink {
  /// `ranges` is emptied, and gets the offsets of fetched records.
  OffsetSink(bool of_produce, std::vector<OffsetRange>& into) : produced(of_produce), ranges(into) { ranges.clear(); }

  bool begin_batch(const Batch& b) noexcept {
    batch_index = index;
    // Compacted batches and old message sets must be read. The size check keeps a damaged header from claiming billions
    // of records.
    consecutive = !b.control && b.readable && b.magic == 2 && !b.draft && b.count > 0 &&
                  b.last_offset_delta == b.count - 1 && static_cast<std::size_t>(b.count) <= b.payload.size();
    return !b.control && !consecutive;
  }
  void record(const Batch& /*b*/, const Record& r) {
    if (!produced && !consecutive) add(r.offset, r.offset);
    ++index;
  }
  void end_batch(const Batch& b, const Error& error) {
    throw_if_no_memory(error);
    if (!consecutive) return;
    index = batch_index + b.count;
    if (!produced) add(b.base_offset, saturated_sum(b.base_offset, b.last_offset_delta));
  }
  void add(std::int64_t from, std::int64_t to) {
    if (from < 0) return;
    if (!ranges.empty() && ranges.back().to == from - 1) {
      ranges.back().to = to;
    } else {
      ranges.push_back({from, to});
    }
  }

  const bool produced;
  std::vector<OffsetRange>& ranges;
  std::int64_t index = 0;  ///< Of the next record in the field.
  std::int64_t batch_index = 0;
  bool consecutive = false;
};

}  // namespace kparse::analysis::trace
