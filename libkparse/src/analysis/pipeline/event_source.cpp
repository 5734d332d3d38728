// SPDX-License-Identifier: MIT
#include "analysis/pipeline/event_source.h"

#include <algorithm>
#include <array>
#include <utility>

#include "analysis/pipeline/connection_table.h"
#include "analysis/pipeline/coverage.h"
#include "analysis/pipeline/later_stages.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/pipeline/reading.h"
#include "analysis/pipeline/reading_listener.h"
#include "analysis/pipeline/secret_store.h"
#include "analysis/pipeline/selected_traffic.h"
#include "analysis/pipeline/selecting_observers.h"
#include "model/cluster/topic_inference.h"
#include "platform/files.h"
#include "stream/session/cluster_state.h"

namespace kparse::analysis {
namespace {

bool names_pipe(const std::string& name) { return name == "-" || platform::is_fifo(name); }

void prepare(Cluster& cluster, const PipelineOptions& options) {
  for (const NamedTopicId& topic : options.topic_ids) cluster.learn_topic(topic.id.data(), topic.name);
  throw_if_no_memory(cluster.take_error());
  static_assert(model::Budget::of_bytes(default_memory_budget).mib == model::Budget::default_mib);
  const auto budget = model::Budget::of_bytes(options.memory_budget);
  ClusterState& shared = cluster.state();
  shared.sessions.session_limit = budget.rows(FetchSessions::max_sessions);
  shared.sessions.partition_limit = budget.rows(FetchSessions::max_partitions);
  shared.producers.entry_limit = budget.rows(Producers::limit);
  shared.leader_limit = budget.rows(Leaders::limit);
  shared.keeps_leaders = &cluster == options.cluster;
}

/// For a reading that ends early. The rest of the input could refute the other entries, such as a missing direction.
void warn_of_losses_so_far(RunStats stats, DiagnosticHandler& diagnostics) {
  constexpr std::array certain{"lost", "droppedBodies", "tls", "linkType", "tunnel", "malformedPackets", "selected"};
  std::erase_if(stats.not_seen, [&](const NotSeen& entry) { return std::ranges::count(certain, entry.what) == 0; });
  stats.notes.clear();
  warn_of_not_seen(stats, false, diagnostics);
}

}  // namespace

/// One reading of the packets.
struct EventSource::Pass {
  Pass(const EventSource& source, Observer& observer, bool selects)
      : tls(*source.secrets_),
        coverage(selects ? source.as_given() : source.options_, source.cluster_),
        selecting(selects ? std::make_unique<SelectingObservers>(source.options_, source.as_given(), source.cluster_,
                                                                 observer, source.more_.later_filter)
                          : nullptr),
        split(selects && source.options_.split.any() ? std::make_unique<ConnectionSplit>(source.options_) : nullptr),
        stages(selects && source.more_.in_stages
                   ? std::make_unique<LaterStages>(selecting->filter() == nullptr ? source.more_.opens : std::nullopt,
                                                   source.more_.second_observer != nullptr ? 2 : 1)
                   : nullptr),
        connections(source.options_, tls, coverage, lanes_of(source, selecting ? selecting->entry() : observer), facts,
                    selects && source.can_read_twice() ? nullptr : source.options_.streams, split.get(), stages.get(),
                    source.more_, selects ? source.more_.proxy_corrections : nullptr),
        reading(source.options_, source.files_, connections, tls, stages.get()) {
    if (stages) coverage.selection().before_lookups = [this] { stages->catch_up(); };
    if (split && split->by_host()) reading.keep_only([this](const capture::Segment& s) { return split->keeps(s); });
  }

  [[nodiscard]] std::vector<LaneEnd> lanes_of(const EventSource& source, Observer& first) const {
    std::vector<LaneEnd> lanes;
    lanes.push_back({source.cluster_, first});
    if (stages && source.more_.second_observer != nullptr)
      lanes.push_back({*source.more_.second_cluster, *source.more_.second_observer});
    return lanes;
  }

