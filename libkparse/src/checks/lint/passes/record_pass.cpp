// SPDX-License-Identifier: MIT
#include "checks/lint/passes/record_pass.h"

#include <algorithm>
#include <limits>
#include <new>
#include <optional>

#include "kparse/carriers.h"
#include "kparse/record_walk.h"
#include "checks/lint/compression/joined_streams.h"
#include "checks/lint/passes/diagnoses.h"
#include "base/wire/batch_header.h"
#include "model/fate/fate_evidence.h"

namespace kparse::lint {
namespace {

struct RecordPassSink : RecordSink {
  RecordPass& pass;

  bool begin_batch(const Batch& b) noexcept {
    pass.begin_batch(b);
    return true;
  }
  [[gnu::always_inline]] void record(const Batch&, const Record& r) noexcept { pass.add(r, false); }
  void end_batch(const Batch& b, const Error& e) noexcept { pass.end_batch(b, e); }
  void partial(std::uint64_t bytes, std::uint64_t need) noexcept { pass.partial(bytes, need); }
};

/// Is the end of a batch routine that began so, and has no error or wrong CRC? Rules that skip end_batch rely on this.
bool regular(const BatchFacts& f, const Frames& frames) noexcept {
  const Batch& b = f.batch;
  if (b.control || f.records == 0 || f.records != b.count || b.last_offset_delta != f.records - 1) return false;
  if (f.odd_delta_at >= 0 || f.unordered_at >= 0 || f.largest_headers > routine_headers) return false;
  if (b.timestamp_type != TimestampType::CreateTime || b.max_timestamp != f.max_time) return false;
  if (!f.odd_varints.overlong.encoding.empty() || !f.odd_varints.too_big.encoding.empty()) return false;
  if (!f.odd_varints.odd_null.encoding.empty()) return false;
  if (!frames.request) return true;
  // What only a producer is blamed for.
  if (f.empty_values > 0 || f.min_time <= 0 || (b.producer_id >= 0 && b.base_sequence < 0)) return false;
  if (b.transactional && (b.producer_id < 0 || !frames.transactional)) return false;
  if (may_be_seconds(f.max_time)) return false;
  return f.max_time <= frames.request->frame.first.time_ns / 1'000'000 + routine_ahead_hours * 3'600'000;
}

/// What rules see of a batch with a wrong CRC: only the fields that the CRC does not cover, as of an unreadable batch.
Batch without_content(const Batch& damaged) noexcept {
  Batch b;
  b.position = damaged.position;
  b.base_offset = damaged.base_offset;
  b.batch_length = damaged.batch_length;
  b.magic = damaged.magic;
  return b;
}

}  // namespace

RecordPass::RecordPass(Roster& rules, const LintOptions& options, Desk& desk)
    : rules_(rules), desk_(desk), options_(options.records), short_cuts_(options.short_cuts), headers_(rules, desk) {
  summary_ = this;
}

void RecordPass::read() {
  RecordPassSink sink{{}, *this};
  read_records(field_->records, options_, scratch_, sink);
  end_records();
}

void RecordPass::begin_batch(const Batch& b) noexcept try {
  batch_ = &b;
  begin_sums(b);
  if (failed_) return;
  odd_delta_at_ = unordered_at_ = -1;
  odd_delta_ = largest_headers_ = 0;
  highest_ = std::numeric_limits<std::int64_t>::min();
  key_ids_.clear();
  value_ids_.clear();
  damaged_ = model::has_wrong_crc(b);
  if (damaged_ || !b.readable || b.magic != 2 || b.draft || (batches_ > 0 && routine_ == Routine::produce)) routine_ = Routine::no;
  // With a shifted header, the format that the rules would see is wrong.
  if (!b.readable || (b.magic < 2 && b.crc_checked && !b.crc_valid)) [[unlikely]]
    desk_.diagnoses().diagnose_batch(b.position, batches_, &b, {});
  if (damaged_) [[unlikely]] {
    for (Rule* r : rules_.of(Hook::begin_batch)) r->begin_batch(*field_, without_content(b));
    return;
  }
  for (Rule* r : rules_.of(Hook::begin_batch, routine_)) r->begin_batch(*field_, b);
} catch (const std::bad_alloc&) {
  fail();
}

void RecordPass::out_of_step(std::int64_t offset) noexcept {
  const auto delta =
      static_cast<std::int64_t>(static_cast<std::uint64_t>(offset) - static_cast<std::uint64_t>(batch_->base_offset));
  if (delta != records_ && odd_delta_at_ < 0) {
    odd_delta_at_ = records_;
    odd_delta_ = delta;
  }
  if (records_ == 0) return;
  if (offset <= offset_ && unordered_at_ < 0) unordered_at_ = records_;
  highest_ = std::max(highest_, offset_);
}

inline void RecordPass::tell_alike() {
  if (alike_ > 0) headers_.on_alike(*field_, std::exchange(alike_, 0));
  counting_ = false;
}

void RecordPass::headers(const Record& r) noexcept try {
  if (failed_ || damaged_) return;
  largest_headers_ = std::max(largest_headers_, static_cast<std::int32_t>(r.headers.size()));
  if (!rules_.any(header_hooks)) return;
  const bool usual = short_cuts_ && headers_.read_usual(r);
  if (counting_) {
    if (usual && valid_traceparent(headers_.traceparent()) == traceparent_valid_ && count_alike(r)) return;
    tell_alike();
  }
  if (!usual) return headers_.show_any(*field_, *batch_, r);
  headers_.show_usual(*field_, *batch_, r);
  if (records_ >= batch_->count || !headers_.counts_alike(*field_)) return;
  counting_ = true;
  traceparent_valid_ = valid_traceparent(headers_.traceparent());
} catch (const std::bad_alloc&) {
  fail();
}

// Who writes odd ones always does: of much traffic a share tells.
inline bool RecordPass::look_at_numbers() noexcept {
  constexpr std::uint64_t all = 4096, then_one_of = 16;
  return ++looked_at_ <= all || looked_at_ % then_one_of == 0;
}

void RecordPass::end_batch(const Batch& b, const Error& error) noexcept try {
  if (failed_) return;
  // Filler is no fault. Only the batch's header is judged, as if it had not been opened.
  const bool is_filler = error.code == Code::redacted && desk_.conn()->info->redacted;
  std::optional<Error> changed;
  if (error.code == Code::redacted) [[unlikely]] {
    // Outside a redacted copy, the marker is data that no codec can read.
    changed = is_filler ? Error() : Error{.code = Code::corrupt, .limit = error.limit, .offset = error.offset};
  }
  const Error& e = changed ? *changed : error;
  if (e.code == Code::noMemory) return fail();
  tell_alike();
  ++batches_;
  const RecordsSeen& field = *field_;
  const std::uint64_t room = field.records.size() - std::min<std::uint64_t>(b.position, field.records.size());
  const auto size = log_overhead + static_cast<std::uint64_t>(std::max(b.batch_length, 0));
  const bool opened = b.readable && options_.open && !is_filler, any = records_ > 0;
  const bool numbers = opened && b.magic == 2 && !b.draft && look_at_numbers();
  const BatchFacts f{.batch = b,
                     .index = batches_ - 1,
                     .bytes = field.records.last(room).first(std::min(room, size)),
                     .opened = opened,
                     .complete = opened && !e,
                     .records = records_,
                     .last_offset = any ? std::max(highest_, offset_) : -1,
                     .odd_delta_at = odd_delta_at_,
                     .odd_delta = odd_delta_,
                     .unordered_at = unordered_at_,
                     .min_time = any ? min_time_ : 0,
                     .max_time = any ? max_time_ : 0,
                     .negative_time_at = negative_time_at_,
                     .null_keys = null_keys_,
                     .null_values = null_values_,
                     .empty_values = empty_values_,
                     .largest_record = static_cast<std::int64_t>(largest_),
                     .largest_headers = largest_headers_,
                     .key_ids = key_ids_.found() + key_ids_.doubtful() > 0 ? &key_ids_ : nullptr,
                     .value_ids = value_ids_.found() + value_ids_.doubtful() > 0 ? &value_ids_ : nullptr,
                     .odd_varints = numbers ? odd_varints(b.opened, b.count) : OddVarints{}};
  const bool damaged = model::has_wrong_crc(b);
  const bool only_seems_broken = e && !damaged && has_unread_streams(b);
  if (e && !only_seems_broken) [[unlikely]]
    desk_.diagnoses().diagnose_batch(b.position, f.index, &b, e);
  if (e.code == Code::tooLarge || e.code == Code::tooDense) ++skipped_batches_;
  current_ = {&field, &f, &e};
  if (damaged) [[unlikely]] {
    end_damaged_batch(f, e);
  } else {
    const Routine routine = !e && regular(f, desk_.frames()) ? routine_ : Routine::no;
    for (Rule* r : rules_.of(Hook::end_batch, routine, headers_.take_shown())) r->end_batch(field, f, e);
    if (b.codec != Codec::none && !is_filler)
      for (Rule* r : rules_.of(Hook::end_packed_batch)) r->end_packed_batch(field, f, e);
    if (e && !(only_seems_broken && desk_.said_here("KP-JOINED-STREAMS"))) [[unlikely]]
      for (Rule* r : rules_.of(Hook::end_bad_batch)) r->end_bad_batch(field, f, e);
  }
  desk_.diagnoses().end_batch();
  current_ = {};
} catch (const std::bad_alloc&) {
  current_ = {};
  fail();
}

void RecordPass::end_damaged_batch(const BatchFacts& facts, const Error& error) {
  const Batch batch = without_content(facts.batch);
  const BatchFacts hidden{.batch = batch, .index = facts.index, .bytes = facts.bytes, .odd_varints = {}};
  const Error corrupt{.code = Code::corrupt, .limit = Limit::batch};
  for (Rule* r : rules_.of(Hook::end_batch)) r->end_batch(*field_, hidden, corrupt);
  for (Rule* r : rules_.of(Hook::end_bad_batch))
    r->end_bad_batch(*field_, r == crc_rule_ ? facts : hidden, r == crc_rule_ ? error : corrupt);
}

void RecordPass::partial(std::uint64_t bytes, std::uint64_t need) noexcept try {
  if (failed_) return;
  routine_ = Routine::no;
  if (desk_.diagnoses().searches_partial_batch(field_->via) || first_batch_.must_be_whole(desk_, *field_, bytes))
    desk_.diagnoses().diagnose_batch(field_->records.size() - bytes, batches_, nullptr, {});
  current_.field = field_;
  for (Rule* r : rules_.of(Hook::on_partial)) r->on_partial(*field_, bytes, need);
  desk_.diagnoses().end_batch();
  current_ = {};
} catch (const std::bad_alloc&) {
  fail();
}

void RecordPass::end_records() noexcept try {
  if (failed_) return;
  if (batches_ == 0 && routine_ == Routine::produce) routine_ = Routine::no;
  current_.field = field_;
  for (Rule* r : rules_.of(Hook::end_records, routine_)) r->end_records(*field_, batches_);
  current_ = {};
  desk_.diagnoses().end_field();
} catch (const std::bad_alloc&) {
  fail();
}

}  // namespace kparse::lint
