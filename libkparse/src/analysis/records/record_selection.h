// SPDX-License-Identifier: MIT
// Applies a RecordFilter and a count.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/common/entry_limit.h"
#include "analysis/records/internal_decoder.h"
#include "analysis/records/record_out.h"
#include "analysis/records/transaction_outcomes.h"
#include "kparse/analysis/listing.h"
#include "kparse/value_decoder.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis {

class RecordSelection final : public RecordOut {
 public:
  /// All arguments must outlive this object. Transaction markers are left out without `control_records`.
  RecordSelection(const RecordFilter& filter, bool control_records, EntryLimit& limit, RecordOut& next,
                  ValueDecoder* values = nullptr, const HeaderTypes* header_types = nullptr);

  /// For RecordFilter::without_aborted.
  void set_outcomes(TransactionOutcomes outcomes) { outcomes_ = std::move(outcomes); }

  [[nodiscard]] bool filters() const noexcept;
  /// What the user has to know about records that were left out.
  [[nodiscard]] std::vector<std::string> warnings() const;

  void begin_field(const RecordsPlace& place) override;
  void begin_batch(const Batch& batch) override {
    outcome_.reset();
    next_.begin_batch(batch);
  }
  void set_aborted(bool aborted) override {
    aborted_ = aborted;
    next_.set_aborted(aborted);
  }
  void set_unverified(bool unverified) override { next_.set_unverified(unverified); }
  void set_acquired(bool share_fetched, std::optional<bool> acquired) override {
    next_.set_acquired(share_fetched, acquired);
  }
  void record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) override;
  void flush() override { next_.flush(); }

 private:
  [[nodiscard]] txns::Outcome outcome_of(const Batch& batch, std::optional<std::int64_t> offset);

  const RecordFilter& filter_;
  bool control_records_;
  EntryLimit& limit_;
  RecordOut& next_;
  ValueDecoder* decoder_;
  std::string_view topic_;
  RecordMatcher content_, excluded_;
  InternalDecoder internal_{false};
  TransactionOutcomes outcomes_;
  std::optional<RecordsPlace> place_;     ///< Only with RecordFilter::without_aborted.
  std::optional<txns::Outcome> outcome_;  ///< Of the current batch.
  bool partition_matches_ = true;
  std::uint64_t seen_ = 0, without_offset_ = 0, without_outcome_ = 0;
};

}  // namespace kparse::analysis