  ReadingTls tls;
  Coverage coverage;
  StreamFacts facts;
  std::unique_ptr<SelectingObservers> selecting;
  std::unique_ptr<ConnectionSplit> split;
  std::unique_ptr<LaterStages> stages;
  ConnectionTable connections;
  Reading reading;
};

EventSource::EventSource(const PipelineOptions& options, const std::vector<std::string>& files, Cluster& cluster,
                         Observer& observer, const EventOptions& more)
    : options_(options),
      files_(files),
      cluster_(cluster),
      more_(more),
      secrets_(std::make_unique<SecretStore>(options, files)) {
  prepare(cluster, options);
  if (more.second_cluster != nullptr) prepare(*more.second_cluster, options);
  pass_ = std::make_unique<Pass>(*this, observer, true);
  if (more.source != nullptr) pass_->tls.met = [source = more.source] { return source->secrets(); };
  pass_->reading.on_tick = more.on_tick;
  (void)filter_fails(*pass_);
}

EventSource::~EventSource() = default;

bool EventSource::filter_fails(const Pass& pass) {
  if (options_.packet_filter.empty() || !status_.ok()) return !status_.ok();
  if (std::string why = pass.reading.filter_error(); !why.empty()) status_ = {Failure::bad_filter, std::move(why)};
  return !status_.ok();
}

bool EventSource::can_read_twice() const { return analysis::can_read_twice(options_, files_); }

bool can_read_twice(const PipelineOptions& options, const std::vector<std::string>& files) {
  return options.live == nullptr && !files.empty() && std::ranges::none_of(files, names_pipe);
}

bool can_read_again(const PipelineOptions& options, const std::vector<std::string>& files) {
  return can_read_twice(options, files) && std::ranges::none_of(options.key_logs, names_pipe) &&
         !names_pipe(options.fallback_key_log);
}

void EventSource::read_ahead() {
  model::Model model(cluster_, model::Budget::of_bytes(options_.memory_budget));
  model.part<model::TopicInference>();
  Pass first(*this, model.events(), false);
  first.reading.read_files(false);
  if (!filter_fails(first)) (void)first.reading.finish(false);
  // The second pass must not find the sessions and sequence numbers of the first.
  cluster_.state().forget_traffic();
  model.part<model::Topics>().all().each([this](const model::Topic& topic) {
    if (topic.inferred && cluster_.learn_topic(topic.id.data(), topic.name))
      cluster_.state().inferred.push_back(topic.id);
  });
  throw_if_no_memory(cluster_.take_error());
}

void EventSource::read_files() {
  const bool needs_names = (options_.names_first && more_.needs_names) || !options_.filter.topics.empty();
  if (can_read_twice()) {
    if (needs_names || options_.streams != nullptr) read_ahead();
  } else if (needs_names && !files_.empty()) {
    diagnostics_of(options_).warning(
        "", std::string(options_.live != nullptr ? "live traffic" : "a pipe") +
                " cannot be read twice, so a topic id has no name until a Metadata response has named it");
  }
  if (status_.ok()) pass_->reading.read_files(true);
  if (pass_->stages) pass_->stages->stop();
}

void EventSource::feed(const Packet& packet) {
  pass_->reading.feed(packet);
  (void)filter_fails(*pass_);
}

void EventSource::pause() { pass_->reading.pause(); }

void EventSource::advance(std::int64_t time_ns) { pass_->reading.advance(time_ns); }

void EventSource::expire(const model::Expiry& expiry) {
  cluster_.state().sessions.expire(expiry.now_ns, expiry.before_ns());
  cluster_.state().producers.expire(expiry.now_ns, expiry.before_ns());
}

void EventSource::complete(RunStats& stats) const {
  stats.memory_budget = options_.memory_budget;
  stats.streams = pass_->facts;
  stats.selected = selected_traffic(as_given());
  pass_->selecting->add_to(stats, more_.final_names);
  if (pass_->split) pass_->split->add_to(stats);
  stats.topic_ids.limit = cluster_.limit();
  stats.topic_ids.left_out = cluster_.left_out();
  stats.names_cut = cluster_.names_cut();
  stats.unreadable = stats.unreadable || !secrets_->error().empty();
  stats.connections = pass_->coverage.counts();
  if (more_.reads_drafts) stats.connections.draft_messages = false;
  pass_->connections.count_open(stats.connections);
  explain(stats);
}

RunStats EventSource::snapshot() const {
  if (pass_->stages) pass_->stages->catch_up();
  RunStats stats = pass_->reading.stats(more_.source);
  complete(stats);
  return stats;
}

bool EventSource::holds_events() const noexcept { return pass_ && pass_->connections.holds_events(); }

bool EventSource::has_two_clocks() const noexcept {
  return pass_ && analysis::has_two_clocks(pass_->reading.tcp_stats());
}

bool EventSource::reports_progress() const noexcept { return pass_ && pass_->reading.reports_progress(); }

RunStats EventSource::finish() {
  DiagnosticHandler& diagnostics = diagnostics_of(options_);
  RunStats stats;
  if (status_.ok()) {
    const bool has_reached_count =
        more_.destination != nullptr && more_.destination->wanted() && !options_.output->wanted();
    // Before the end of the reading gives up the holes that later packets would have filled.
    if (has_reached_count && options_.warns_of_not_seen && !more_.warns_after_stop)
      warn_of_losses_so_far(snapshot(), diagnostics);
    stats = pass_->reading.finish(true, more_.source);
  } else {
    diagnostics.error("", status_.detail);
  }
  stats.bad_filter = filter_fails(*pass_);
  if (!stats.bad_filter) {
    if (cluster_.names_cut() > 0)
      diagnostics.warning("", "names longer than " + std::to_string(max_name) +
                                  " bytes may be truncated; kparse dump shows them in full");
    SelectionCheck& selection = pass_->coverage.selection();
    const Filter* const filter = more_.later_filter != nullptr ? more_.later_filter : pass_->selecting->filter();
    const bool none_passed = filter != nullptr ? !filter->passed_any() : more_.chose_any && !more_.chose_any();
    if (stats.unmatched.empty()) stats.unmatched = selection.unmatched(pass_->coverage.kafka_read(), none_passed);
    stats.unmatched_names = selection.unmatched_names();
    complete(stats);
    if (const Split& split = options_.split;
        split.shards > 1 && stats.unmatched.empty() && stats.connections.all == 0 && stats.tcp.conversations > 0)
      stats.unmatched.push_back(std::string(empty_shard) + std::to_string(split.shard) + "/" +
                                std::to_string(split.shards));
    // A closed pipe ends a command quietly.
    if (options_.warns_of_not_seen &&
        (more_.warns_after_stop || options_.output == nullptr || options_.output->wanted()))
      warn_of_not_seen(stats, true, diagnostics);
    status_ = secrets_->error().empty() ? status_of_inputs(stats.inputs)
                                        : Status{Failure::unreadable_input, secrets_->error()};
  }
  secrets_->finish();
  if (auto* const listener = dynamic_cast<ReadingListener*>(&diagnostics))
    listener->on_read(stats, !secrets_->log().empty());
  pass_.reset();
  // Results take large blocks, which do not fit into the holes that connections leave.
  constexpr std::uint64_t many_conversations = 8'192;  // Each has taken more than a kilobyte.
  if (options_.memory_hook != nullptr && stats.tcp.conversations >= many_conversations)
    options_.memory_hook(capture::MemoryHint::many_freed);
  return stats;
}

RunStats read_events(const PipelineOptions& options, const std::vector<std::string>& files, Cluster& cluster,
                     Observer& observer, const EventOptions& more, Status* status) {
  EventSource source(options, files, cluster, observer, more);
  source.read_files();
  RunStats stats = source.finish();
  if (status != nullptr) *status = source.status();
  return stats;
}

Status status_of_inputs(std::span<const capture::FileInfo> inputs) {
  for (const capture::FileInfo& file : inputs)
    if (!file.error.empty()) return {Failure::unreadable_input, file.name + ": " + file.error};
  return {};
}

}  // namespace kparse::analysis
