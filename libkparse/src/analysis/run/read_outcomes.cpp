// SPDX-License-Identifier: MIT
#include "analysis/run/read_outcomes.h"

#include <tuple>
#include <utility>

#include "analysis/common/topic_names.h"
#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/run/segment_records.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topic_inference.h"
#include "model/producers/transactions.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t most_outcome_ranges = 1'000'000, most_open_transactions = 200'000;

/// Log segments have no model.
class SegmentOutcomes final : public RecordOut {
 public:
  SegmentOutcomes(TransactionOutcomes& outcomes, const model::Budget& budget)
      : outcomes_(outcomes), most_open_(budget.rows(most_open_transactions)) {}

  void begin_field(const RecordsPlace& place) override { place_.emplace(place); }
  void begin_batch(const Batch& /*batch*/) override {}

  void record(const Batch& batch, const Record& record, std::optional<std::int64_t> /*offset*/) override {
    if (record.index > 0 || !place_ || (!batch.transactional && open_ == 0)) return;
    if (open_ >= most_open_) {
      logs_.clear();
      open_ = 0;
    }
    TransactionOutcomes::Writer writer = TransactionOutcomes::writer_of(*place_, batch);
    model::LogCursor& log = logs_[{writer.partition, writer.topic, writer.cluster}];
    open_ -= log.size();
    const std::optional<model::TxnSpan> ended = log.add(batch);
    open_ += log.size();
    if (ended && (record.control_type == model::abort_marker || record.control_type == model::commit_marker))
      outcomes_.add(std::move(writer), *ended, record.control_type == model::commit_marker);
  }

 private:
  TransactionOutcomes& outcomes_;
  std::size_t most_open_, open_ = 0;
  std::optional<RecordsPlace> place_;
  std::map<std::tuple<std::int32_t, std::string, std::string>, model::LogCursor> logs_;
};

/// Keeps what the model decides.
struct TrafficOutcomes {
  void on_fetched(const model::OutcomeFetched& fetched) {
    add(*fetched.partition, traffic.connection->server(), fetched.batches, fetched.committed);
  }
  void on_ended(const model::TxnEnded& ended) {
    for (const model::TxnWrites& writes : ended.writes)
      if (writes.server != nullptr) add(*writes.partition, writes.server->address, writes, ended.committed);
  }
  void add(const model::Partition& partition, std::string_view server, const model::TxnSpan& batches, bool committed) {
    outcomes.add(TransactionOutcomes::writer_in(partition.topic->ref(), partition.number, server), batches, committed);
  }

  const model::Connections& traffic;
  TransactionOutcomes outcomes;
};

/// Starts from `placement`, and updates it.
TransactionOutcomes outcomes_in_traffic(const std::vector<std::string>& files, PipelineOptions reading,
                                        model::Placement& placement) {
  Cluster cluster;
  reading.cluster = &cluster;
  model::Model state(cluster, model::Budget::of_bytes(reading.memory_budget));
  state.part<model::Brokers>().start_from(placement);
  state.part<model::TopicInference>();
  TrafficOutcomes found{state.part<model::Connections>(),
                        TransactionOutcomes(state.budget().rows(most_outcome_ranges))};
  state.listen<&TrafficOutcomes::on_fetched, &TrafficOutcomes::on_ended>(&found);
  Summary summary;
  summary.run = read_events(reading, files, cluster, state.events().entry());
  state.part<model::Topics>().learn_names();
  set_topic_names(cluster, &state.part<model::Topics>(), summary);
  placement = model::placement_of(state);
  found.outcomes.resolve(summary.topic_names, placement, state.limits());
  return std::move(found.outcomes);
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
    SegmentOutcomes logs(outcomes, budget);
    (void)read_segment_records(files, reading, listing, logs, [] {});
    return outcomes;
  }
  model::Placement placement;
  TransactionOutcomes outcomes = outcomes_in_traffic(files, reading, placement);
  if (placement.late) outcomes = outcomes_in_traffic(files, reading, placement);
  return outcomes;
}

}  // namespace kparse::analysis
