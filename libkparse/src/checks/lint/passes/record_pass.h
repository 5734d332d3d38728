// SPDX-License-Identifier: MIT
// One pass over the records of a field, for all rules that look at batches, records or their headers.
#pragma once

#include "kparse/compress.h"
#include "kparse/record_listener.h"
#include "protocol/records/record_summary.h"
#include "checks/lint/responses/first_batch.h"
#include "checks/lint/passes/header_pass.h"
#include "checks/lint/passes/outcomes.h"

namespace kparse::lint {

inline constexpr Hooks header_hooks = these(Hook::on_header, Hook::on_null_header, Hook::on_repeated_header);
/// Records are opened where a rule has one of these.
inline constexpr Hooks record_hooks =
    header_hooks | these(Hook::begin_batch, Hook::end_record, Hook::end_batch, Hook::end_bad_batch,
                         Hook::end_packed_batch, Hook::on_partial, Hook::end_records);

[[nodiscard]] constexpr Routine routine_of(Via v) noexcept {
  return v == Via::produce ? Routine::produce : v == Via::fetch ? Routine::fetch : Routine::no;
}

class RecordPass final : public RecordListener, public RecordSummary {
 public:
  RecordPass(Roster&, const LintOptions&, Desk&);

  /// What follows is about this field, which must outlive it.
  void begin(const RecordsSeen& seen) noexcept {
    field_ = &seen;
    batches_ = 0;
    routine_ = routine_of(seen.via);
  }
  /// Opens it; or else whoever does calls these.
  void read();
  void begin_batch(const Batch&) noexcept override;
  void record(const Batch&, const Record& r) noexcept override { add(r, false); }
  void end_batch(const Batch&, const Error&) noexcept override;
  void partial(std::uint64_t bytes, std::uint64_t need) noexcept override;
  void end_records() noexcept override;

  /// Only this rule sees the content of a batch with a wrong CRC. To all others, such a batch is unreadable.
  void set_crc_rule(const Rule* rule) noexcept { crc_rule_ = rule; }
  [[nodiscard]] const JudgedBatch& current() const noexcept { return current_; }

  /// Memory has run out, so no rule is called any more. A RecordListener cannot throw: the linter asks after each frame.
  void fail() noexcept { failed_ = true; }
  [[nodiscard]] bool failed() const noexcept { return failed_; }
  /// Those that the limits for decompression kept from being checked.
  [[nodiscard]] LintLimit skipped_batches() const noexcept { return {{}, "decompressed bytes of a batch", options_.max_batch, skipped_batches_}; }

 private:
  void out_of_step(std::int64_t offset) noexcept override;
  void key_begins_with_zero(Bytes b) noexcept override { key_ids_.add(b, max_time_); }
  void value_begins_with_zero(Bytes b) noexcept override { value_ids_.add(b, max_time_); }
  void headers(const Record&) noexcept override;
  void end_damaged_batch(const BatchFacts& facts, const Error& error);
  void tell_alike();
  bool look_at_numbers() noexcept;

  std::uint64_t skipped_batches_ = 0;
  Roster& rules_;
  const Desk& desk_;
  const RecordOptions options_;
  const bool short_cuts_;
  const RecordsSeen* field_ = nullptr;
  const Batch* batch_ = nullptr;
  const Rule* crc_rule_ = nullptr;
  JudgedBatch current_;
  Routine routine_ = Routine::no;  ///< of the field, so far
  std::int32_t batches_ = 0;
  std::uint64_t looked_at_ = 0;  ///< batches for how their numbers are written
  // As in BatchFacts.
  std::int32_t odd_delta_at_ = -1, unordered_at_ = -1, largest_headers_ = 0;
  std::int64_t odd_delta_ = 0;
  std::int64_t highest_ = 0;  ///< of the offsets that came before one out of step
  bool failed_ = false, damaged_ = false;
  bool traceparent_valid_ = false;  ///< of the records that are alike
  SchemaIds key_ids_, value_ids_;
  HeaderPass headers_;
  Scratch scratch_;
  FirstBatch first_batch_;
};

}  // namespace kparse::lint
