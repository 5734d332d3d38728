// SPDX-License-Identifier: MIT
#include "model/consumers/aborted_batches.h"

#include <algorithm>
#include <utility>

#include "base/support/saturate.h"
#include "kparse/api_key.h"
#include "kparse/node.h"
#include "kparse/record_walk.h"
#include "model/consumers/aborted_transactions.h"
#include "protocol/decode/cut_records.h"
#include "protocol/decode/read_fields.h"

namespace kparse {
namespace {

namespace fetched = node::fetch_response::responses::partitions;

struct AbortedSearch : RecordSink {
  std::vector<const std::uint8_t*>& aborted;
  AbortedTransactions listed{};
  Bytes set{};
  std::uint64_t partial_bytes = 0;

  bool begin_batch(const Batch& batch) {
    if (!batch.transactional) return false;
    const std::int64_t last = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta});
    if (listed.covers(last, batch.producer_id, batch.control)) aborted.push_back(set.data() + batch.position);
    return false;
  }
  void partial(std::uint64_t bytes, std::uint64_t /*need*/) noexcept { partial_bytes = bytes; }

  void read_partition(Bytes records, Scratch& scratch) {
    RecordOptions options;
    options.open = options.verify_crc = false;
    set = records;
    if (!listed.empty()) read_records(records, options, scratch, *this);
    if (partial_bytes > 0) CutBatch(records, std::exchange(partial_bytes, 0)).read(options, scratch, *this);
    listed = {};
  }
};

}  // namespace

AbortedBatches::AbortedBatches()
    : programs_(interest_in({fetched::aborted_transactions::producer_id, fetched::aborted_transactions::first_offset,
                             fetched::records})) {}

bool AbortedBatches::contains(const std::uint8_t* batch) {
  if (message_ == nullptr || message_->api_key != api_key::fetch || message_->kind != Kind::response) return false;
  if (!std::exchange(searched_, true)) search();
  return std::binary_search(aborted_.begin(), aborted_.end(), batch);
}

void AbortedBatches::search() {
  aborted_.clear();
  AbortedSearch partition{{}, aborted_};
  std::int64_t producer = -1;
  const Program& program = programs_.require(layout_for(*message_, version_, body_));
  const Error error = read_fields(program, body_, [&](const FieldValue& value) {
    if (value.node == fetched::aborted_transactions::producer_id) producer = value.number;
    if (value.node == fetched::aborted_transactions::first_offset) partition.listed.add(value.number, producer);
    if (value.node == fetched::records) partition.read_partition(value.bytes, scratch_);
  });
  throw_if_no_memory(error);
  if (const CutRecords cut = cut_records(body_, error)) partition.read_partition(cut.bytes, scratch_);
}

}  // namespace kparse
