// SPDX-License-Identifier: MIT
// The analyzers that AnalyzerOptions asks for, and how they are wired to each other.
//
// With a filter on clients, groups, topics or APIs, one set of analyzers counts the selected messages. A second set
// runs the trackers and rules on all messages, and fills Summary::unselected. Concern then decides what to show of it.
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
#include <span>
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

/// Makes a further analyzer, which adds itself to the model that it is given, beside the analyzers of these options.
/// `unselected`: that model is the one of Summary::unselected.
using Extension = std::function<std::unique_ptr<Analyzer>(Model&, const AnalyzerOptions&, bool unselected)>;

/// Pipeline::run() with such an analyzer. Throws std::bad_alloc.
Status run_extended(const std::vector<std::string>& files, const PipelineOptions& options,
                    const AnalyzerOptions& analyzers, const Extension& extension, Summary& summary);

class Analyzers {  // NOLINT(clang-analyzer-optin.performance.Padding): later members are built from earlier ones
 public:
  /// `pipeline` and `cluster` must outlive this object. `reads_files`: the packets are neither live nor fed.
  /// `lint_apis`: a filter on APIs for lint alone.
  Analyzers(const AnalyzerOptions& options, const PipelineOptions& pipeline, const Cluster& cluster, bool reads_files,
            const Extension& extension = {}, const std::vector<std::string>& lint_apis = {});
  Analyzers(const Analyzers&) = delete;
  Analyzers& operator=(const Analyzers&) = delete;
  ~Analyzers();

  /// What the EventSource is to be constructed with.
  [[nodiscard]] Observer& observer() noexcept { return *entry_; }
  [[nodiscard]] const PipelineOptions& pipeline_options() const noexcept { return reading_; }
  [[nodiscard]] const EventOptions& event_options() const noexcept { return event_options_; }

  /// After finish(): what a second reading must know to keep clusters apart. Summary::unselected has the second entry.
  [[nodiscard]] std::vector<model::Placement> placements();
  /// Call it before the first event.
  void start_from(std::span<const model::Placement> placements);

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

  template <class T, class... Arguments>
  T& add(Arguments&&... arguments);
  void add_unselected(const AnalyzerOptions& options, bool reads_files, const Extension& extension);
  void connect_unselected();
  void add_lint(const AnalyzerOptions& options, bool apart);
  Model& add_lint_model(const AnalyzerOptions& options);
  void connect_lint_model();
  void choose_rows(const AnalyzerOptions& options, const PipelineOptions& pipeline);
  void add_trace(const AnalyzerOptions& options, const FilterOptions& filter);
  void add_report(const AnalyzerOptions& options);
  [[nodiscard]] Summary begin_summary(RunStats run) const;
  void add_findings(const lint::Engine& linter, std::vector<Finding> findings, Summary& summary) const;
  [[nodiscard]] RunStats unselected_run(RunStats run) const;

  PipelineOptions reading_;
  EventOptions event_options_;
  std::unique_ptr<RowChoice> choice_;  ///< If the filters choose rows of the result, and hide no message.
  Model model_;
  Observer* entry_ = nullptr;
  std::optional<Cluster> lint_cluster_;  ///< If lint has a lane of its own.
  std::optional<Model> lint_model_;      ///< If it could have one, given more threads.
  std::optional<Filter> lint_filter_;    ///< In front of that model.
  Wanting all_wanted_;
  model::Connections* traffic_ = nullptr;  ///< Only for analyzers that follow the clock.
  std::optional<lint::Engine> linter_;
  const model::Topics* topics_ = nullptr;  ///< Null unless names are inferred.
  std::optional<lint::StuckFetches> stuck_fetches_;
  std::vector<std::unique_ptr<Analyzer>> own_;
  std::vector<Analyzer*> all_;
  incidents::IncidentAnalyzer* incidents_ = nullptr;
  std::optional<RequestCount> requests_;
  /// These make Summary::unselected.
  PipelineOptions unselected_reading_;
  std::unique_ptr<SelectedFindings> selected_findings_;
  std::unique_ptr<Analyzers> unselected_;
  bool warned_of_expiry_ = false;
  bool only_lints_ = false;  ///< Then the summary is no report, and its findings may quote records.
};

}  // namespace kparse::analysis
