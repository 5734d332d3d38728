// SPDX-License-Identifier: MIT
#include "analysis/run/analyzers.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "analysis/audit/audit_observer.h"
#include "analysis/common/selection.h"
#include "analysis/common/topic_names.h"
#include "analysis/details/network_observer.h"
#include "analysis/findings/findings_out.h"
#include "analysis/findings/report_form.h"
#include "analysis/groups/group_observer.h"
#include "analysis/incidents/incident_analyzer.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/pipeline/reading.h"
#include "analysis/pipeline/selected_traffic.h"
#include "analysis/report/filler.h"
#include "analysis/report/headers/copy_analyzer.h"
#include "analysis/report/report_observer.h"
#include "analysis/report/schema_analyzer.h"
#include "analysis/report/tls_estimates.h"
#include "analysis/run/fate_counter.h"
#include "analysis/run/message_counter.h"
#include "analysis/run/relation_tracker.h"
#include "analysis/run/row_choice.h"
#include "analysis/run/selected_findings.h"
#include "analysis/run/selected_rows.h"
#include "analysis/timeline/timeline_analyzer.h"
#include "analysis/trace/trace_observer.h"
#include "analysis/transactions/txn_observer.h"
#include "base/support/format.h"
#include "model/cluster/brokers.h"
#include "model/cluster/routing.h"
#include "model/cluster/topic_inference.h"
#include "model/network/estimates.h"

