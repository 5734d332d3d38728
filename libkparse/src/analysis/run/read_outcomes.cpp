// SPDX-License-Identifier: MIT
#include "analysis/run/read_outcomes.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/common/topic_names.h"
#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/records/record_observer.h"
#include "analysis/run/segment_records.h"
#include "analysis/transactions/txn_observer.h"
#include "kparse/saturate.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topic_inference.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t most_outcome_ranges = 1'000'000, most_followed_logs = 200'000;

/// Finds outcomes in fetched or stored batches. A producer's next marker ends its transaction (KIP-98).
class LogOutcomes final : public RecordOut {
 public:
  LogOutcomes(TransactionOutcomes& outcomes, const model::Budget& budget)
      : outcomes_(outcomes), most_entries_(budget.rows(most_followed_logs)) {}

  void begin_field(const RecordsPlace& place) override { place_.emplace(place); }
  void begin_batch(const Batch& /*batch*/) override {}

  void record(const Batch& batch, const Record& record, std::optional<std::int64_t> /*offset*/) override {
    if (record.index > 0 || !place_ || (!batch.transactional && logs_.empty())) return;
    if (logs_.size() + open_ >= most_entries_) {
      logs_.clear();
      open_ = 0;
    }
    const TransactionOutcomes::Writer writer = TransactionOutcomes::writer_of(*place_, batch);
    const auto at =
        logs_.try_emplace({place_->conversation.number, writer.partition, writer.topic, writer.cluster}).first;
    Log& log = at->second;
    open_ -= log.open.size();
    // Offsets that were skipped may have had a marker.
    if (batch.base_offset != log.next_offset) log.open.clear();
    log.next_offset = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta} + 1);
    if (batch.transactional) batch.control ? end(log, batch, record) : extend(log, writer, batch);
    open_ += log.open.size();
    if (log.open.empty()) logs_.erase(at);
  }

 private:
  struct Open {
    TransactionOutcomes::Writer writer;
    TransactionOutcomes::Range offsets, sequences;
  };
  /// A partition as one connection reads it.
  struct Log {
    std::int64_t next_offset = -1;
    std::map<std::int64_t, Open> open;  ///< By producer id.
  };

  void extend(Log& log, const TransactionOutcomes::Writer& writer, const Batch& batch) {
    Open& open = log.open[batch.producer_id];
    if (open.writer != writer) open = {writer, {batch.base_offset}, {batch.base_sequence}};
    open.offsets.last = saturated_sum(batch.base_offset, std::int64_t{batch.last_offset_delta});
    open.sequences.last = batch.base_sequence;
    if (aborted_) add(open, txns::Outcome::aborted);
  }

  void end(Log& log, const Batch& batch, const Record& marker) {
    constexpr std::int16_t abort_type = 0, commit_type = 1;
    const auto ended = log.open.extract(batch.producer_id);
    if (ended && marker.control_type == abort_type) add(ended.mapped(), txns::Outcome::aborted);
    if (ended && marker.control_type == commit_type) add(ended.mapped(), txns::Outcome::committed);
  }

  void add(Open& open, txns::Outcome outcome) {
    open.offsets.outcome = open.sequences.outcome = outcome;
    outcomes_.add(open.writer, TransactionOutcomes::Scale::log_offset, open.offsets);
    outcomes_.add(open.writer, TransactionOutcomes::Scale::log_sequence, open.sequences);
  }

  TransactionOutcomes& outcomes_;
  std::size_t most_entries_, open_ = 0;
  std::optional<RecordsPlace> place_;
  std::map<std::tuple<std::uint64_t, std::int32_t, std::string, std::string>, Log> logs_;
};

/// Starts from `placement`, and updates it.
TransactionOutcomes outcomes_in_traffic(const std::vector<std::string>& files, PipelineOptions reading,
                                        const RecordOptions& records, model::Placement& placement) {
  Cluster cluster;
  reading.cluster = &cluster;
  model::Model state(cluster, model::Budget::of_bytes(reading.memory_budget));
  state.part<model::Brokers>().start_from(placement);
  state.part<model::TopicInference>();
  TransactionOutcomes outcomes(state.budget().rows(most_outcome_ranges));
  LogOutcomes logs(outcomes, state.budget());
  RecordObserver fetched(cluster, records, logs);
  fetched.select([](const RecordsPlace& place) { return place.via == Via::fetch || place.via == Via::share_fetch; });
  txns::TxnObserver transactions(state);
  state.events().add(fetched, model::Stage::caller);
  state.events().add(transactions);
  Summary summary;
  summary.run = read_events(reading, files, cluster, state.events().entry());
  Shard& shard = summary.shards.emplace_back();
  set_topic_names(cluster, &state.part<model::Topics>(), summary);
  transactions.finish(summary);
  placement = model::placement_of(state);
  if (shard.transactions) outcomes.resolve(summary.topic_names, placement, *shard.transactions);
  return outcomes;
}

}  // namespace

TransactionOutcomes read_outcomes(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                                  const ListingOptions& listing, bool segments) {
  if (!can_read_twice(pipeline, files)) return TransactionOutcomes();
  PipelineOptions reading = without_filters(pipeline);
  reading.split = {};
  reading.diagnostics = nullptr;
  reading.streams = nullptr;
  if (segments) {
    reading.filter.topics = pipeline.filter.topics;
    const model::Budget budget = model::Budget::of_bytes(pipeline.memory_budget);
    TransactionOutcomes outcomes(budget.rows(most_outcome_ranges));
    LogOutcomes logs(outcomes, budget);
    (void)read_segment_records(files, reading, listing, logs, [] {});
    return outcomes;
  }
  model::Placement placement;
  TransactionOutcomes outcomes = outcomes_in_traffic(files, reading, listing.records, placement);
  if (placement.late) outcomes = outcomes_in_traffic(files, reading, listing.records, placement);
  return outcomes;
}

}  // namespace kparse::analysis
