// SPDX-License-Identifier: MIT
// The analyzers that AnalyzerOptions asks for, and how they are wired to each other.
//
// With a filter on clients, groups, topics or APIs, the model still gets every event:
//
//     events -> Model -+-> trackers, rules and details -> Concern chooses among their results
//                      +-> Filter -> counters
//
// If histograms are enough, a custom analyzer will do (samples/code/produce_latency.cpp). To add a built-in analyzer:
// 1. Add its result to Summary if the results of different connections can be added up, and to Shard otherwise. Then
//    store it, as saved/stored.h explains.
// 2. Derive a final class from Analyzer, in a new folder of libkparse/src/analysis. Give every table a TableLimit, and
//    include open connections in snapshot().
// 3. Add a member to AnalyzerOptions, and create the analyzer in analyzers.cpp.
// 4. Write describe() for its fields and compose() for its text, and call them from render.cpp.
// 5. List it in tests/project/layers/layers.txt and tests/analysis/api/support.cpp.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/common/model.h"
#include "analysis/details/detail_observer.h"
#include "analysis/pipeline/event_source.h"
#include "analysis/pipeline/filter.h"
#include "checks/lint/engine/engine.h"
#include "kparse/analysis/pipeline.h"
#include "model/cluster/placement.h"

namespace kparse::analysis {

namespace incidents {
class IncidentAnalyzer;
}
class RowChoice;
class SelectedFindings;

/// Why these analyzers cannot run with this filter. Empty if they can.
[[nodiscard]] std::string wrong_with(const AnalyzerOptions& options, const FilterOptions& filter);

/// Makes a further analyzer, which adds itself to the model that it is given.
using Extension = std::function<std::unique_ptr<Analyzer>(Model&)>;

/// Pipeline::run() with such an analyzer. Throws std::bad_alloc.
Status run_extended(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, const Extension& extension, Summary& summary);

class Analyzers {  // NOLINT(clang-analyzer-optin.performance.Padding): later members are built from earlier ones
 public:
  /// `pipeline` and `cluster` must outlive this object. `reads_files`: the packets are neither live nor fed.
  /// If there are `files`, they are the input, and must outlive it too.
  Analyzers(const AnalyzerOptions& options, const PipelineOptions& pipeline, Cluster& cluster, bool reads_files,
            const Extension& extension = {}, const std::vector<std::string>* files = nullptr);
  Analyzers(const Analyzers&) = delete;
  Analyzers& operator=(const Analyzers&) = delete;
  ~Analyzers();

  /// What the EventSource is to be constructed with. It leads through an ObserverSet to each analyzer, such as
  /// report::ReportObserver.
  [[nodiscard]] Observer& observer() noexcept { return *entry_; }
  [[nodiscard]] const PipelineOptions& pipeline_options() const noexcept { return reading_; }
  [[nodiscard]] const EventOptions& event_options() const noexcept { return event_options_; }

  /// After finish(): what a second reading must know to keep clusters apart.
  [[nodiscard]] model::Placement placement() { return model::placement_of(model_); }
  /// Call it before the first event.
  void start_from(const model::Placement& placement);
  /// Keeps the finding listener from what two clocks can feign. `events` must last until finish().
  void watch_clocks(const EventSource& events);

  void tick(std::int64_t time_ns);
  /// Drops what is idle, if that is due. See AnalyzerOptions::expires_after_ns.
  void expire(std::int64_t time_ns, EventSource& events);
  /// Whether lint or the trackers of events have had no room for something.
  [[nodiscard]] bool has_full_table() const;
  [[nodiscard]] Summary snapshot(RunStats run) const;
  [[nodiscard]] Summary finish(RunStats run);

 private:
  /// Makes a model want further events.
  struct Wanting final : Observer {
    [[nodiscard]] Wants wants() const noexcept override { return events; }
    Wants events = Wants::basics;
  };

  struct RequestCount final : Observer {
    void begin_request(const ConversationInfo& /*c*/, const Request& r) override { count += r.header_whole ? 1 : 0; }
    std::uint64_t count = 0;
  };

  /// Keeps the records from a report that is needed only for its brokers and its counts of messages.
  struct WithoutRecords final : ForwardingObserver {
    using ForwardingObserver::ForwardingObserver;
    void on_records(const RecordsSeen& /*seen*/) override {}
    void on_partition(const PartitionSeen& /*seen*/) override {}
  };

  struct Entry {
    Analyzer* analyzer;
    bool unselected;  ///< Its results go into Summary::unselected.
  };

  /// The observers of the messages that the filters select.
  [[nodiscard]] model::ObserverSet& selected() noexcept { return filter_ ? selected_ : model_.events(); }
  /// Makes an analyzer that is not connected to any events yet.
  template <class T, class... Arguments>
  T& make(bool unselected, Arguments&&... arguments);
  /// For one that gets all messages.
  template <class T, class... Arguments>
  T& add(Arguments&&... arguments);
  /// For one that gets the selected messages.
  template <class T, class... Arguments>
  T& add_counter(Arguments&&... arguments);
  /// For one that gets all messages, and whose results go into Summary::unselected if there is a selection.
  template <class T, class... Arguments>
  T& add_unselected(Arguments&&... arguments);
  void select_after_model(const AnalyzerOptions& options, const PipelineOptions& pipeline);
  void add_unselected_counters(const AnalyzerOptions& options, const FilterOptions& filter);
  void add_lint(const AnalyzerOptions& options, const FilterOptions& filter, bool reads_files);
  Model& add_lint_model(const AnalyzerOptions& options, bool own_lane);
  void connect_lint_model();
  void choose_rows(const AnalyzerOptions& options, const PipelineOptions& pipeline);
  void add_trace(const AnalyzerOptions& options, const FilterOptions& filter);
  void add_report(const AnalyzerOptions& options);
  [[nodiscard]] Summary begin_summary(RunStats run) const;
  void add_findings(const lint::Engine& linter, std::vector<Finding> findings, Summary& summary) const;
  [[nodiscard]] RunStats unselected_run(RunStats run) const;
  void end_summary(Summary& summary) const;

  PipelineOptions reading_;
  EventOptions event_options_;
  std::unique_ptr<RowChoice> choice_;  ///< If the filters choose rows of the result, and hide no message.
  Model model_;
  Observer* entry_ = nullptr;
  model::ObserverSet selected_;
  std::optional<Filter> filter_;  ///< Between the model and `selected_`.
  std::optional<WithoutRecords> without_records_;
  std::unique_ptr<SelectedFindings> selected_findings_;
  std::optional<Cluster> lint_cluster_;  ///< If lint has a lane of its own.
  std::optional<Model> lint_model_;      ///< If it could have one, given more threads.
  std::optional<Filter> lint_filter_;    ///< In front of that model.
  Wanting all_wanted_;
  model::Connections* traffic_ = nullptr;  ///< Only for analyzers that follow the clock.
  std::optional<lint::Engine> linter_;
  const model::Topics* topics_ = nullptr;  ///< Null unless names are inferred.
  std::optional<lint::StuckFetches> stuck_fetches_;
  std::vector<std::unique_ptr<Analyzer>> own_;
  std::vector<Entry> all_;
  incidents::IncidentAnalyzer* incidents_ = nullptr;
  std::optional<RequestCount> requests_;
  bool warned_of_expiry_ = false;
  bool only_lints_ = false;  ///< Then the summary is no report, and its findings may quote records.
};

}  // namespace kparse::analysis
