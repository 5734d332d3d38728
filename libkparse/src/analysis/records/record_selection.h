// SPDX-License-Identifier: MIT
// Applies a RecordFilter and a count, to records or to batches.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "analysis/common/entry_limit.h"
#include "analysis/common/inferred_names.h"
#include "analysis/records/batch_fates.h"
#include "analysis/records/internal_decoder.h"
#include "kparse/analysis/listing.h"
#include "protocol/dump/record_match.h"

namespace kparse::analysis {

class RecordSelection final : public RecordOut {
 public:
  /// All arguments must outlive this object. `outcomes` is used only for RecordFilter::without_aborted.
  RecordSelection(const ListingOptions& options, EntryLimit& limit, RecordOut& next, const HeaderTypes& header_types,
                  OutcomeLookup outcomes);

  /// False if it would pass everything on.
  [[nodiscard]] bool selects() const noexcept;
  /// What the user has to know about copies that were left out, or whose marks the output cannot show.
  [[nodiscard]] std::vector<std::string> warnings() const;

  void begin_field(const RecordsPlace& place) override;
  void begin_batch(const Batch& batch) override { next_.begin_batch(batch); }
  void record(const Batch& batch, const Record& record, const RecordCopy& copy) override;
  void end_batch(const Batch& batch, const BatchCopy& copy) override;
  void flush() override { next_.flush(); }

 private:
  [[nodiscard]] bool filters_content() const noexcept;
  [[nodiscard]] bool has_content(const Batch& batch, const Record& record);
  /// Decides on a record or a batch whose content matches, and counts it. It has the offsets from `first` to `last`.
  [[nodiscard]] bool admit(const Batch& batch, Fate fate, std::optional<std::int64_t> first, std::int64_t last);
  [[nodiscard]] std::string no_match_text() const;

  const ListingOptions& options_;
  const RecordFilter& filter_;
  EntryLimit& limit_;
  RecordOut& next_;
  RecordMatcher content_, excluded_;
  InternalDecoder internal_{false};
  OutcomeLookup outcomes_;
  bool control_records_;
  bool hides_fate_;  ///< The output cannot show it, and the filter does not select by it.
  std::array<bool, all_fates.size()> wanted_{};

  std::optional<RecordsPlace> place_;
  bool partition_matches_ = true;
  // Of the current batch.
  std::optional<TransactionOutcome> outcome_;
  bool content_matched_ = false;

  std::uint64_t seen_ = 0, without_offset_ = 0, without_outcome_ = 0, listed_unknown_ = 0;
  std::array<std::uint64_t, all_fates.size()> left_out_{};
  InferredNames inferred_;  ///< Those that a template has written.
};

/// The warning of --without-aborted, about records or batches.
[[nodiscard]] std::string kept_without_outcome(std::uint64_t count, bool batches = false);

}  // namespace kparse::analysis
