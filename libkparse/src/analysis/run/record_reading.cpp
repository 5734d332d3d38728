// SPDX-License-Identifier: MIT
#include "analysis/run/record_reading.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/common/topic_names.h"
#include "analysis/pipeline/chooser.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/reading.h"
#include "analysis/run/segment_records.h"
#include "kparse/api_key.h"
#include "kparse/record_format.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topic_inference.h"

namespace kparse::analysis {
namespace {

constexpr std::size_t most_outcome_ranges = 1'000'000, most_recent_ranges = 100'000, most_open_transactions = 200'000;

TransactionOutcomes::Writer writer_of(const RecordsPlace& place, const Batch& batch) {
  // Segments of unknown partitions say nothing about each other.
  const bool stands_alone = place.stored && place.partition < 0;
  return TransactionOutcomes::writer_in({place.topic, place.topic_id}, place.partition,
                                        stands_alone ? std::to_string(place.at.file) : place.conversation.server,
                                        batch.producer_id, batch.producer_epoch);
}

int api_key_of(Via via) noexcept {
  if (via == Via::produce) return api_key::produce;
  if (via == Via::fetch) return api_key::fetch;
  return via == Via::share_fetch ? api_key::share_fetch : api_key::fetch_snapshot;
}

bool has_reached_limit(const model::Model& model) noexcept {
  return std::ranges::any_of(model.limits(), [](const auto& limit) { return limit.quota->left_out() > 0; });
}

/// Log segments have no model.
class SegmentOutcomes final : public RecordOut {
 public:
  SegmentOutcomes(TransactionOutcomes& outcomes, const model::Budget& budget)
      : outcomes_(outcomes), most_open_(budget.rows(most_open_transactions)) {}

  void begin_field(const RecordsPlace& place) override { place_.emplace(place); }
  void record(const Batch& /*batch*/, const Record& /*record*/, const RecordCopy& /*copy*/) override {}

  void end_batch(const Batch& batch, const BatchCopy& copy) override {
    // A damaged batch may be a marker, so it must leave a gap.
    if (!place_ || copy.fate == Fate::damaged) return;
    const std::pair begin(place_->at.file, batch.position);
    const bool adjacent = begin == end_;
    end_ = {begin.first, begin.second + detail::log_overhead + static_cast<std::uint64_t>(batch.batch_length)};
    if (!batch.transactional && open_ == 0) return;
    if (open_ >= most_open_) {
      logs_.clear();
      open_ = 0;
    }
    TransactionOutcomes::Writer writer = writer_of(*place_, batch);
    model::LogCursor& log = logs_[{writer.partition, writer.topic, writer.cluster}];
    // Compaction keeps a marker for as long as any record of its transaction. (Kafka's LogCleaner)
    if (adjacent) log.skip_to(batch.base_offset);
    open_ -= log.size();
    const std::optional<model::TxnSpan> ended = log.add(batch);
    open_ += log.size();
    if (ended && (copy.control_type == model::abort_marker || copy.control_type == model::commit_marker))
      outcomes_.add(std::move(writer), *ended, copy.control_type == model::commit_marker);
  }

