// SPDX-License-Identifier: MIT
// Finds and diagnoses the broken batches of a message, for callers that do not read its records themselves.
#include <algorithm>

#include "checks/diagnose/diagnoser.h"
#include "kparse/record_walk.h"
#include "protocol/decode/read_fields.h"

namespace kparse::diagnose {
namespace {

constexpr std::size_t max_broken_batches = 16;

/// Collects the diagnoses of one records field.
struct BrokenBatches : RecordSink {
  Diagnoser& diagnoser;
  std::vector<Diagnosis>& found;
  BatchBytes input;
  Bytes field;
  bool produced;
  std::int64_t largest_time = 0;
  bool lost = false;  ///< What follows a batch with a wrong length or header is no batch.

  bool begin_batch(const Batch& /*batch*/) noexcept {
    largest_time = INT64_MIN;
    return !lost && found.size() < max_broken_batches;
  }
  void record(const Batch& /*batch*/, const Record& r) noexcept { largest_time = std::max(largest_time, r.timestamp); }

  void end_batch(const Batch& batch, const Error& error) {
    throw_if_no_memory(error);
    const bool wrong_crc = batch.readable && !batch.draft && batch.crc_checked && !batch.crc_valid;
    input.records = field.subspan(static_cast<std::size_t>(batch.position));
    if (!lost && found.size() < max_broken_batches && (error || wrong_crc)) {
      Diagnosis diagnosis = error ? diagnoser.batch(input, &batch, error) : Diagnosis();
      lost = diagnosis.is_explained() && (wrong_crc || !batch.readable);
      if (wrong_crc && !lost) diagnosis = diagnoser.checksum(input, batch, largest_time);
      add(std::move(diagnosis));
    }
    ++input.index;
  }

  void partial(std::uint64_t bytes, std::uint64_t /*need*/) {
    input.records = field.last(static_cast<std::size_t>(bytes));
    if (produced && !lost && found.size() < max_broken_batches) add(diagnoser.batch(input, nullptr, {}));
  }

  void add(Diagnosis diagnosis) const {
    if (!diagnosis.mistakes.empty()) found.push_back(std::move(diagnosis));
  }
};

}  // namespace

std::vector<Diagnosis> Diagnoser::batches_in(const Message& message, int version, Bytes content, Bytes body,
                                             const RecordOptions& options) {
  std::vector<Diagnosis> found;
  // A slice of a snapshot may begin anywhere.
  if (message.name == "FetchSnapshotResponse") return found;
  std::vector<Bytes> sets;
  (void)read_fields(programs_.require(layout_for(message, version, body)), body, [&sets](const FieldValue& value) {
    if (field(value.node).type == Type::records) sets.push_back(value.bytes);
  });
  Scratch scratch;  // The search uses the other one.
  const BatchBytes input{.message = content, .records = {}, .hidden = 4, .secret = may_hold_secrets(message, content)};
  for (const Bytes field : sets) {
    BrokenBatches sink{{}, *this, found, input, field, message.kind == Kind::request};
    read_records(field, options, scratch, sink);
  }
  return found;
}

}  // namespace kparse::diagnose
