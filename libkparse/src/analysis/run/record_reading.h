// SPDX-License-Identifier: MIT
// Finds the outcomes of transactions for a listing of records. An outcome comes after the records that it decides.
//
// Files are read once more, when the first outcome is asked for. A pipe or a live source feeds a model as well, and the
// records wait for it in the observer's FieldQueue.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/pipeline/matching.h"
#include "analysis/records/record_observer.h"  // IWYU pragma: export
#include "kparse/analysis/listing.h"

namespace kparse::analysis {

/// Produced records wait for their response, so the current event says nothing about them.
[[nodiscard]] bool selects_field(const Criteria& criteria, const RecordsPlace& place);

/// The filters of the options do not apply to the evidence.
class RecordReading final : public Observer {
 public:
  /// The arguments must outlive this object. With `segments`, the files are log segments.
  RecordReading(const std::vector<std::string>& files, const PipelineOptions& pipeline, const RecordOptions& records,
                bool segments = false);

  /// It refers to this object.
  [[nodiscard]] OutcomeLookup lookup();
  /// Gives `observer` the outcomes, and returns what must get all events in its place. `cluster` is theirs.
  [[nodiscard]] Observer& connect(RecordObserver& observer, const Cluster& cluster);
  /// For PipelineOptions::on_wait.
  void on_wait();
  /// After the last event: passes on the records that still wait, and warns of the limits that hid evidence.
  void finish();

  void end_response(const ConversationInfo& connection, const Response& response, const Error& error) override;

 private:
  void read_files();
  void read_segments(const PipelineOptions& reading);
  void read_traffic(PipelineOptions reading, model::Placement& placement);

  const std::vector<std::string>& files_;
  const PipelineOptions& pipeline_;
  RecordOptions records_;
  bool segments_, can_read_again_, was_asked_ = false, reached_limit_ = false;
  TransactionOutcomes outcomes_;
  RecordObserver* observer_ = nullptr;
  std::optional<model::Model> model_;  ///< Of input that is read only once.
  std::uint64_t additions_ = 0;        ///< To `outcomes_`, when the queue last looked.
  std::int64_t now_ns_ = 0;
};

}  // namespace kparse::analysis
