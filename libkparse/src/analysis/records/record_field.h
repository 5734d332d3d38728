// SPDX-License-Identifier: MIT
// A records field of a message, with all that the message's exchange says about its fate.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/records/record_out.h"
#include "model/consumers/acquired_records.h"
#include "model/fate/fate_evidence.h"

namespace kparse::analysis {

struct RecordField {
  RecordsPlace place;
  Bytes records;
  bool cut = false;                   ///< The records end in a CutBatch.
  model::FateEvidence evidence = {};  ///< As far as it is the same for all batches.
  std::int64_t base_offset = -1;      ///< In the Produce response, or -1. After an error, it need not be final.
  bool needs_whole_batch = false;     ///< The broker must not cut its first batch.
  std::span<const AbortedTransaction> aborted = {};
  std::optional<std::span<const AcquiredRecords::Range>> acquired = {};
};

/// Owns all that its field refers to.
class KeptField {
 public:
  explicit KeptField(const RecordField& field);
  KeptField(const KeptField&) = delete;
  KeptField& operator=(const KeptField&) = delete;
  ~KeptField() = default;

  [[nodiscard]] RecordField& field() noexcept { return field_; }
  /// The memory that it takes, in bytes.
  [[nodiscard]] std::size_t size() const noexcept;

 private:
  std::string bytes_;
  ConversationInfo connection_;
  std::vector<AbortedTransaction> aborted_;
  std::vector<AcquiredRecords::Range> acquired_;
  RecordField field_;
};

}  // namespace kparse::analysis