namespace kparse::analysis {
namespace {

int count_analyzers(const AnalyzerOptions& o) {
  int count = 0;
  for (const bool chosen : {o.report, o.incidents, o.timeline, o.groups, o.transactions, o.details, o.audit,
                            o.trace.has_value(), o.lint.has_value(), !o.custom.empty(), !o.observers.empty()})
    count += chosen ? 1 : 0;
  return count;
}

/// Whether results refer to the model's entities until the end.
bool keeps_history(const AnalyzerOptions& o) {
  return o.report || o.groups || o.transactions || o.details || o.audit || o.trace;
}

/// Trace reads no drafts.
trace::Options with_limits(trace::Options options, const RecordOptions& records) {
  options.records = {.max_batch = records.max_batch, .max_ratio = records.max_ratio, .values = records.values};
  return options;
}

/// The analysis runs beside callbacks such as on_progress, so it must not touch the caller's code or data.
bool shares_with_caller(const AnalyzerOptions& o, const PipelineOptions& pipeline) noexcept {
  return !o.custom.empty() || !o.observers.empty() || o.finding_listener != nullptr || o.records.draft != nullptr ||
         o.records.values != nullptr || pipeline.streams != nullptr || pipeline.cluster != nullptr;
}

/// Whether lint can run beside the other analyzers, and gains from that. It then has a model of its own for any number
/// of threads: analyzers that share a model also share its limits, and the results must not depend on the threads.
bool lint_runs_apart(const AnalyzerOptions& o, const PipelineOptions& pipeline) noexcept {
  return o.lint && (o.incidents || o.timeline) && o.expires_after_ns == 0 && !shares_with_caller(o, pipeline) &&
         !has_filters(pipeline) && !pipeline.names_first;
}

/// Whether the model needs messages that the filter drops. Lint and the audit judge just the APIs that are selected.
bool hides_evidence(const AnalyzerOptions& o, const FilterOptions& filter) noexcept {
  const bool by_name = !filter.clients.empty() || !filter.groups.empty() || !filter.topics.empty();
  return ((o.incidents || o.timeline || o.details) && selects_messages(filter)) || ((o.lint || o.audit) && by_name);
}

bool chooses_rows(const AnalyzerOptions& o, const PipelineOptions& pipeline) {
  if (!has_filters(pipeline) || count_analyzers(o) != 1) return false;
  if (o.trace) return o.trace->topics.empty() || pipeline.filter.topics.empty();
  return o.groups || o.transactions || (o.report && o.filters_only_records);
}

/// Lint knows only the names that messages state.
std::vector<Finding> with_names(std::vector<Finding> findings, const TopicNames& inferred) {
  return inferred.empty() ? std::move(findings) : merge_named(std::move(findings), inferred);
}

Stamp last_packet(const RunStats& run) noexcept {
  Stamp end;
  for (std::size_t i = 0; i < run.inputs.size(); ++i) {
    const capture::FileInfo& file = run.inputs[i];
    if (file.last_time && (end.packet == 0 || *file.last_time >= end.time_ns))
      end = {.time_ns = *file.last_time, .packet = file.packets, .file = static_cast<std::uint32_t>(i)};
  }
  return end;
}

}  // namespace

std::string wrong_with(const AnalyzerOptions& options, const FilterOptions& filter) {
  if (std::ranges::count(options.custom, nullptr) + std::ranges::count(options.observers, nullptr) > 0)
    return "an analyzer or observer is null";
  if (options.trace && options.trace->delays_only) return "trace::Options::delays_only is for AnalyzerOptions::details";
  if (options.timeline && !options.report) return "`timeline` needs `report`";
  if (options.expires_after_ns < 0 || options.expires_after_ns > capture::max_time_ns)
    return "`expires_after_ns` is out of range";
  if (options.expires_after_ns > 0 && keeps_history(options))
    return "`expires_after_ns` is only for `lint` and `incidents`: set `report` to false";
  // These two apply the filter themselves, because they need messages that it would drop.
  if (count_analyzers(options) > 1) {
    if (options.groups && !filter.groups.empty())
      return "with a filter on groups, `groups` must be the only analyzer: set `report` to false";
    if (options.trace && options.trace->topics.empty() && !filter.topics.empty())
      return "with a filter on topics, `trace` must be the only analyzer: set `report` to false";
  }
  return options.lint ? wrong_with(*options.lint) : std::string();
}

template <class T, class... Arguments>
T& Analyzers::make(bool unselected, Arguments&&... arguments) {
  // std::make_unique<T> would compile each analyzer's destructor here again.
  T& analyzer = *new T(std::forward<Arguments>(arguments)...);
  own_.push_back(decltype(own_)::value_type(&analyzer));
  all_.push_back({&analyzer, unselected});
  return analyzer;
}

template <class T, class... Arguments>
T& Analyzers::add(Arguments&&... arguments) {
  T& analyzer = make<T>(false, std::forward<Arguments>(arguments)...);
  model_.events().add(analyzer);
  return analyzer;
}

template <class T, class... Arguments>
T& Analyzers::add_counter(Arguments&&... arguments) {
  T& analyzer = make<T>(false, std::forward<Arguments>(arguments)...);
  if (choice_ && std::is_same_v<T, report::ReportObserver>) {
    selected().add(choice_->only_records_for(analyzer));
  } else {
    selected().add(analyzer);
  }
  return analyzer;
}

template <class T, class... Arguments>
T& Analyzers::add_unselected(Arguments&&... arguments) {
  T& analyzer = make<T>(filter_.has_value(), std::forward<Arguments>(arguments)...);
  model_.events().add(analyzer);
  return analyzer;
}

Analyzers::Analyzers(const AnalyzerOptions& options, const PipelineOptions& pipeline, Cluster& cluster,
                     bool reads_files, const Extension& extension, const std::vector<std::string>* files)
    : reading_(pipeline), model_(cluster, model::Budget::of_bytes(pipeline.memory_budget)) {
  model_.expiry().idle_ns = options.expires_after_ns;
  event_options_.as_given = &pipeline;
  event_options_.needs_names = options.lint || !options.custom.empty() || !options.observers.empty() || extension;
  event_options_.reads_drafts = options.records.draft != nullptr;
  event_options_.in_stages = reads_files && threads_of(pipeline) > 1 && !shares_with_caller(options, pipeline);
  if (!extension && chooses_rows(options, pipeline)) choose_rows(options, pipeline);
  if (hides_evidence(options, pipeline.filter)) select_after_model(options, pipeline);

  // The order matters. Your own observers, linters and trace must know which field the records are in before the
  // report passes on its batches.
  for (Analyzer* analyzer : options.custom) selected().add(*analyzer, model::Stage::caller);
  for (Observer* observer : options.observers) selected().add(*observer, model::Stage::caller);
  if (options.details) stuck_fetches_.emplace(model_, options.lint.value_or(LintOptions()));
  if (options.lint || options.incidents) selected().add(requests_.emplace(RequestCount()), model::Stage::caller);
  if (options.lint) add_lint(options, pipeline.filter, reads_files);
  if (options.incidents || options.timeline) traffic_ = &model_.part<model::Connections>();
  if (options.lint || options.incidents || options.timeline || options.details)
    model_.part<model::Brokers>().set_given_ports(pipeline.ports.ranges());
  if (options.incidents || options.timeline || options.details || options.groups || options.transactions ||
      options.trace || options.infer_names) {
    model_.part<model::TopicInference>();
    topics_ = &model_.part<model::Topics>();
  }
  if (options.trace) add_trace(options, pipeline.filter);
  if (options.details) add<trace::TraceObserver>(model_, with_limits({.delays_only = true}, options.records));
  if (filter_) {
    add_unselected_counters(options, pipeline.filter);
    model_.events().add(filter_.value());
  }
  if (options.report) add_report(options);
  if (options.report && options.header_fates && files != nullptr) {
    own_.push_back(
        make_fate_counter(model_, cluster, *files, pipeline, options.records, choice_ ? &choice_->chosen() : nullptr));
    all_.push_back({own_.back().get(), false});
  }
  if (options.groups || options.details) {
    // The ends of a group's partitions are in messages that do not name the group.
    if (options.groups) reading_.filter.groups.clear();
    add<groups::GroupObserver>(model_, options.groups ? pipeline.filter.groups : std::vector<std::string>());
  }
  if (options.transactions || options.details) add<txns::TxnObserver>(model_);
  if (stuck_fetches_) add<details::DetailObserver>(model_, &*stuck_fetches_);
  if (options.details || options.timeline) add<details::NetworkObserver>(model_);
  if (options.audit) add_counter<audit::AuditObserver>(model_);
  if ((options.lint || options.audit) && !options.report) add_counter<MessageCounter>();
  if (options.incidents) {
    incidents_ = &add_unselected<incidents::IncidentAnalyzer>(model_, reading_.split.shards > 1, options.max_lag_ns,
                                                              reading_.from_ns);
  }
  if (options.records.open && ((options.report && !filter_) || (linter_ && linter_->opens_records())))
    event_options_.opens = options.records;
  if (extension) all_.push_back({own_.emplace_back(extension(model_)).get(), false});
  if (lint_model_) connect_lint_model();
  for (Analyzer* analyzer : options.custom) all_.push_back({analyzer, false});
  entry_ = choice_ ? &choice_->in_front_of(model_.events().entry()) : &model_.events().entry();
}

Analyzers::~Analyzers() = default;

void Analyzers::select_after_model(const AnalyzerOptions& options, const PipelineOptions& pipeline) {
  const FilterOptions& filter = pipeline.filter;
  reading_.filter = {.hosts = filter.hosts, .conversations = filter.conversations};
  if (options.audit && !options.incidents && !options.timeline && !options.details) reading_.filter.apis = filter.apis;
  if (!filter.topics.empty()) reading_.names_first = event_options_.needs_names = true;
  event_options_.later_filter = &filter_.emplace(pipeline, model_.cluster(), selected_, true);
  model_.part<Selection>().limit_to(selected_);
  // Other analyzers need its results for their own, so it comes first.
  const RelationTracker& relations = add_unselected<RelationTracker>(model_);
  if (options.finding_listener == nullptr) return;
  selected_findings_ = std::make_unique<SelectedFindings>(pipeline, model_.cluster(), *options.finding_listener);
  selected_findings_->use(relations);
}

// A check must know what the whole capture lacks, and an event names brokers that the selection may not use.
void Analyzers::add_unselected_counters(const AnalyzerOptions& options, const FilterOptions& filter) {
  if (options.report) {
    model_.events().add(without_records_.emplace(
        make<report::ReportObserver>(true, RecordOptions(), report::no_register(), true, model_.budget())));
  } else if (options.lint || options.audit) {
    add_unselected<MessageCounter>();
  }
  if (options.audit && reading_.filter.apis == filter.apis) add_unselected<audit::AuditObserver>(model_);
}

void Analyzers::add_lint(const AnalyzerOptions& options, const FilterOptions& filter, bool reads_files) {
  only_lints_ = count_analyzers(options) == (options.observers.empty() ? 1 : 2);
  LintOptions rules = options.lint.value();
  rules.records = options.records;
  const bool filters_apis = reading_.filter.apis != filter.apis;
  const bool apart = filters_apis || (reads_files && lint_runs_apart(options, reading_));
  // A lane of its own would take lint past its filter.
  Model& model = apart ? add_lint_model(options, event_options_.in_stages && !filters_apis) : model_;
  linter_.emplace(model, rules, selected_findings_ ? selected_findings_.get() : options.finding_listener);
  if (filters_apis)
    lint_filter_.emplace(PipelineOptions{.filter = {.apis = filter.apis}}, model_.cluster(), model.events());
}

void Analyzers::choose_rows(const AnalyzerOptions& options, const PipelineOptions& pipeline) {
  choice_ = std::make_unique<RowChoice>(pipeline, model_, model_.budget().rows(1'000'000));
  reading_ = without_filters(pipeline);
  // The others look at the names of topics only at the end.
  event_options_.needs_names = options.report && !pipeline.filter.topics.empty();
  if (!options.report) {
    event_options_.final_names = [this] {
      Summary summary;
      set_topic_names(model_.cluster(), topics_, summary);
      return std::move(summary.topic_names);
    };
  }
  if (!options.groups && !options.transactions) return;
  // Their rows are states, and --to asks what those were at that time.
  reading_.to_ns = pipeline.to_ns;
  model_.events().add(*choice_);
}

void Analyzers::add_trace(const AnalyzerOptions& options, const FilterOptions& filter) {
  trace::Options what = with_limits(options.trace.value(), options.records);
  if (what.topics.empty()) {
    // A consumer's group is in messages that name no topic.
    what.topics = filter.topics;
    reading_.filter.topics.clear();
  }
  std::optional<trace::RecordChoice> choice;
  if (choice_) choice.emplace(choice_->chosen(), filter.groups);
  add_counter<trace::TraceObserver>(model_, what, std::move(choice));
}

Model& Analyzers::add_lint_model(const AnalyzerOptions& options, bool own_lane) {
  Model& own = lint_model_.emplace(own_lane ? lint_cluster_.emplace() : model_.cluster(), model_.budget());
  own.part<model::Brokers>().set_given_ports(reading_.ports.ranges());
  // These tell the rules which servers there are, and which broker is behind an address.
  own.part<model::Estimates>();
  if (options.incidents) own.part<model::Routing>();
  return own;
}

void Analyzers::connect_lint_model() {
  model::ObserverSet& events = lint_model_.value().events();
  if (lint_filter_) return model_.events().add(*lint_filter_, model::Stage::caller);
  if (!lint_cluster_) return model_.events().add(events, model::Stage::caller);
  all_wanted_.events = model_.events().wants() | events.wants();
  model_.events().add(all_wanted_);
  events.add(all_wanted_);
  event_options_.second_observer = &events;
  event_options_.second_cluster = &*lint_cluster_;
}

void Analyzers::add_report(const AnalyzerOptions& options) {
  auto& report = add_counter<report::ReportObserver>(
      options.records, options.headers != nullptr ? *options.headers : report::no_register(), reading_.short_cuts,
      model_.budget());
  report.match_headers(options.required_headers);
  report.use_round_trips(traffic_);
  // The model costs too much for a report that has no other use for it.
  const model::Connections* const clusters = topics_ != nullptr ? &model_.part<model::Connections>() : nullptr;
  report.use_clusters(clusters);
  if (RecordListener* const listener = linter_ && !lint_cluster_ && !filter_ ? linter_->record_listener() : nullptr)
    report.share_records(*listener);
  if (options.records.values != nullptr)
    add_counter<report::SchemaAnalyzer>(options.records, model_.budget(), clusters);
  if (options.timeline) add<timeline::TimelineAnalyzer>(model_, selected(), report.seen());
  if (options.timeline) add_unselected<report::EstimateAnalyzer>(model_);
  if (!options.header_copies) return;
  const auto selects = [this](const TopicRef& topic) {
    return filter_ ? filter_->selects(topic) : !choice_ || choice_->selects(topic);
  };
  add<report::CopyAnalyzer>(model_, options.records, selects, reading_.split.shards > 1);
}

void Analyzers::start_from(const model::Placement& placement) {
  if (!placement.late) return;
  model_.part<model::Brokers>().start_from(placement);
  if (lint_model_) lint_model_->part<model::Brokers>().start_from(placement);
}

void Analyzers::watch_clocks(const EventSource& events) {
  if (linter_) linter_->watch_clocks([&events] { return events.has_two_clocks(); });
}

void Analyzers::tick(std::int64_t time_ns) {
  if (traffic_ != nullptr) traffic_->tick(time_ns);
  if (linter_) linter_->advance(time_ns);
  for (const Entry& entry : all_) entry.analyzer->on_tick(time_ns);
}

void Analyzers::expire(std::int64_t time_ns, EventSource& events) {
  model::Expiry& expiry = model_.expiry();
  if (!expiry.advance(time_ns)) return;
  events.expire(expiry);
  if (linter_) linter_->expire();
  if (incidents_ != nullptr) incidents_->expire();
  // Most of the rules' state goes with the model's entities.
  if (linter_ && (model_.is_filling() || !linter_->limits().empty())) model_.expire(expiry.before_ns());
  if (expiry.dropped == 0 || std::exchange(warned_of_expiry_, true)) return;
  diagnostics_of(reading_).warning("",
                                   "a table is filling up, so idle clients, topics, groups and findings are "
                                   "dropped, and the final totals lack them (--memory-budget raises the limits)");
}

bool Analyzers::has_full_table() const {
  if (linter_ && (linter_->findings_left_out() > 0 || !linter_->limits().empty())) return true;
  if (incidents_ == nullptr) return false;
  Summary summary;
  incidents_->snapshot(summary);
  const incidents::Observations& seen = summary.observations.value();
  return std::ranges::any_of(seen.limits, [](const TableLimit& limit) { return limit.left_out > 0; }) ||
         std::ranges::any_of(seen.signals, [](const auto& s) { return s.second.left_out + s.second.dropped > 0; });
}

Summary Analyzers::begin_summary(RunStats run) const {
  Summary summary;
  summary.run = std::move(run);
  set_topic_names(model_.cluster(), topics_, summary);
  Shard& shard = summary.shards.emplace_back();
  for (const capture::FileInfo& file : summary.run.inputs) shard.captures.push_back(file.name);
  if (filter_) {
    Summary all = summary;
    all.run = unselected_run(std::move(all.run));
    summary.unselected.push_back(std::move(all));
    if (linter_) shard.findings.emplace();
  }
  if (requests_) summary.run.judged_requests = requests_->count;
  return summary;
}

void Analyzers::add_findings(const lint::Engine& linter, std::vector<Finding> findings, Summary& summary) const {
  Findings found = findings_of(linter, with_names(std::move(findings), summary.inferred_names));
  const model::RecordCounts records = has_two_clocks(summary.run.tcp) ? model::RecordCounts() : linter.record_counts();
  found.acknowledged = {.count = records.acknowledged,
                        .seen_again = records.seen_again,
                        .uncompared = records.uncompared,
                        .lost = records.lost,
                        .stored_twice = records.stored_twice,
                        .changed = records.changed,
                        .forgotten = records.forgotten,
                        .filtered = has_filters(reading_) || filter_ || !reading_.packet_filter.empty(),
                        .per_part = reading_.split.shards > 1};
  (filter_ ? summary.unselected.front() : summary).shards.back().findings = std::move(found);
}

RunStats Analyzers::unselected_run(RunStats run) const {
  run.selected = selected_traffic(reading_);
  run.unmatched.clear();
  run.unmatched_names.clear();
  run.skipped_records.clear();
  run.saw_selected_records = false;
  explain(run);
  return run;
}

void Analyzers::end_summary(Summary& summary) const {
  if (filter_) {
    // The report reads in them which broker has which address. Without Summary::unselected, they cannot pass a check.
    summary.observations = summary.unselected.front().observations;
    if (summary.observations) summary.observations->filtered = true;
  }
  select_rows(summary);
  if (!only_lints_) remove_content(summary);
  report::forget_filler(summary);
}

Summary Analyzers::snapshot(RunStats run) const {
  Summary summary = begin_summary(std::move(run));
  if (linter_) add_findings(*linter_, linter_->findings_so_far(has_two_clocks(summary.run.tcp)), summary);
  for (const auto& [analyzer, unselected] : all_) analyzer->snapshot(unselected ? summary.unselected.front() : summary);
  if (choice_) choice_->apply(summary);
  end_summary(summary);
  return summary;
}

Summary Analyzers::finish(RunStats run) {
  Summary summary = begin_summary(std::move(run));
  if (linter_)
    add_findings(*linter_, linter_->finish(last_packet(summary.run), has_two_clocks(summary.run.tcp)), summary);
  for (const auto& [analyzer, unselected] : all_) analyzer->finish(unselected ? summary.unselected.front() : summary);
  if (choice_) {
    choice_->apply(summary);
    choice_->warn_if_empty(summary);
  }
  end_summary(summary);
  return summary;
}

}  // namespace kparse::analysis
