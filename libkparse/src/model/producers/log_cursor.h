// SPDX-License-Identifier: MIT
// Finds the batches that each marker ends while one partition is read in order, from Fetch responses or from files.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "base/support/saturate.h"
#include "kparse/records.h"

namespace kparse::model {

/// Batches of one producer epoch in one partition. Other producers' batches may lie between them.
struct TxnSpan {
  std::int64_t producer_id = -1;
  std::int16_t epoch = -1;
  std::int32_t first_sequence = -1, last_sequence = -1;  ///< The base sequences of the first and the last batch.
  std::int64_t first_offset = -1, last_offset = -1;

  [[nodiscard]] static TxnSpan of(const Batch& batch, std::int64_t offset) noexcept {
    return {batch.producer_id,
            batch.producer_epoch,
            batch.base_sequence,
            batch.base_sequence,
            offset,
            saturated_sum(offset, std::int64_t{batch.last_offset_delta})};
  }
};

/// A producer's next marker ends its transaction (KIP-98).
class LogCursor {
 public:
  /// Call it for every batch. For a marker, it returns the batches that it ends, if any were read.
  std::optional<TxnSpan> add(const Batch& batch) {
    const TxnSpan added = TxnSpan::of(batch, batch.base_offset);
    // Offsets that were skipped may have had a marker.
    if (added.first_offset != next_offset_) open_.clear();
    next_offset_ = saturated_sum(added.last_offset, std::int64_t{1});
    if (batch.control) {
      const auto ended = open_.extract(batch.producer_id);
      return ended ? std::optional(ended.mapped()) : std::nullopt;
    }
    if (!batch.transactional) return std::nullopt;
    TxnSpan& open = open_.try_emplace(batch.producer_id, added).first->second;
    if (open.epoch != added.epoch) open = added;
    open.last_sequence = added.last_sequence;
    open.last_offset = added.last_offset;
    return std::nullopt;
  }
  /// Says that no marker is missing before this offset, as where compaction has left a gap.
  void skip_to(std::int64_t offset) noexcept { next_offset_ = offset; }
  /// The number of transactions whose marker has not been read.
  [[nodiscard]] std::size_t size() const noexcept { return open_.size(); }

 private:
  std::int64_t next_offset_ = -1;
  std::map<std::int64_t, TxnSpan> open_;  ///< By producer id.
};

/// Of BatchSeen::control_type.
inline constexpr std::int16_t abort_marker = 0, commit_marker = 1;

}  // namespace kparse::model
