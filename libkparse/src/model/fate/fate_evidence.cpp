// SPDX-License-Identifier: MIT
// Source: Kafka's CompletedFetch and ShareCompletedFetch, for what a consumer gives its application.
#include "model/fate/fate_evidence.h"

#include "base/support/saturate.h"
#include "model/cluster/partitions.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

Fate fate_in_log(const FateEvidence& evidence, const Batch& batch) noexcept {
  if (!batch.transactional || batch.control) return Fate::stored;
  using enum FateEvidence::Transaction;
  if (evidence.transaction == unknown) return Fate::unknown;
  return evidence.transaction == committed ? Fate::stored : Fate::aborted;
}

Fate fate_when_produced(const FateEvidence& evidence, const Batch& batch) noexcept {
  const bool in_doubt = is_in_doubt(evidence.error, evidence.has_offset);
  if (evidence.error != 0 && !in_doubt) return Fate::refused;
  if (has_wrong_crc(batch)) return Fate::damaged;
  if (evidence.repeated) return Fate::repeated;
  const Fate if_written = fate_in_log(evidence, batch);
  return in_doubt && if_written == Fate::stored ? Fate::unknown : if_written;
}

Fate fate_when_fetched(const FateEvidence& evidence, const Batch& batch, std::int64_t offset) noexcept {
  if (evidence.follower) return Fate::delivered;
  if (batch.control) return Fate::skipped;
  if (evidence.listed_as_aborted) return Fate::aborted;
  if (evidence.fetch_offset >= 0) return offset < evidence.fetch_offset ? Fate::skipped : Fate::delivered;
  // A broker begins with the batch that has the requested offset. An old wrapper's offset is that of its last record.
  const std::int64_t last = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta});
  return batch.position == 0 && offset < last ? Fate::unknown : Fate::delivered;
}

Fate fate_when_shared(const FateEvidence& evidence, const Batch& batch) noexcept {
  if (batch.control) return Fate::skipped;
  if (!evidence.acquired) return Fate::unknown;
  return *evidence.acquired ? Fate::delivered : Fate::skipped;
}

}  // namespace

bool is_in_doubt(std::optional<std::int16_t> error, bool has_offset) noexcept {
  // A leader that loses its role while it waits for the followers has appended the batch, and says where.
  if (error == error_code::not_leader_or_follower) return has_offset;
  return !error || (*error != 0 && may_be_written(*error));
}

Fate fate_of(const FateEvidence& evidence, const Batch& batch, std::int64_t offset) noexcept {
  using enum FateEvidence::Source;
  if (evidence.source == produce) return fate_when_produced(evidence, batch);
  if (has_wrong_crc(batch)) return Fate::damaged;
  if (evidence.repeated) return Fate::repeated;
  if (evidence.source == fetch) return fate_when_fetched(evidence, batch, offset);
  if (evidence.source == share_fetch) return fate_when_shared(evidence, batch);
  return evidence.source == segment ? fate_in_log(evidence, batch) : Fate::unknown;
}

}  // namespace kparse::model
