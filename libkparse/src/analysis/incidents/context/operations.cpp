// SPDX-License-Identifier: MIT
// Lists reassignments, leader elections and rolling deploys as normal operations. It finds no incident.
#include "model/cluster/operations.h"
#include "analysis/incidents/detector.h"
#include "model/cluster/partitions.h"

namespace kparse::analysis::incidents::operations {
namespace {

constexpr std::int64_t deploy_step = 60 * second;          ///< A deploy replaces its next instance within this time.
constexpr std::int64_t least_restart = 100 * millisecond;  ///< A join that follows a leave sooner is no replacement.
constexpr int least_replaced = 2;                          ///< One member that leaves and joins is a restart.

struct Requests {
  std::uint64_t requests = 0;
  std::int64_t refused = 0;  ///< As a whole.
  void map(auto as) { as.counter(requests).sum(refused); }
};
constexpr SignalType<Requests> reassigning{"reassigning", 30 * second, INT64_MAX};
/// An election is requested. Summaries of earlier releases also have episodes without requests, for errors.
constexpr SignalType<Requests> electing{"electing", 10 * second, INT64_MAX};
/// Responses name a new leader. Subject: topic.
constexpr SignalType<Requests> leader_moved{"leader-moved", electing.join_ns, INT64_MAX};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_requested, &Watcher::on_failed>(this);
  }

 private:
  void on_requested(const model::OperationRequested& r) {
    using Kind = model::OperationRequested::Kind;
    if (r.kind == Kind::shutdown) {
      log_.extend(signals::shutting_down, {.host = std::string(host_of(r.connection.client())), .number = r.broker},
                  r.at, r.at);
    } else if (r.kind == Kind::possible_shutdown) {
      log_.extend(signals::maybe_shutting_down, {.host = std::string(host_of(r.connection.client()))}, r.at, r.at);
    } else {
      ++log_.extend(r.kind == Kind::election ? electing : reassigning, {.cluster = here()}, r.at, r.at)->requests;
    }
  }

  void on_failed(const model::Failed& f) {
    const std::int16_t key = f.exchange != nullptr ? f.exchange->api_key : -1;
    if (f.topic == nullptr && (key == api_key::elect_leaders || key == api_key::alter_partition_reassignments))
      ++log_.extend(key == api_key::elect_leaders ? electing : reassigning, {.cluster = here()}, f.at, f.at)->refused;
  }
};

class LeaderWatcher final : public Tracker {
 public:
  LeaderWatcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&LeaderWatcher::on_leader>(this); }

 private:
  void on_leader(const model::LeaderSeen& r) {
    if (r.moved) log_.extend(leader_moved, {.topic = r.partition.topic->kept(), .cluster = here()}, r.at, r.at);
  }
};

void add(Facts& facts, std::string_view kind, const AnyRow& row, std::string summary) {
  facts.operations.push_back({kind, row.first, row.last.time_ns, std::move(summary)});
}

std::string requested_text(std::string_view what, const Row<Requests>& row) {
  const bool refused = row.requests > 0 && std::cmp_greater_equal(row.refused, row.requests);
  return fmt::format("{} was requested{}.", what, refused ? ", but the request failed" : "");
}

/// In a rolling deploy, several members leave in good order, and a new one joins after that.
void add_deploys(Facts& facts) {
  const auto group = [](const auto& row) { return row.subject->name; };
  std::map<std::string_view, AnyRows> joins;
  for (const auto* row : facts.rows(signals::newcomers)) joins[row->subject->name].push_back(row);
  for (const auto& leaves : bursts_by(facts.rows(signals::leaving), deploy_step, group)) {
    AnyRow all = joined(leaves);
    const Period soon = all.period().widened(0, deploy_step);
    Stamp last_join = all.first;
    for (const AnyRow* row : joins[all.subject->name])
      if (row->period().touches(soon)) last_join = row->last;
    std::set<std::pair<std::string_view, std::string_view>> members;
    for (const auto* row : leaves)
      if (last_join.time_ns - row->first.time_ns > least_restart)
        members.emplace(row->subject->client_id, row->subject->host);
    if (members.size() < least_replaced) continue;
    all.last = last_join;
    add(facts, "rolling-deploy", all,
        fmt::format("{} left group {} in good order, and a new one joined after that.",
                    plural(members.size(), "member"), all.subject->name));
    facts.operations.back().group = all.subject->name;
  }
}

void judge(Facts& facts, std::vector<Candidate>& /*found*/) {
  for (const auto* row : facts.rows(reassigning))
    add(facts, "reassignment", *row, requested_text("A reassignment of partitions", *row));
  auto elections = facts.rows(electing, [](const auto& row) { return row.requests > 0; });
  std::ranges::copy(facts.rows(leader_moved), std::back_inserter(elections));
  for (const auto& rows : bursts(elections, electing.join_ns)) {
    const auto all = joined(rows);
    std::set<std::string> topics;
    for (const auto* row : rows) topics.insert(facts.topic(*row->subject).shown());
    topics.erase("");
    // A client may learn of a new leader long after the election.
    add(facts, "leader-election", all,
        topics.empty() ? requested_text("A leader election", all)
                       : fmt::format("Responses named new leaders for partitions of {}.", names_text(topics, "topic")));
  }
  add_deploys(facts);
}

}  // namespace

const Detector detector{start<Watcher>, judge};

}  // namespace kparse::analysis::incidents::operations

namespace kparse::analysis::incidents::leader_moves {
using operations::LeaderWatcher, operations::leader_moved;
const Detector detector{start<LeaderWatcher>, nullptr, Fault::none, Scope::cluster, {leader_moved.name}};
}  // namespace kparse::analysis::incidents::leader_moves
