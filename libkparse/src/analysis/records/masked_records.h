// SPDX-License-Identifier: MIT
// Passes records on to a printer without their credentials.
#pragma once

#include "analysis/records/record_out.h"
#include "protocol/records/record_mask.h"

namespace kparse::analysis {

class MaskedRecords final : public RecordOut {
 public:
  explicit MaskedRecords(RecordOut& next) noexcept : next_(next) {}

  /// The number of records that had credentials.
  [[nodiscard]] std::uint64_t changed() const noexcept { return mask_.changed(); }

  void begin_field(const RecordsPlace& place) override { next_.begin_field(place); }
  void begin_batch(const Batch& batch) override { next_.begin_batch(batch); }
  void record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) override {
    next_.record(batch, mask_.apply(record), offset);
  }
  void flush() override { next_.flush(); }
  void set_aborted(bool aborted) override { next_.set_aborted(aborted); }
  void set_unverified(bool unverified) override { next_.set_unverified(unverified); }
  void set_acquired(bool share_fetched, std::optional<bool> acquired) override {
    next_.set_acquired(share_fetched, acquired);
  }

 private:
  RecordOut& next_;
  RecordMask mask_;
};

}  // namespace kparse::analysis
