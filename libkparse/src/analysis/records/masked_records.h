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
  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override {
    next_.record(batch, mask_.apply(record), copy);
  }
  void flush() override { next_.flush(); }

 private:
  RecordOut& next_;
  RecordMask mask_;
};

}  // namespace kparse::analysis
