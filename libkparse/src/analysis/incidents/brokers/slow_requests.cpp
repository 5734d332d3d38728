// SPDX-License-Identifier: MIT
// slow-requests: single responses come seconds after the wait that their requests allow, or never. If all of them
// wait for followers, the cause is slow-replication. The confidence is always low. Time in the transfer of a message
// is left to network/slow_transfers.cpp.
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/slow_transfers.h"
#include "model/network/estimates.h"

namespace kparse::analysis::incidents::slow_requests {
namespace {

constexpr std::int64_t least_overdue = 800 * millisecond;     ///< Ordinary garbage collections are shorter.
constexpr std::int64_t least_on_the_way = 500 * millisecond;  ///< A round trip between continents is shorter.
constexpr double least_delay_s = 2.0;  ///< The worst response must be noticeably late (twice that if few are late),
constexpr int contrast = 20;           ///< and take this many times the mean, which a healthy tail does not.
constexpr int total_factor = 10;       ///< Shorter delays do as much harm if they add up to this many such responses,
constexpr int recurring_requests = 5;  ///< or if they keep coming: this many requests,
constexpr double recurring_s = 15;     ///< for longer than a leader election disturbs,
constexpr int recurring_divisor = 5;   ///< with delays that fill a fifth of the time.

/// In place of an API. Only writes are timed under TLS, and whether they wait for replication is not known.
constexpr const char* estimated_write = "write";

using model::Bottleneck;
using signals::LateRequests;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_response, &Watcher::on_no_response>(this);
    model.part<model::Estimates>().listen<&Watcher::on_response, &Watcher::on_no_response>(this);
  }

  void on_response(const model::Responded& r) {
    if (r.server == nullptr) return;
    auto& track = responding_[*r.server];
    if (!track) track = log_.track(signals::responding, {.server = r.server->address, .number = r.server->route()});
    auto activity = log_.extend(track, r.at, r.at);
    if (r.exchange == nullptr || r.exchange->needs == Needs::other) return;
    if (!seen_.whole && r.connection.closer >= 0) add_never_completed(r.connection, *r.exchange);
    if (r.at.time_ns - r.exchange->first.time_ns >= least_on_the_way || r.overdue_ns >= least_overdue) {
      add_slow(r);
      if (r.overdue_ns >= least_overdue) return;
    }
    ++activity.prompt;
    activity.delay_ns += r.overdue_ns;
  }