 private:
  TransactionOutcomes& outcomes_;
  std::size_t most_open_, open_ = 0;
  std::optional<RecordsPlace> place_;
  std::pair<std::uint32_t, std::uint64_t> end_;  ///< The file and the position that follow the previous batch.
  std::map<std::tuple<std::int32_t, std::string, std::string>, model::LogCursor> logs_;
};

}  // namespace

bool selects_field(const Criteria& criteria, const RecordsPlace& place) {
  const int key = api_key_of(place.via);
  return criteria.time(place.at) && criteria.topic({place.topic, place.topic_id}) && criteria.client(place.client_id) &&
         criteria.api(find_api(key), key) && criteria.connection(place.conversation);
}

RecordReading::RecordReading(const std::vector<std::string>& files, const PipelineOptions& pipeline,
                             const RecordOptions& records, bool segments)
    : files_(files),
      pipeline_(pipeline),
      records_(records),
      segments_(segments),
      can_read_again_(can_read_again(pipeline, files)),
      outcomes_(model::Budget::of_bytes(pipeline.memory_budget)
                    .rows(can_read_again_ ? most_outcome_ranges : most_recent_ranges)) {}

OutcomeLookup RecordReading::lookup() {
  return [this](const RecordsPlace& place, const Batch& batch, std::optional<std::int64_t> offset) {
    if (!std::exchange(was_asked_, true) && can_read_again_) read_files();
    TransactionOutcomes::Writer writer = writer_of(place, batch);
    const TransactionOutcome outcome = outcomes_.of(writer, offset, batch.base_sequence);
    if (!model_ || outcome != TransactionOutcome::unknown) return outcome;
    const ConversationInfo& on = place.conversation;
    writer.cluster = kparse::host_of(on.proxied.empty() ? on.client : on.proxied);
    return outcomes_.of(std::move(writer), offset, batch.base_sequence);
  };
}

void RecordReading::read_files() {
  PipelineOptions reading = without_filters(pipeline_);
  reading.split = {};
  reading.diagnostics = nullptr;
  reading.streams = nullptr;
  reading.on_wait = {};
  if (segments_) {
    reading.filter.topics = pipeline_.filter.topics;
    read_segments(reading);
  } else {
    model::Placement placement;
    read_traffic(reading, placement);
    if (placement.late) read_traffic(reading, placement);
  }
  reached_limit_ = reached_limit_ || outcomes_.is_full();
}

void RecordReading::read_segments(const PipelineOptions& reading) {
  SegmentOutcomes logs(outcomes_, model::Budget::of_bytes(reading.memory_budget));
  (void)read_segment_records(files_, reading, {.records = records_, .batches = true}, logs, {}, [] {});
}

// Starts from `placement`, and updates it.
void RecordReading::read_traffic(PipelineOptions reading, model::Placement& placement) {
  Cluster cluster;
  reading.cluster = &cluster;
  model::Model state(cluster, model::Budget::of_bytes(reading.memory_budget));
  state.part<model::Brokers>().start_from(placement);
  state.part<model::TopicInference>();
  outcomes_ = TransactionOutcomes(state.budget().rows(most_outcome_ranges));
  outcomes_.follow(state);
  Summary summary;
  summary.run = read_events(reading, files_, cluster, state.events().entry(), {.in_stages = threads_of(reading) > 1});
  state.part<model::Topics>().learn_names();
  set_topic_names(cluster, &state.part<model::Topics>(), summary);
  placement = model::placement_of(state);
  outcomes_.resolve(summary.topic_names, placement);
  reached_limit_ = has_reached_limit(state);
}

Observer& RecordReading::connect(RecordObserver& observer, const Cluster& cluster) {
  observer_ = &observer;
  observer.reader().set_outcomes(lookup());
  if (can_read_again_) return observer;
  observer.queue().wait_for_outcomes();
  model::Model& model = model_.emplace(cluster, model::Budget::of_bytes(pipeline_.memory_budget));
  model.part<model::Brokers>();
  outcomes_.follow(model, true);
  model.events().add(observer, model::Stage::caller);
  model.events().add(*this);
  return model.events();
}

void RecordReading::end_response(const ConversationInfo& /*connection*/, const Response& response,
                                 const Error& /*error*/) {
  now_ns_ = response.frame.completed.time_ns;
  if (std::exchange(additions_, outcomes_.additions()) == outcomes_.additions()) return;
  observer_->queue().read_decided();
  // Old outcomes go at a moment when nothing needs them, if one comes before the table is full.
  if (outcomes_.is_full()) observer_->queue().read_waiting();
  if (outcomes_.is_filling() && !observer_->queue().has_waiting()) outcomes_.clear();
}

void RecordReading::on_wait() {
  constexpr std::int64_t longest_transaction_ns = 900'000'000'000;  // The default of transaction.max.timeout.ms.
  if (observer_ != nullptr) observer_->queue().read_overdue();
  if (!model_) return;
  model::Expiry& expiry = model_->expiry();
  expiry.idle_ns = longest_transaction_ns;
  if (expiry.advance(now_ns_) && model_->is_filling()) model_->expire(expiry.before_ns());
}

void RecordReading::finish() {
  if (observer_ != nullptr) observer_->queue().finish();
  DiagnosticHandler& diagnostics = diagnostics_of(pipeline_);
  if (segments_ && was_asked_ && !can_read_again_)
    diagnostics.warning(
        "", "a piped log segment cannot be read twice, so the outcomes of its transactions are unknown; name the file");
  if (reached_limit_ || (model_ && outcomes_.additions() > 0 && has_reached_limit(*model_)))
    diagnostics.warning("",
                        "a table was full, so the outcomes of some transactions may be unknown (see --memory-budget)");
  if (observer_ != nullptr && observer_->queue().forgotten() > 0)
    diagnostics.warning("", "a table of producers was full, so some repeated copies may count (see --memory-budget)");
}

}  // namespace kparse::analysis
