// SPDX-License-Identifier: MIT
// Counts the records that a Fetch response gives an application, from the headers of its batches.
#pragma once

#include <span>

#include "kparse/events.h"

namespace kparse::model {

struct FetchedBatch {
  std::int64_t base_offset, last_offset;  ///< The base is -1 for a compressed message before format 2.
  std::int64_t producer_id;               ///< -1 outside a transaction.
  std::int32_t records;
  bool control;
};

/// A consumer discards markers, aborted records, and the records of a batch that lie before its position.
struct Delivery {
  std::int64_t records = 0, first_time = 0;
  bool exact = true;  ///< False if the reader began inside a compacted batch. There may then be more.
};

/// `batches` are those of one partition. The reader was sent the offsets below `furthest` before.
[[nodiscard]] Delivery count_delivery(std::span<const FetchedBatch> batches,
                                      std::span<const AbortedTransaction> aborted, std::int64_t position,
                                      std::int64_t furthest);

}  // namespace kparse::model
