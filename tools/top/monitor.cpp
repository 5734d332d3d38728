// SPDX-License-Identifier: MIT
#include "top/monitor.h"

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/common/merge_limits.h"
#include "analysis/common/model.h"
#include "analysis/common/phrases.h"
#include "analysis/common/topic_clusters.h"
#include "analysis/common/topic_names.h"
#include "analysis/incidents/incident_analyzer.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/pipeline/filter.h"
#include "analysis/pipeline/reading.h"
#include "analysis/render/human.h"
#include "analysis/report/closed_clients.h"
#include "analysis/report/report_observer.h"
#include "base/support/format.h"
#include "capture/tcp/waits.h"
#include "kparse/convert.h"
#include "model/cluster/brokers.h"
#include "model/cluster/topic_inference.h"
#include "model/cluster/topics.h"
#include "model/consumers/offsets.h"

namespace kparse::top {
namespace {

/// How long an incident stays after its end. Some are only recognised when they are over.
constexpr std::int64_t incident_linger_ns = 10 * second_ns;

void name_brokers(std::vector<Row>& rows, const report::Nodes& nodes) {
  for (Row& row : rows)
    if (const auto id = nodes.at(row.key.name).id) row.broker_id = *id;
}

void name_clusters(std::vector<Row>& topics, const model::Brokers& brokers) {
  if (brokers.cluster_count() < 2) return;
  TopicClusters clusters(cluster_ids_of(brokers));
  for (const Row& row : topics) clusters.add(row.key.name, row.key.cluster);
  for (Row& row : topics) {
    TopicLabel label{row.key.name, {}};
    clusters.qualify(label, row.key.cluster);
    row.cluster_id = std::move(label.cluster_id);
    row.with_cluster = std::move(label.with_cluster);
  }
}

void mark_whole_lags(std::vector<Row>& rows, const std::vector<incidents::ReaderState>& readers) {
  std::set<std::string_view> whole;
  for (const incidents::ReaderState& reader : readers)
    if (!reader.partial) whole.insert(reader.who.group);
  for (Row& row : rows) row.partial = !row.lag || !whole.contains(row.key.name);
}

}  // namespace

/// A row stands for the groups of its name in all clusters.
void describe_groups(std::vector<Row>& rows, Model& model, std::int64_t time_ns) {
  std::map<std::string_view, Row*> by_name;
  for (Row& row : rows)
    if (row.key.kind == RowKey::Kind::named && row.key.traffic == Traffic::application) by_name[row.key.name] = &row;
  if (by_name.empty()) return;
  const model::Offsets& offsets = model.part<model::Offsets>();
  model.part<model::Groups>().all().each([&](const model::Group& group) {
    const auto found = by_name.find(group.name);
    if (found == by_name.end()) return;
    Row& row = *found->second;
    if (const auto members = group.count_members(time_ns)) row.members = row.members.value_or(0) + *members;
    if (const auto lag = offsets.lag_of(group)) row.lag = row.lag.value_or(0) + *lag;
  });
}

/// The report is only needed for the names of brokers and controllers. It would decompress every batch, and keep a
/// row for every topic and group.
class WithoutRecords final : public ForwardingObserver {
 public:
  explicit WithoutRecords(Observer& next) : ForwardingObserver(next) {}
  void on_records(const RecordsSeen& /*records*/) override {}
  void on_partition(const PartitionSeen& /*partition*/) override {}
  void on_group(const GroupSeen& /*group*/) override {}
  void on_error(const ErrorSeen& /*error*/) override {}
};

struct Monitor::Detectors {
  Detectors(Model& model, const PipelineOptions& reading, std::int64_t max_lag_ns)
      : cluster(model.cluster()),
        topics(model.part<model::Topics>()),
        report({}, report::no_register(), reading.short_cuts, model.budget()),
        closed_clients(model.budget().rows(report::ClientRow::max_rows)),
        incidents(model, false, max_lag_ns, reading.from_ns) {
    model.part<model::TopicInference>();
    model.events().add(to_report);
  }

