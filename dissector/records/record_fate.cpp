// SPDX-License-Identifier: GPL-2.0-or-later
#include "record_fate.h"

#include <algorithm>
#include <utility>

#include "fate_collector.h"
#include "kparse/api_key.h"
#include "kparse/record_walk.h"
#include "listeners.h"
#include "model/consumers/acquired_records.h"
#include "open_capture.h"
#include "protocol/schema/enums.h"

namespace kparse::dissector {
namespace {

using FateSource = model::FateEvidence::Source;

AcquiredRecords& acquired_records() {
  static auto& records = *new AcquiredRecords;
  return records;
}

Response shared_response;
bool is_shared_response_new = false;

const SetEvidence* evidence_of_set(const RecordSet& set) noexcept {
  const std::span sets(set.message->exchange->sets, set.message->exchange->set_count);
  const auto found = std::ranges::lower_bound(sets, set.position, {}, &SetEvidence::position);
  return found != sets.end() && found->position == set.position ? &*found : nullptr;
}

struct CrcResults : RecordSink {
  Batch& batch;

  // Only the messages in an old wrapper have CRCs of their own.
  static bool begin_batch(const Batch& read) noexcept { return read.magic < 2 || read.draft; }
  void end_batch(const Batch& read, const Error& /*error*/) const noexcept {
    batch.crc_checked = read.crc_checked;
    batch.crc_valid = read.crc_valid;
    batch.inner_crc_bad = read.inner_crc_bad;
  }
};

void check_crcs(Batch& batch, Bytes from_its_start) {
  static Scratch& own_scratch = *new Scratch;  // The caller's records are in another.
  const std::size_t size = log_overhead + static_cast<std::size_t>(batch.batch_length);
  if (!batch.readable || size > from_its_start.size()) return;
  RecordOptions options = record_options();
  options.verify_crc = true;
  CrcResults results{{}, batch};
  read_records(from_its_start.first(size), options, own_scratch, results);
}

}  // namespace

const char* RecordFate::remark(packet_info* pinfo) const {
  if (fate == Fate::stored || fate == Fate::delivered) return nullptr;
  const char* const word = fate == Fate::unknown ? "fate unknown" : name_of(fate).data();
  return error == 0 ? word : wmem_strdup_printf(pinfo->pool, "%s: %s", word, error_text(error).c_str());
}

void begin_fates(const Pdu& message, int version, Bytes body) noexcept {
  if (message.api_key != api_key::share_fetch) return;
  shared_response.api = message.api();
  shared_response.version = static_cast<std::int16_t>(version);
  shared_response.body = body;
  shared_response.frame.error.code = message.error;
  is_shared_response_new = true;
}

BatchFate::BatchFate(const RecordSet& set, const Batch& batch, std::uint64_t position, bool is_checked,
                     const packet_info* pinfo)
    : batch_(batch) {
  batch_.position = position;
  if (!is_checked) check_crcs(batch_, set.bytes.subspan(position));
  const Pdu& message = *set.message;
  if (set.position == 0 || message.exchange == nullptr) {
    evidence_.source = FateSource::unmatched;
  } else if (set.produced()) {
    add_produce_evidence(set, pinfo);
  } else if (message.api_key == api_key::share_fetch) {
    evidence_.source = FateSource::share_fetch;
    follower_ = false;
    if (std::exchange(is_shared_response_new, false)) acquired_records().begin_response(shared_response);
    acquired_records().select(set.bytes);
  } else {
    evidence_.source = FateSource::fetch;
    follower_ = message.api_key == api_key::fetch_snapshot ? true : message.exchange->by_follower;
    evidence_.follower = follower_ == true;
    evidence_.listed_as_aborted = is_aborted(set, batch, position);
    if (const SetEvidence* const kept = evidence_of_set(set)) evidence_.fetch_offset = kept->fetch_offset;
  }
}

void BatchFate::add_produce_evidence(const RecordSet& set, const packet_info* pinfo) {
  const SetEvidence* const kept = evidence_of_set(set);
  // Even a damaged batch may yet turn out to be refused.
  const bool may_get_response = set.message->exchange->answer_expected && !PINFO_FD_VISITED(pinfo);
  is_decidable_ = kept != nullptr && (kept->error || !may_get_response);
  if (!is_decidable_) return;
  evidence_.error = kept->error;
  evidence_.has_offset = kept->has_offset;
  evidence_.repeated = kept->repeated;
  // A dissector does not see connections close, so it cannot tell which of several attempts in doubt counts.
  if (!model::is_in_doubt(kept->error, kept->has_offset))
    evidence_.transaction = kept->transaction.outcome();
  else if (kept->idempotent != nullptr && capture()->resends.is_acknowledged(*kept->idempotent))
    evidence_.repeated = true;
}

RecordFate BatchFate::of(const Record& record) const noexcept {
  if (!is_decidable_) return {};
  model::FateEvidence evidence = evidence_;
  if (evidence.source == FateSource::share_fetch) evidence.acquired = acquired_records().contains(record.offset);
  return {model::fate_of(evidence, batch_, record.offset), evidence.error.value_or(0), follower_};
}

}  // namespace kparse::dissector
