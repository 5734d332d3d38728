// SPDX-License-Identifier: MIT
#include "analysis/records/field_reader.h"

#include "kparse/record_walk.h"
#include "model/consumers/aborted_transactions.h"
#include "protocol/decode/cut_records.h"
#include "protocol/records/cut_batch.h"
#include "protocol/records/first_batch.h"

namespace kparse::analysis {
namespace {

/// An outcome can be costly to find, so it is asked for only where it matters.
bool depends_on_outcome(const model::FateEvidence& evidence, const Batch& batch) noexcept {
  if (!batch.transactional || batch.control || evidence.source != model::FateEvidence::Source::produce) return false;
  return model::fate_of(evidence, batch, 0) == Fate::unknown;
}

std::optional<std::int64_t> assigned_offset(const RecordField& field) noexcept {
  return field.evidence.error == 0 && field.base_offset >= 0 ? std::optional(field.base_offset) : std::nullopt;
}

}  // namespace

struct FieldReader::Sink : RecordSink {
  Sink(FieldReader& owner, const RecordField& read) : reader(owner), field(read) {}

  bool begin_batch(const Batch& batch) {
    if (hidden) return true;
    ++reader.batches_;
    if (batch.transactional) [[unlikely]] {
      fates.begin(with_transaction(batch), batch, assigned, cut);
    } else {
      fates.begin(field.evidence, batch, assigned, cut);
    }
    reader.out_.begin_batch(batch);
    return true;
  }
  void record(const Batch& batch, const Record& record) {
    ++records;
    if (hidden) return;
    if (field.acquired) [[unlikely]]
      fates.set_acquired(AcquiredRecords::contains(field.acquired, record.offset));
    reader.out_.record(batch, record, fates.next(batch, record));
  }
  void end_batch(const Batch& batch, const Error& error) {
    throw_if_no_memory(error);
    if (hidden) return;
    const BatchCopy& copy = fates.end(batch, error);
    if (assigned) assigned = copy.next_offset;
    reader.out_.end_batch(batch, copy);
    UnreadBatches& unread = reader.unread_;
    if (cut) return;
    if (error.code == Code::redacted) {
      ++unread.redacted;
    } else if (error) {
      count_malformed(error);
    } else if (model::has_wrong_crc(batch) && unread.wrong_crcs++ == 0) {
      unread.wrong_crc_at = field.place.at;
    }
  }
  // Only a Fetch response may be cut at its size limit.
  void partial(std::uint64_t bytes, std::uint64_t need) {
    const bool is_first = field.needs_whole_batch && bytes == field.records.size();
    const bool fetched = field.place.via == Via::fetch || field.place.via == Via::share_fetch;
    if (!fetched || (is_first && !is_conversion_padding(field.records)))
      count_malformed({.code = Code::truncated, .limit = Limit::batch, .need = need, .have = bytes});
  }

  void count_malformed(const Error& error) noexcept {
    if (reader.unread_.malformed++ > 0) return;
    reader.unread_.error = error;
    reader.unread_.malformed_at = field.place.at;
  }
  [[gnu::noinline]] model::FateEvidence with_transaction(const Batch& batch) {
    model::FateEvidence evidence = field.evidence;
    if (!listed && !field.aborted.empty()) {
      listed.emplace();
      for (const AbortedTransaction& entry : field.aborted) listed->add(entry.first_offset, entry.producer_id);
    }
    const std::int64_t last = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta});
    evidence.listed_as_aborted = listed && listed->covers(last, batch.producer_id, batch.control);
    if (reader.outcomes_ && depends_on_outcome(evidence, batch))
      evidence.transaction = reader.outcomes_(field.place, batch, assigned);
    return evidence;
  }

  FieldReader& reader;
  const RecordField& field;
  std::optional<std::int64_t> assigned = assigned_offset(field);  ///< To the next produced batch.
  std::optional<AbortedTransactions> listed;
  BatchFates fates;
  std::uint64_t records = 0;
  bool cut = false;     ///< It is reading the CutBatch.
  bool hidden = false;  ///< Its records are only counted.
};

void FieldReader::read(const RecordField& field) {
  out_.begin_field(field.place);
  Sink sink(*this, field);
  read_records(field.cut ? CutRecords{field.records}.whole_batches() : field.records, options_, scratch_, sink);
  if (field.cut) read_cut(field, sink);
}

void FieldReader::read_cut(const RecordField& field, Sink& sink) {
  const CutBatch batch(field.records, field.records.size() - CutRecords{field.records}.whole_batches().size());
  sink.cut = true;
  sink.hidden = !unverified_;
  sink.records = 0;
  batch.read(options_, scratch_, sink);
  if (unread_.cut++ == 0) unread_.cut_at = field.place.at;
  unread_.cut_records += sink.records;
  if (!batch.remark(sink.records).empty()) ++unread_.cut_and_compressed;
}

bool FieldReader::lacks_outcome(const RecordField& field) const {
  if (!outcomes_ || field.place.via != Via::produce || !has_batch_header(field.records)) return false;
  const Batch batch = detail::sound_batch(field.records, 0, {.verify_crc = false});
  return depends_on_outcome(field.evidence, batch) &&
         outcomes_(field.place, batch, assigned_offset(field)) == TransactionOutcome::unknown;
}

}  // namespace kparse::analysis
