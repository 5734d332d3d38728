// SPDX-License-Identifier: MIT
// slow-requests: single responses came seconds late, or never. The confidence is always low.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/estimates.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace slow_requests_detail {
namespace {

constexpr std::int64_t least_overdue = 800 * millisecond;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_response, &Watcher::on_no_response);
    model.part<model::Estimates>().listen(this, &Watcher::on_response, &Watcher::on_no_response);
  }

  void on_response(const model::Responded& r) {
    if (r.server == nullptr) return;
    Slot& slot = responding_[*r.server];
    if (!slot) slot = log_.slot(signals::responding, {.server = r.server->address, .number = r.server->route()});
    Episode& activity = log_.extend(slot, r.at, r.at);
    if (r.exchange == nullptr || r.exchange->needs == Needs::other) return;
    if (r.overdue_ns >= least_overdue) return add_late(log_, r.connection, *r.exchange, r.overdue_ns, false);
    ++activity.count;
    activity.total += r.overdue_ns;
  }

  void on_no_response(const model::NoResponse& r) { add_waiting(log_, r.connection, r.exchange, r.overdue_ns); }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& link) {
      if (const auto awaited = link.outstanding.awaited(); !awaited.empty())
        add_waiting(copy, link, *awaited.front(), seen_.now.time_ns - link.due_ns(*awaited.front()));
    });
  }

 private:
  void add_waiting(Log& log, const model::Connection& link, const Exchange& request, std::int64_t overdue) const {
    if (link.to != nullptr && seen_.is_sure(link, request) && request.needs != Needs::other && overdue >= least_overdue)
      add_late(log, link, request, overdue, true);
  }

  void add_late(Log& log, const model::Connection& link, const Exchange& request, std::int64_t overdue,
                bool open) const {
    if (link.client_stopped_reading(request.sent_ns)) return;
    Stamp due = request.first;
    due.time_ns = seen_.now.time_ns - overdue;
    const bool replicated = request.needs == Needs::replicas && !request.estimated;  // Its acks are not known.
    Episode& e = log.extend(replicated ? signals::late_replicated : signals::late,
                            {.server = link.to->address, .number = link.to->route()}, due, seen_.now);
    ++e.count;
    e.total = saturated_sum(e.total, overdue);
    e.open = open;
    if (overdue > e.peak) e.note = name_or_key(request.api_key);
    raise_peak(e, overdue, request.first);
    if (link.from != nullptr && request.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  model::Slot<Server, Slot> responding_{model_};
};

double usual_latency(Facts& facts) {
  const RowList& all = facts.rows(signals::responding);
  if (all.empty()) return 0;
  const Row sum = joined(all);
  return seconds(sum.total) / static_cast<double>(std::max<std::uint64_t>(sum.count, 1));
}

Candidate describe(Facts& facts, const RowList& waits, bool only_replicated) {
  const Row all = joined(waits);
  Candidate incident = candidate(only_replicated ? "slow-replication" : "slow-requests", all);
  if (only_replicated) incident.fault = Fault::late_replication;
  incident.ongoing = all.open && facts.near_end(all.last.time_ns, second);
  for (const Row* row : waits) incident.servers.insert(row->subject->server);
  const Culprit server = facts.server(*all.subject);
  std::vector<Culprit> brokers;
  for (const Row* row : waits) {
    const Culprit listener = facts.server(*row->subject);
    if (std::ranges::none_of(brokers, [&](const Culprit& known) { return facts.same_broker(known, listener); }))
      brokers.push_back(listener);
  }
  const bool one = brokers.size() == 1;
  if (one && !only_replicated) incident.culprit = server;
  incident.summary = fmt::format(
      "{} to {} {} overdue by up to {}.{}", plural(all.count, "request"),
      one ? facts.name_of(server, false) : plural(brokers.size(), "server"), all.count == 1 ? "was" : "were",
      duration_text(seconds(all.peak)),
      only_replicated ? " Only acks=all, commits or heartbeats were late, which wait for replication." : "");
  const Row& worst = **std::ranges::max_element(waits, {}, &Row::peak);
  incident.evidence.push_back({worst.peak_at, fmt::format("The {} request that was most overdue.", worst.note)});
  add_affected(incident, all.clients);
  incident.tolerable = seconds(all.peak) < 5 || incident.affected.empty();
  if (only_replicated) {
    incident.next = "Compare the followers' lag, and look at the in-sync replicas of the partitions.";
    incident.doubt =
        "No single follower stands out here. A capture on the leader, with its followers' fetches, would settle it.";
  } else if (one) {
    incident.next = "Look at that broker's request queue, disk and CPU at this time.";
    incident.doubt =
        "The broker, or the network on the way to it, may be slow. A capture on the broker would settle it.";
  } else {
    incident.next = "Look at what the brokers share: machines, storage, the network, or a surge in load.";
    incident.doubt =
        "No single broker or client stands out. Captures on the brokers would show whether they or the network were "
        "slow.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const double threshold = std::max(2.0, 20 * usual_latency(facts));
  // If the capture dropped a connection's last packets, nothing shows the gap. So one request proves no wait.
  const auto any = [lossy = facts.drops_packets()](const Row& row) { return !lossy || !row.open || row.count >= 3; };
  const RowList alone = facts.suspects(signals::late, any);
  RowList all = facts.suspects(signals::late_replicated, any);
  all.insert(all.end(), alone.begin(), alone.end());
  const auto related = [&](const Row& a, const Row& b) {
    return facts.same_cluster(a.subject->server, b.subject->server);
  };
  for (const RowList& waits : bursts(all, 10 * second, related)) {
    const Row sum = joined(waits);
    const bool recurs =
        sum.count >= 5 && sum.period().length() >= 15 && seconds(sum.total) >= sum.period().length() / 5;
    if (!recurs && seconds(sum.peak) < (sum.count < 3 ? 2 : 1) * threshold && seconds(sum.total) < 10 * threshold)
      continue;
    const bool only_replicated = std::ranges::find_first_of(waits, alone) == waits.end();
    found.push_back(describe(facts, waits, only_replicated));
  }
}

}  // namespace
}  // namespace slow_requests_detail

const Detector slow_requests{start<slow_requests_detail::Watcher>, slow_requests_detail::judge, Fault::late_responses};

}  // namespace kparse::analysis::incidents