  /// Sets what changes only with an event.
  void update(Summary& summary) {
    summary.topic_names.clear();
    summary.inferred_names.clear();
    set_topic_names(cluster, &topics, summary);
    summary.shards.resize(1);
    closed_clients.add(report.take_clients());
    report.snapshot(summary);
    closed_clients.add_to(summary.traffic.value().clients);
  }

  const Cluster& cluster;
  const model::Topics& topics;
  report::ReportObserver report;
  WithoutRecords to_report{report};
  report::ClosedClients closed_clients;
  incidents::IncidentAnalyzer incidents;
};

Monitor::Monitor(const PipelineOptions& reading, const std::vector<std::string>& files, const PacketSource* source,
                 Cluster& cluster, const Options& options)
    : as_given_(reading),
      without_selection_(reading),
      options_(options),
      model_(cluster, model::Budget::of_bytes(reading.memory_budget)),
      window_(options.intervals, options.interval_ns),
      counter_(model_, window_, options.records),
      selection_(reading, cluster, counter_) {
  without_selection_.filter = {.hosts = reading.filter.hosts, .conversations = reading.filter.conversations};
  model_.expiry().idle_ns = options.expiry_ns;
  detectors_ = std::make_unique<Detectors>(model_, reading, options.max_lag_ns);
  model_.part<model::Brokers>().set_given_ports(reading.ports.ranges());
  model_.events().add(clock_, model::Stage::caller);
  model_.events().add(selection_);
  events_.emplace(without_selection_, files, cluster, model_.events(),
                  EventOptions{.as_given = &reading, .source = source});
}

Monitor::~Monitor() = default;

void Monitor::advance(std::int64_t time_ns) {
  if (time_ns >= last_packet_ns_) events_.value().advance(time_ns);
}

void Monitor::drain() { advance(std::min(last_packet_ns_ + 2 * capture::Waits::longest_ns, capture::max_time_ns)); }

void Monitor::set_run(RunStats run) {
  summary_.run = std::move(run);
  if (std::ranges::equal(*captures_, summary_.run.inputs, {}, {}, &capture::FileInfo::name)) return;
  const auto names = std::make_shared<std::vector<std::string>>();
  for (const capture::FileInfo& input : summary_.run.inputs) names->push_back(input.name);
  captures_ = names;
}

void Monitor::refresh() {
  set_run(events_.value().snapshot());
  model::Expiry& expiry = model_.expiry();
  if (!expiry.advance(model_.part<model::Connections>().now.time_ns)) return;
  const std::uint64_t dropped = expiry.dropped;
  events_.value().expire(expiry);
  detectors_->report.forget_past();
  detectors_->incidents.expire();
  if (expiry.dropped == dropped) return;
  ++renewals_;
  renewed_ns_ = expiry.before_ns();
  left_out_at_renewal_ = left_out_;
  // The model may have refused more since the last sample.
  std::vector<TableLimit> limits;
  merge_limits(limits, limits_of(model_));
  for (const TableLimit& limit : limits) left_out_at_renewal_[limit.name] = limit.left_out;
}

void Monitor::add_limits(const std::vector<TableLimit>& limits, Sample& sample) {
  for (const TableLimit& limit : limits) {
    left_out_[limit.name] = limit.left_out;
    if (limit.left_out == 0 || limit.left_out == left_out_at_renewal_[limit.name]) continue;
    sample.not_seen.push_back({"tableFull", limit.left_out,
                               format_text("incidents or lag beyond {} {}{}", human_count(limit.limit), limit.name,
                                           follows_budget(limit) ? " (raise --memory-budget)" : "")});
  }
}

std::vector<NotSeen> Monitor::not_counted() const {
  std::vector<NotSeen> list;
  if (const std::uint64_t n = counter_.unreadable_messages(); n > 0)
    list.push_back({"unreadableMessages", n, "the content of " + plural(n, "message") + " that did not decode"});
  if (const std::uint64_t n = counter_.unreadable_batches(); n > 0)
    list.push_back({"unreadableBatches", n, "the records of " + plural(n, "unreadable batch", "unreadable batches")});
  if (const std::uint64_t n = counter_.unmatched_responses(); n > 0)
    list.push_back({"unmatchedResponses", n, plural(n, "response") + " whose request is missing"});
  return list;
}

Sample Monitor::sample(std::int64_t time_ns) {
  detectors_->update(summary_);
  if (!window_.has_topic_ids()) return sample_again(time_ns);
  for (const auto& [id, name] : summary_.inferred_names) window_.name_topic(uuid_text(id.data()), name);
  model_.part<model::Topics>().all().each([this](const model::Topic& topic) {
    if (topic.has_id && !topic.name.empty()) window_.name_topic(uuid_text(topic.id.data()), topic.name);
  });
  return sample_again(time_ns);
}

Sample Monitor::sample_again(std::int64_t time_ns) {
  model_.part<model::Connections>().tick(time_ns);
  Sample sample;
  sample.time_ns = time_ns;
  sample.connections = counter_.connections();
  sample.not_seen = summary_.run.not_seen;
  sample.captures = captures_;
  for (NotSeen& entry : not_counted()) sample.not_seen.push_back(std::move(entry));

  const InferredNames inferred(summary_.inferred_names);
  window_.fill(sample);
  for (Row& row : sample.tables[place(By::topic)]) row.inferred = inferred.names.contains(row.key.name);
  name_clusters(sample.tables[place(By::topic)], model_.part<model::Brokers>());
  describe_groups(sample.tables[place(By::group)], model_, time_ns);

  incidents::Verdict verdict;
  detectors_->incidents.lend_snapshot(summary_, [&] {
    incidents::Facts facts(summary_);
    name_brokers(sample.tables[place(By::broker)], facts.nodes());
    verdict = incidents::list_events(summary_, facts);
  });
  if (verdict.readers) mark_whole_lags(sample.tables[place(By::group)], *verdict.readers);
  sample.incidents = std::move(static_cast<Incidents&>(verdict));
  const std::int64_t linger_ns = std::max(incident_linger_ns, options_.intervals * options_.interval_ns);
  for (std::vector<Incident>* lines : {&sample.incidents.list, &sample.incidents.events})
    std::erase_if(*lines, [&](const Incident& event) { return !event.ongoing && time_ns - event.end_ns > linger_ns; });
  for (const std::string& name : inferred.names) {
    const auto mentions = [&name](const Incident& event) {
      return event.subject.topic == name || event.summary.find(name) != std::string::npos;
    };
    if (std::ranges::any_of(sample.incidents.list, mentions) || std::ranges::any_of(sample.incidents.events, mentions))
      sample.inferred.names.insert(name);
  }

  add_limits(sample.incidents.limits, sample);
  if (renewals_ > 0) {
    sample.not_seen.push_back(
        {"renewed", renewals_,
         format_text("incidents and lag from before {}, which were dropped to make room", human_time(renewed_ns_))});
  }
  return sample;
}

Sample Monitor::finish(std::int64_t time_ns) {
  const std::uint64_t open = counter_.connections();
  set_run(events_.value().finish());
  DiagnosticHandler& diagnostics = diagnostics_of(as_given_);
  if (as_given_.output == nullptr || as_given_.output->wanted()) {
    for (const NotSeen& entry : not_counted()) diagnostics.warning("", "not seen: " + entry.message);
    if (selects_messages(as_given_.filter) && !selection_.passed_any() && !summary_.run.analysed_nothing())
      diagnostics.warning("", "no message matches all of the filters");
  }
  Sample last = sample(time_ns);
  last.connections = open;
  return last;
}

}  // namespace kparse::top
