// SPDX-License-Identifier: MIT
// slow-requests: clients spend half of their time in waits that the protocol allows, such as for a rebalance, a quota
// or the controller. The confidence is always low.
#include "analysis/common/broker_speed.h"
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"

namespace kparse::analysis::incidents::long_waits {
namespace {

constexpr std::int64_t least_wait = 5 * second;    ///< Shorter waits are normal: a new group waits 3 s for members.
constexpr std::int64_t long_wait = 7 * second;     ///< One such wait is enough. It exceeds two heartbeat intervals.
constexpr std::int64_t least_total = 15 * second;  ///< Otherwise the waits must add up to several rebalances.

/// Subject: client_id, host, server, and the API key as number.
struct Waits {
  std::uint64_t requests = 0;
  std::int64_t waited_ns = 0;
  Peak longest_ns;
  void map(auto as) { as.counter(requests).sum(waited_ns).maximum(longest_ns); }
};
constexpr SignalType<Waits> waiting{"waiting", short_lull, least_total};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_response, &Watcher::on_no_response>(this);
  }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& c) {
      if (const auto awaited = c.outstanding.awaited(); !awaited.empty()) add_unanswered(copy, c, *awaited.front());
    });
  }

 private:
  void on_response(const model::Responded& r) {
    if (r.exchange == nullptr) return;
    if (r.throttle_ms > 0) return add(log_, r.connection, *r.exchange, r.throttle_ms * millisecond, r.at, false);
    if (r.overdue_ns >= least_wait && r.exchange->needs == Needs::other)
      add(log_, r.connection, *r.exchange, r.overdue_ns, r.at, false);
  }

  void on_no_response(const model::NoResponse& r) { add_unanswered(log_, r.connection, r.exchange); }

  void add_unanswered(Log& log, const model::Connection& c, const Exchange& request) const {
    const Stamp& until = c.closer >= 0 ? c.ended[c.closer] : seen_.now;
    const std::int64_t time_ns = until.time_ns - c.due_ns(request);
    if (time_ns >= least_wait && request.needs == Needs::other && seen_.is_sure(c, request) && has_arrived(c))
      add(log, c, request, time_ns, until, true);
  }

  /// Whether TCP has acknowledged the request. If not, the capture lacks the response, or the path is dead.
  static bool has_arrived(const model::Connection& c) {
    const model::Flow& sent = c.flow(Side::client);
    return !c.segments || !sent.placed || sent.acknowledged >= sent.next || c.outstanding.awaited().size() > 1;
  }

  static void add(Log& log, const model::Connection& c, const Exchange& request, std::int64_t time_ns,
                  const Stamp& until, bool unanswered) {
    if (c.from == nullptr || c.to == nullptr) return;
    auto e = log.extend(waiting, about(*c.from, c.to, request.api_key), request.first, until);
    ++e.requests;
    e.open = unanswered;
    e.waited_ns = saturated_sum(e.waited_ns, time_ns);
    e.longest_ns.raise(time_ns, request.first);
  }
};

Candidate describe(Facts& facts, const RowList<Waits>& rows) {
  const auto all = joined(rows);
  const auto key = static_cast<std::int16_t>(all.subject->number);
  const bool rebalance = waits_for_members(key);
  Candidate incident =
      rebalance ? about_consumers(facts, "slow-requests", rows) : about_clients(facts, "slow-requests", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, one_poll);
  incident.summary = fmt::format("{} of {} to {} waited for up to {}.",
                                 plural(all.requests, name_or_key(key) + " request"), clients_text(incident),
                                 servers_text(facts, incident.servers), duration_text(seconds(all.longest_ns)));
  incident.culprit = {.group = incident.culprit.group};
  incident.evidence = {{all.longest_ns.at, "The request that waited longest."}};
  incident.leave_open("The protocol allows this wait, so the application may expect it.");
  if (!rebalance) return incident;
  incident.summary += " This wait is part of a rebalance" +
                      (incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group) + '.';
  incident.next = "See when each member joined (kparse groups).";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto suspects = facts.suspects(waiting, [lossy = facts.drops_packets()](const auto& row) {
    // One request without a response proves nothing if the capture may have dropped the connection's last packets.
    if (lossy && row.open && row.requests == 1) return false;
    return (row.waited_ns >= least_total || row.longest_ns >= long_wait) && seconds(row.waited_ns) >= row.length() / 2;
  });
  const auto key = [&](const auto& row) { return std::pair(row.subject->number, facts.group_of(*row.subject)); };
  for (const auto& rows : bursts_by(suspects, longest_respite, key)) found.push_back(describe(facts, rows));
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::long_waits};

}  // namespace kparse::analysis::incidents::long_waits
