// SPDX-License-Identifier: MIT
// Applies a RecordFilter and a count.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/common/entry_limit.h"
#include "analysis/records/record_out.h"
#include "kparse/analysis/listing.h"
#include "kparse/value_decoder.h"

namespace kparse::analysis {

class RecordSelection final : public RecordOut {
 public:
  /// All arguments must outlive this object. Transaction markers are left out without `control_records`.
  RecordSelection(const RecordFilter& filter, bool control_records, EntryLimit& limit, RecordOut& next,
                  ValueDecoder* values = nullptr);

  [[nodiscard]] bool filters() const noexcept;
  /// What the user has to know about records that were left out.
  [[nodiscard]] std::vector<std::string> warnings() const;

  void begin_field(const RecordsPlace& place) override;
  void begin_batch(const Batch& batch) override { next_.begin_batch(batch); }
  void record(const Batch& batch, const Record& record, std::optional<std::int64_t> offset) override;
  void flush() override { next_.flush(); }

 private:
  /// As typed, and the bytes that it stands for if it starts with "0x".
  struct Wanted {
    explicit Wanted(std::string_view typed);
    [[nodiscard]] bool is_whole(Bytes bytes) const noexcept;
    [[nodiscard]] bool is_part(Bytes bytes) const noexcept;

    std::string_view text;
    std::optional<std::string> binary;
  };
  struct WantedHeader {
    std::string_view name;
    std::optional<Wanted> value;
  };

  [[nodiscard]] bool content_matches(const Batch& batch, const Record& record) const;

  const RecordFilter& filter_;
  bool control_records_;
  EntryLimit& limit_;
  RecordOut& next_;
  ValueDecoder* decoder_;
  std::string_view topic_;
  std::vector<Wanted> keys_, values_;
  std::vector<WantedHeader> headers_;
  bool partition_matches_ = true;
  std::uint64_t seen_ = 0, without_offset_ = 0;
};

}  // namespace kparse::analysis
