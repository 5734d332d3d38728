// SPDX-License-Identifier: MIT
#include "analysis/run/analyzers.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include <fmt/format.h>

#include "analysis/audit/audit_observer.h"
#include "analysis/common/concern.h"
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
#include "analysis/run/message_counter.h"
#include "analysis/run/relation_tracker.h"
#include "analysis/run/row_choice.h"
#include "analysis/run/selected_findings.h"
#include "analysis/timeline/timeline_analyzer.h"
#include "analysis/trace/trace_observer.h"
#include "analysis/transactions/txn_observer.h"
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

/// Whether a check needs messages that the filter drops. Lint and the audit judge just the APIs that are selected.
bool hides_evidence(const AnalyzerOptions& o, const FilterOptions& filter) noexcept {
  const bool by_name = !filter.clients.empty() || !filter.groups.empty() || !filter.topics.empty();
  return (o.incidents && selects_messages(filter)) || ((o.lint || o.audit) && by_name);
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
T& Analyzers::add(Arguments&&... arguments) {
  auto owned = std::make_unique<T>(std::forward<Arguments>(arguments)...);
  T& analyzer = *owned;
  own_.push_back(std::move(owned));
  all_.push_back(&analyzer);
  if (choice_ && std::is_same_v<T, report::ReportObserver>) {
    model_.events().add(choice_->only_records_for(analyzer));
  } else {
    model_.events().add(analyzer);
  }
  return analyzer;
}

Analyzers::Analyzers(const AnalyzerOptions& options, const PipelineOptions& pipeline, const Cluster& cluster,
                     bool reads_files, const Extension& extension, const std::vector<std::string>& lint_apis)
    : reading_(pipeline), model_(cluster, model::Budget::of_bytes(pipeline.memory_budget)) {
  model_.expiry().idle_ns = options.expires_after_ns;
  event_options_.as_given = &pipeline;
  event_options_.needs_names = options.lint || !options.custom.empty() || !options.observers.empty() || extension;
  event_options_.reads_drafts = options.records.draft != nullptr;
  event_options_.in_stages = reads_files && threads_of(pipeline) > 1 && !shares_with_caller(options, pipeline);
  if (!extension && chooses_rows(options, pipeline)) choose_rows(options, pipeline);

  // The order matters. Your own observers, linters and trace must know which field the records are in before the
  // report passes on its batches.
  for (Analyzer* analyzer : options.custom) model_.events().add(*analyzer, model::Stage::caller);
  for (Observer* observer : options.observers) model_.events().add(*observer, model::Stage::caller);
  if (options.details) stuck_fetches_.emplace(model_, options.lint.value_or(LintOptions()));
  if (options.lint || options.incidents) model_.events().add(requests_.emplace(RequestCount()), model::Stage::caller);
  if (hides_evidence(options, pipeline.filter)) add_unselected(options, reads_files, extension);
  const bool filters_lint = options.lint && !lint_apis.empty();
  // Saved parts are made by many runs at once, which leave no processor free. But the details count the records
  // that were seen again, and a shared model, which infers the names of topics, would count more than lint does.
  if (options.lint)
    add_lint(options,
             filters_lint || (reads_files && (!extension || options.details) && lint_runs_apart(options, pipeline)));
  if (filters_lint)
    lint_filter_.emplace(PipelineOptions{.filter = {.apis = lint_apis}}, cluster, lint_model_.value().events());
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
  if (options.report) add_report(options);
  if (options.groups || options.details) {
    // The ends of a group's partitions are in messages that do not name the group.
    if (options.groups) reading_.filter.groups.clear();
    add<groups::GroupObserver>(model_, options.groups ? pipeline.filter.groups : std::vector<std::string>());
  }
  if (options.transactions || options.details) add<txns::TxnObserver>(model_);
  if (stuck_fetches_) add<details::DetailObserver>(model_, &*stuck_fetches_);
  if (options.details || options.timeline) add<details::NetworkObserver>(model_);
  if (options.audit) add<audit::AuditObserver>(model_);
  if ((options.lint || options.audit) && !options.report) add<MessageCounter>();
  if (options.incidents)
    incidents_ = &add<incidents::IncidentAnalyzer>(
        model_, selects_messages(reading_.filter) || reading_.split.shards > 1, options.max_lag_ns, reading_.from_ns);
  if (options.records.open && (options.report || (linter_ && linter_->opens_records())))
    event_options_.opens = options.records;
  if (extension) all_.push_back(own_.emplace_back(extension(model_, options, false)).get());
  if (lint_model_) connect_lint_model();
  if (unselected_) connect_unselected();
  all_.insert(all_.end(), options.custom.begin(), options.custom.end());
  entry_ = choice_ ? &choice_->in_front_of(model_.events().entry()) : &model_.events().entry();
}

Analyzers::~Analyzers() = default;

void Analyzers::add_unselected(const AnalyzerOptions& options, bool reads_files, const Extension& extension) {
  AnalyzerOptions checks{.report = options.report,
                         .incidents = options.incidents,
                         .timeline = options.timeline && options.incidents,
                         .audit = options.audit && (!options.incidents || reading_.filter.apis.empty()),
                         .lint = options.lint,
                         .records = options.records,
                         .headers = options.headers,
                         .expires_after_ns = options.expires_after_ns,
                         .max_lag_ns = options.max_lag_ns};
  if (!options.lint) checks.records.values = nullptr;
  if (options.finding_listener != nullptr) {
    selected_findings_ = std::make_unique<SelectedFindings>(reading_, model_.cluster(), *options.finding_listener);
    checks.finding_listener = selected_findings_.get();
  }
  unselected_reading_ = reading_;
  const FilterOptions& filter = reading_.filter;
  unselected_reading_.filter = {.hosts = filter.hosts, .conversations = filter.conversations};
  if (checks.audit) unselected_reading_.filter.apis = filter.apis;
  unselected_reading_.names_first = reading_.names_first || !filter.topics.empty();
  // A lane of its own would take lint past its filter.
  if (!event_options_.in_stages || !filter.apis.empty()) unselected_reading_.threads = 1;
  Extension of_unselected;
  if (extension && options.incidents)
    of_unselected = [&](Model& model, const AnalyzerOptions& running, bool) { return extension(model, running, true); };
  unselected_ = std::make_unique<Analyzers>(checks, unselected_reading_, model_.cluster(), reads_files, of_unselected,
                                            filter.apis);
  if (!options.lint && !options.incidents) return;
  const RelationTracker& relations = unselected_->add<RelationTracker>(unselected_->model_);
  if (selected_findings_) selected_findings_->use(relations);
}

void Analyzers::connect_unselected() {
  const EventOptions& theirs = unselected_->event_options_;
  event_options_.unselected_observer = &unselected_->model_.events();
  event_options_.unselected_options = &unselected_reading_;
  event_options_.second_observer = theirs.second_observer;
  event_options_.second_cluster = theirs.second_cluster;
  if (theirs.opens) event_options_.opens = theirs.opens;
  Wants& wanted = unselected_->all_wanted_.events;
  wanted = wanted | model_.events().wants() | unselected_->model_.events().wants();
}

void Analyzers::add_lint(const AnalyzerOptions& options, bool apart) {
  only_lints_ = count_analyzers(options) == (options.observers.empty() ? 1 : 2);
  LintOptions rules = options.lint.value();
  rules.records = options.records;
  if (!unselected_) {
    linter_.emplace(apart ? add_lint_model(options) : model_, rules, options.finding_listener);
    return;
  }
  // The findings come from all the traffic. Here, only the acknowledged records of the selection are counted.
  rules.select = {"KP-RECORDS-LOST"};
  rules.ignore = unselected_->linter_.value().follows_history() ? std::vector<std::string>() : rules.select;
  linter_.emplace(model_, rules, nullptr);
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
  add<trace::TraceObserver>(model_, what, std::move(choice));
}

Model& Analyzers::add_lint_model(const AnalyzerOptions& options) {
  Model& own =
      lint_model_.emplace(event_options_.in_stages ? lint_cluster_.emplace() : model_.cluster(), model_.budget());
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
  auto& report = add<report::ReportObserver>(options.records,
                                             options.headers != nullptr ? *options.headers : report::no_register(),
                                             reading_.short_cuts, model_.budget());
  report.match_headers(options.required_headers);
  report.use_round_trips(traffic_);
  if (RecordListener* const listener =
          linter_ && !lint_cluster_ && !lint_filter_ ? linter_->record_listener() : nullptr)
    report.share_records(*listener);
  if (options.records.values != nullptr) add<report::SchemaAnalyzer>(options.records, model_.budget());
  if (options.timeline) add<timeline::TimelineAnalyzer>(model_, report.seen());
  if (options.timeline) add<report::EstimateAnalyzer>(model_);
  if (!options.header_copies) return;
  const auto selects = [this](const TopicRef& topic) { return !choice_ || choice_->selects(topic); };
  add<report::CopyAnalyzer>(model_, options.records, selects, reading_.split.shards > 1);
}

std::vector<model::Placement> Analyzers::placements() {
  std::vector<model::Placement> all = {model::placement_of(model_)};
  if (unselected_) all.push_back(model::placement_of(unselected_->model_));
  return all;
}

void Analyzers::start_from(std::span<const model::Placement> placements) {
  if (placements.empty()) return;
  if (unselected_) unselected_->start_from(placements.subspan(1));
  if (!placements.front().late) return;
  model_.part<model::Brokers>().start_from(placements.front());
  if (lint_model_) lint_model_->part<model::Brokers>().start_from(placements.front());
}

void Analyzers::tick(std::int64_t time_ns) {
  if (unselected_) unselected_->tick(time_ns);
  if (traffic_ != nullptr) traffic_->tick(time_ns);
  if (linter_) linter_->advance(time_ns);
  for (Analyzer* analyzer : all_) analyzer->on_tick(time_ns);
}

void Analyzers::expire(std::int64_t time_ns, EventSource& events) {
  if (unselected_) {
    unselected_->expire(time_ns, events);
    warned_of_expiry_ = warned_of_expiry_ || unselected_->warned_of_expiry_;
  }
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
  if (unselected_) return unselected_->has_full_table();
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
  if (requests_) summary.run.judged_requests = requests_->count;
  set_topic_names(model_.cluster(), topics_, summary);
  Shard& shard = summary.shards.emplace_back();
  for (const capture::FileInfo& file : summary.run.inputs) shard.captures.push_back(file.name);
  return summary;
}

void Analyzers::add_findings(const lint::Engine& linter, std::vector<Finding> findings, Summary& summary) const {
  Findings found = findings_of(linter, with_names(std::move(findings), summary.inferred_names));
  const model::RecordCounts records = linter.record_counts();
  found.acknowledged = {.count = records.acknowledged,
                        .seen_again = records.seen_again,
                        .uncompared = records.uncompared,
                        .lost = records.lost,
                        .stored_twice = records.stored_twice,
                        .changed = records.changed,
                        .forgotten = records.forgotten,
                        .filtered = has_filters(reading_) || !reading_.packet_filter.empty(),
                        .per_part = reading_.split.shards > 1};
  summary.shards.back().findings = std::move(found);
}

RunStats Analyzers::unselected_run(RunStats run) const {
  run.selected = selected_traffic(unselected_reading_);
  run.unmatched.clear();
  run.unmatched_names.clear();
  run.skipped_records.clear();
  run.saw_selected_records = false;
  explain(run);
  return run;
}

Summary Analyzers::snapshot(RunStats run) const {
  Summary summary = begin_summary(std::move(run));
  if (linter_) add_findings(*linter_, linter_->findings_so_far(), summary);
  for (const Analyzer* analyzer : all_) analyzer->snapshot(summary);
  if (choice_) choice_->apply(summary);
  if (unselected_) summary.unselected.push_back(unselected_->snapshot(unselected_run(summary.run)));
  select_findings(summary);
  if (!only_lints_) remove_content(summary);
  report::forget_filler(summary);
  return summary;
}

Summary Analyzers::finish(RunStats run) {
  Summary summary = begin_summary(std::move(run));
  if (linter_) add_findings(*linter_, linter_->finish(last_packet(summary.run)), summary);
  for (Analyzer* analyzer : all_) analyzer->finish(summary);
  if (choice_) {
    choice_->apply(summary);
    choice_->warn_if_empty(summary);
  }
  if (unselected_) summary.unselected.push_back(unselected_->finish(unselected_run(summary.run)));
  select_findings(summary);
  if (!only_lints_) remove_content(summary);
  report::forget_filler(summary);
  return summary;
}

}  // namespace kparse::analysis
