// SPDX-License-Identifier: MIT
// Applies the evidence about one batch to each of its records, for traffic and for log segments.
#pragma once

#include <functional>
#include <optional>

#include "analysis/common/transaction_outcomes.h"
#include "analysis/records/record_out.h"
#include "base/support/saturate.h"

namespace kparse::analysis {

/// Finds how the transaction of a batch has ended. The offset is that of any of its records, if it is known.
using OutcomeLookup =
    std::function<TransactionOutcome(const RecordsPlace&, const Batch&, std::optional<std::int64_t> offset)>;

class BatchFates {
 public:
  /// For a produced batch, `assigned` is the offset that the broker gave its first record.
  void begin(const model::FateEvidence& evidence, const Batch& batch, std::optional<std::int64_t> assigned = {},
             bool unverified = false) noexcept {
    using enum model::FateEvidence::Source;
    evidence_ = evidence;
    produced_ = evidence.source == produce;
    records_ = 0;
    batch_.offset = produced_ ? assigned : std::optional(batch.base_offset);
    batch_.fate = model::fate_of(evidence, batch, batch.base_offset);
    batch_.control_type = -1;
    batch_.unverified = unverified;
    // The messages in an old wrapper have their own CRCs.
    varies_ = batch.magic != 2 || batch.draft || batch.control || evidence.source == share_fetch ||
              (evidence.source == fetch && batch_.fate != Fate::delivered);
  }
  /// Before next(), for a ShareFetch response.
  void set_acquired(std::optional<bool> acquired) noexcept { evidence_.acquired = acquired; }

  [[nodiscard]] RecordCopy next(const Batch& batch, const Record& record) noexcept {
    RecordCopy copy{record.offset, batch_.fate, batch_.unverified, evidence_.listed_as_aborted};
    if (produced_) copy.offset = batch_.offset ? std::optional(saturated_sum(*batch_.offset, records_)) : std::nullopt;
    if (varies_) [[unlikely]] {
      copy.fate = model::fate_of(evidence_, batch, record.offset);
      if (records_ == 0 || (!counts(batch_.fate) && counts(copy.fate)) || copy.fate == Fate::delivered)
        batch_.fate = copy.fate;
      if (records_ == 0) batch_.control_type = record.control_type;
      if (records_ == 0 && is_message(batch)) batch_.offset = copy.offset;
    }
    ++records_;
    return copy;
  }

  /// The number of offsets that a broker assigns to the batch, which has ended.
  [[nodiscard]] std::int64_t span(const Batch& batch) const noexcept {
    return is_message(batch) ? records_ : std::max<std::int64_t>(batch.count, records_);
  }

  [[nodiscard]] const BatchCopy& end(const Batch& batch, const Error& error) noexcept {
    batch_.error = error;
    batch_.next_offset.reset();
    if (produced_ && batch_.offset && (!is_message(batch) || !error))
      batch_.next_offset = saturated_sum(*batch_.offset, span(batch));
    if (!produced_ && batch.readable)
      batch_.next_offset = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta} + 1);
    // An old wrapper has only the offset of its last message.
    if (!produced_ && records_ == 0 && is_message(batch) && batch.codec != Codec::none) batch_.offset.reset();
    const bool beyond_limit = error.code == Code::tooLarge || error.code == Code::tooDense;
    const bool is_malformed = error && error.code != Code::redacted && !beyond_limit;
    if (batch_.fate != Fate::refused && (is_malformed || model::has_wrong_crc(batch))) batch_.fate = Fate::damaged;
    return batch_;
  }

 private:
  static bool is_message(const Batch& batch) noexcept { return batch.magic != 2 || batch.draft; }

  model::FateEvidence evidence_;
  BatchCopy batch_;
  std::int64_t records_ = 0;
  bool produced_ = false, varies_ = false;
};

}  // namespace kparse::analysis
