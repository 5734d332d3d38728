// SPDX-License-Identifier: MIT
#include "stream/session/batch_pass.h"

#include <algorithm>
#include <new>
#include <optional>

#include "kparse/record_walk.h"

namespace kparse {
namespace {

struct OwnPass : RecordSink {
  explicit OwnPass(BatchPass& p) noexcept : pass(p) {}
  BatchPass& pass;

  // Control batches are never compressed: opening them costs nothing.
  bool begin_batch(const Batch& b) noexcept {
    pass.begin_batch(b);
    return b.readable && b.control && b.codec == Codec::none;
  }
  void record(const Batch& b, const Record& r) noexcept { pass.record(b, r); }
  void end_batch(const Batch& b, const Error& e) noexcept { pass.end_batch(b, e); }
};

/// Damage may have changed lastOffsetDelta, so a fetched batch proves only the offsets that its count confirms.
Batch with_confirmed_offsets(Batch damaged) noexcept {
  const auto delta = static_cast<std::uint32_t>(damaged.last_offset_delta);
  const std::uint32_t lower = std::min(delta, static_cast<std::uint32_t>(damaged.count) - 1);
  damaged.last_offset_delta = std::max(static_cast<std::int32_t>(lower), 0);
  return damaged;
}

}  // namespace

void BatchPass::begin(const RecordsSeen& seen) noexcept {
  seen_ = &seen;
  heard_ = false;
  records_ = 0;
}

void BatchPass::end() {
  if (!heard_) {
    OwnPass own(*this);
    read_records(seen_->records, RecordOptions(), scratch_, own);
  }
  if (no_memory_) throw_no_memory();
}

void BatchPass::record(const Batch&, const Record& r) noexcept {
  if (control_type_ == -1) control_type_ = r.control_type;
}

void BatchPass::end_batch(const Batch& b, const Error&) noexcept try {
  if (!b.readable || heard_ || no_memory_) return;
  Sequence sequence = Sequence::none;
  if (seen_->via == Via::produce && b.producer_id >= 0)
    sequence = producers_.follow(seen_->topic, seen_->partition, b, Producers::client_of(*conversation_, *request_));
  std::optional<Batch> confirmed;
  if (b.crc_checked && !b.crc_valid && b.magic == 2 && seen_->via != Via::produce) [[unlikely]]
    confirmed = with_confirmed_offsets(b);
  observer_.on_batch({.via = seen_->via,
                      .topic = seen_->topic,
                      .partition = seen_->partition,
                      .batch = confirmed ? *confirmed : b,
                      .records_before = records_,
                      .sequence = sequence,
                      .control_type = control_type_});
  if (b.count > 0) records_ += static_cast<std::uint64_t>(b.count);
} catch (const std::bad_alloc&) {
  no_memory_ = true;
}

}  // namespace kparse
