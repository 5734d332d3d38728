// SPDX-License-Identifier: MIT
#include "model/consumers/deliveries.h"

#include <algorithm>
#include <optional>

#include "base/support/saturate.h"
#include "model/consumers/aborted_transactions.h"

namespace kparse::model {

Delivery count_delivery(std::span<const FetchedBatch> batches, std::span<const AbortedTransaction> aborted,
                        std::int64_t position, std::int64_t furthest) {
  std::optional<AbortedTransactions> listed;
  for (const AbortedTransaction& transaction : aborted)
    (listed ? *listed : listed.emplace()).add(transaction.first_offset, transaction.producer_id);
  Delivery sum;
  for (const FetchedBatch& batch : batches) {
    const bool discarded =
        listed && batch.producer_id >= 0 && listed->covers(batch.last_offset, batch.producer_id, batch.control);
    if (discarded || batch.control || batch.last_offset < position) continue;
    const std::int64_t base = batch.base_offset >= 0 ? batch.base_offset : position;
    const std::int64_t offsets = std::min<std::int64_t>(batch.last_offset - base, INT32_MAX) + 1;
    const std::int64_t records = batch.base_offset >= 0 ? std::clamp<std::int64_t>(batch.records, 0, offsets) : offsets;
    const auto records_from = [&](std::int64_t offset) {
      if (offset <= base) return records;
      if (records < offsets && offset <= batch.last_offset) sum.exact = false;
      return std::max<std::int64_t>(records - (offset - base), 0);
    };
    sum.records += records_from(position);
    sum.first_time += records_from(std::max(position, furthest));
    position = saturated_sum(batch.last_offset, 1);
  }
  return sum;
}

}  // namespace kparse::model