  void on_no_response(const model::NoResponse& r) { add_waiting(log_, r.connection, r.exchange, r.overdue_ns); }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& link) {
      if (const auto awaited = link.outstanding.awaited(); !awaited.empty())
        add_waiting(copy, link, *awaited.front(),
                    link.waited_until_ns(seen_.now.time_ns) - link.due_ns(*awaited.front()));
    });
  }

 private:
  void add_slow(const model::Responded& r) {
    const Exchange& request = *r.exchange;
    if (request.estimated) return add_late(log_, r.connection, request, r.overdue_ns, r.at, false);
    if (!r.timed) return;
    const auto split = model::split_time(r.connection, request, {r.first.time_ns, seen_.at.time_ns, r.overdue_ns});
    add_split(log_, r.connection, request, split, r.at);
    add_late(log_, r.connection, request, without_transfer(r.overdue_ns, split), r.at, false);
  }

  /// The client waits for the rest of a response until the connection ends.
  void add_never_completed(const model::Connection& link, const Exchange& request) {
    if (link.lost[link.direction_of(Side::server)] || request.estimated) return;
    const Stamp& end = link.ended[link.closer];
    add_late(log_, link, request, end.time_ns - std::max(request.sent_ns, link.was_free_ns) - request.wait_ns, end,
             false);
  }

  void add_waiting(Log& log, const model::Connection& link, const Exchange& request, std::int64_t overdue) const {
    if (link.to == nullptr || !seen_.is_sure(link, request) || request.needs == Needs::other || overdue < least_overdue)
      return;
    Stamp until = seen_.now;
    until.time_ns = link.waited_until_ns(until.time_ns);
    const auto split = model::split_wait(link, request, until.time_ns - overdue, until.time_ns);
    // Without the whole response, nothing shows what limits its transfer.
    if (split.bottleneck() != Bottleneck::transfer) add_split(log, link, request, split, until);
    add_late(log, link, request, without_transfer(overdue, split), until, true);
  }

  /// A pause within the response is the broker's own.
  static std::int64_t without_transfer(std::int64_t overdue, const model::TimeSplit& split) {
    return split.response.limit == model::Transfer::Limit::sender ? overdue : overdue - split.response.time_ns;
  }

  static void add_split(Log& log, const model::Connection& link, const Exchange& request, const model::TimeSplit& split,
                        const Stamp& until) {
    const std::int64_t time_ns = split.total_ns();
    if (link.from == nullptr || time_ns < (split.bottleneck() == Bottleneck::way ? least_on_the_way : least_overdue))
      return;
    const Subject subject = about(*link.from, link.to, static_cast<std::int32_t>(split.bottleneck()));
    auto e = log.extend(slow_transfers::exchanges, subject, request.first, until);
    ++e.requests;
    e.total_ns = saturated_sum(e.total_ns, time_ns);
    if (time_ns > e.longest_ns) e.split = fmt::format("{} spent {}", name_or_key(request.api_key), split.text());
    e.longest_ns.raise(time_ns, request.first);
  }

  static void add_late(Log& log, const model::Connection& link, const Exchange& request, std::int64_t overdue,
                       const Stamp& until, bool open) {
    if (overdue < least_overdue || link.client_stopped_reading(request.sent_ns)) return;
    Stamp due = request.first;
    due.time_ns = until.time_ns - overdue;
    const bool replicated = request.needs == Needs::replicas && !request.estimated;  // Its acks are not known.
    auto e = log.extend(replicated ? signals::late_replicated : signals::late,
                        {.server = link.to->address, .number = link.to->route()}, due, until);
    ++e.requests;
    e.overdue_ns = saturated_sum(e.overdue_ns, overdue);
    e.open = open;
    if (overdue > e.longest_ns) e.slowest_api = request.estimated ? estimated_write : name_or_key(request.api_key);
    e.longest_ns.raise(overdue, request.first);
    if (link.from != nullptr && request.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  model::Slot<Server, TrackOf<signals::Promptness>> responding_{model_};
};

double usual_latency(Facts& facts) {
  const auto& all = facts.rows(signals::responding);
  if (all.empty()) return 0;
  const auto sum = joined(all);
  return seconds(sum.delay_ns) / static_cast<double>(std::max<std::uint64_t>(sum.prompt, 1));
}

/// Says where the time of the worst request went, and clears the broker if most of all the time went on the way.
void add_time_split(Facts& facts, Candidate& incident) {
  double way_s = 0, broker_s = 0;
  for (const auto* row : facts.rows(slow_transfers::exchanges)) {
    if (!incident.servers.contains(row->subject->server) || !row->period().touches(incident.period())) continue;
    if (slow_transfers::has_bottleneck(*row, Bottleneck::way)) way_s += seconds(row->total_ns);
    if (slow_transfers::has_bottleneck(*row, Bottleneck::broker)) broker_s += seconds(row->total_ns);
    if (auto& [at, sentence] = incident.evidence.front(); at == row->longest_ns.at)
      sentence = fmt::format("The most overdue {}.", row->split);
  }
  if (way_s <= 2 * broker_s) return;
  incident.cause = "slow-requests";
  incident.fault = Fault::late_responses;
  incident.culprit = {};
  incident.summary += " Most of that time went on the way, in round trips and retransmissions.";
}

Candidate describe(Facts& facts, const RowList<LateRequests>& waits, bool only_replicated) {
  const auto all = joined(waits);
  Candidate incident = candidate(facts, only_replicated ? "slow-replication" : "slow-requests", waits);
  if (only_replicated) incident.fault = Fault::late_replication;
  incident.ongoing = all.open && facts.near_end(all.last.time_ns, one_poll);
  for (const auto* row : waits) incident.servers.insert(row->subject->server);
  const Culprit server = facts.server(*all.subject);
  std::vector<Culprit> brokers;
  for (const auto* row : waits) {
    const Culprit listener = facts.server(*row->subject);
    if (std::ranges::none_of(brokers, [&](const Culprit& known) { return facts.same_broker(known, listener); }))
      brokers.push_back(listener);
  }
  const bool one = brokers.size() == 1;
  const bool only_writes =
      std::ranges::all_of(waits, [](const auto* row) { return row->slowest_api == estimated_write; });
  if (one && !only_replicated && !only_writes) incident.culprit = server;
  incident.summary = fmt::format("{} to {} {} overdue by up to {}.{}", plural(all.requests, "request"),
                                 one ? facts.name_of(server, false) : plural(brokers.size(), "server"),
                                 all.requests == 1 ? "was" : "were", duration_text(seconds(all.longest_ns)),
                                 only_replicated ? " Only requests that wait for replication were late." : "");
  const auto& worst = largest(waits, &LateRequests::longest_ns);
  incident.evidence.push_back(
      {worst.longest_ns.at, fmt::format("The {} request that was most overdue.", worst.slowest_api)});
  incident.tolerable = all.longest_ns < usual_retry || incident.affected.empty();
  incident.leave_open("The capture does not show whether a broker, its followers or the network held them up.");
  add_time_split(facts, incident);
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const double threshold = std::max(least_delay_s, contrast * usual_latency(facts));
  // If the capture dropped a connection's last packets, nothing shows the gap. So one request proves no wait.
  const auto any = [lossy = facts.drops_packets()](const auto& row) {
    return !lossy || !row.open || row.requests >= least_repeats;
  };
  const auto alone = facts.suspects(signals::late, any);
  auto all = facts.suspects(signals::late_replicated, any);
  all.insert(all.end(), alone.begin(), alone.end());
  const auto related = [&](const auto& a, const auto& b) {
    return facts.same_cluster(a.subject->server, b.subject->server);
  };
  for (const auto& waits : bursts(all, short_lull, related)) {
    const auto sum = joined(waits);
    const bool recurs = sum.requests >= recurring_requests && sum.length() >= recurring_s &&
                        seconds(sum.overdue_ns) >= sum.length() / recurring_divisor;
    if (!recurs && seconds(sum.longest_ns) < (sum.requests < least_repeats ? 2 : 1) * threshold &&
        seconds(sum.overdue_ns) < total_factor * threshold)
      continue;
    const bool only_replicated = std::ranges::find_first_of(waits, alone) == waits.end();
    found.push_back(describe(facts, waits, only_replicated));
  }
  slow_transfers::judge(facts, found);
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::late_responses};

}  // namespace kparse::analysis::incidents::slow_requests
