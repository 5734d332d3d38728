// SPDX-License-Identifier: MIT
// slow-requests: clients spend their time in waits that the protocol allows, such as for a rebalance or the controller.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/common/broker_speed.h"
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace long_waits_detail {
namespace {

/// Subject: client_id, host, server, and the API key as number. count: requests. total, peak: their time in ns.
constexpr SignalType waiting{"waiting", 10 * second, 15 * second};

/// Members learn of a rebalance with their next heartbeat, after 3 s, and a new group waits twice that for more.
constexpr std::int64_t long_wait = 7 * second;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_response, &Watcher::on_no_response);
  }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& c) {
      if (const auto awaited = c.outstanding.awaited(); !awaited.empty()) add_unanswered(copy, c, *awaited.front());
    });
  }

 private:
  /// A new group waits 3 s for its members.
  static constexpr std::int64_t least_wait = 5 * second;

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

  /// A broker's kernel acknowledges a request that waits. Otherwise the capture lacks the response, or the path is
  /// dead.
  static bool has_arrived(const model::Connection& c) {
    const model::Flow& sent = c.flow(Side::client);
    return !c.segments || !sent.placed || sent.acknowledged >= sent.next || c.outstanding.awaited().size() > 1;
  }

  static void add(Log& log, const model::Connection& c, const Exchange& request, std::int64_t time_ns,
                  const Stamp& until, bool unanswered) {
    if (c.from == nullptr || c.to == nullptr) return;
    Episode& e = log.extend(
        waiting, {.server = c.to->address, .client_id = c.from->id, .host = c.from->host, .number = request.api_key},
        request.first, until);
    ++e.count;
    e.open = unanswered;
    e.total = saturated_sum(e.total, time_ns);
    raise_peak(e, time_ns, request.first);
  }
};

Candidate describe(Facts& facts, const RowList& rows) {
  const Row all = joined(rows);
  const auto key = static_cast<std::int16_t>(all.subject->number);
  Candidate incident = about_clients("slow-requests", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, second);
  incident.summary =
      fmt::format("{} of {} to {} waited for up to {}.", plural(all.count, name_or_key(key) + " request"),
                  clients_text(incident), servers_text(facts, incident.servers), duration_text(seconds(all.peak)));
  incident.culprit = {};
  incident.evidence = {{all.peak_at, "The request that waited longest."}};
  incident.next = "See what these requests wait for: the controller, remote storage or a quota.";
  incident.doubt = "The protocol allows this wait, so the application may expect it. Its log would settle it.";
  if (waits_for_members(key)) {
    incident.culprit.group = facts.group_of(*all.subject);
    incident.summary += fmt::format(" The rebalance{} was waiting for another member.",
                                    incident.culprit.group.empty() ? "" : " of group " + incident.culprit.group);
    incident.next = "Find the member that did not join again (kparse groups): it is dead, or busy between polls.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList suspects = facts.suspects(waiting, [lossy = facts.drops_packets()](const Row& row) {
    // If the capture dropped a connection's last packets, nothing shows the gap.
    if (lossy && row.open && row.count == 1) return false;
    return (row.total >= 15 * second || row.peak >= long_wait) && seconds(row.total) >= row.period().length() / 2;
  });
  const auto key = [&](const Row& row) { return std::pair(row.subject->number, facts.group_of(*row.subject)); };
  for (const RowList& rows : bursts_by(suspects, longest_respite, key)) found.push_back(describe(facts, rows));
}

}  // namespace
}  // namespace long_waits_detail

const Detector long_waits{start<long_waits_detail::Watcher>, long_waits_detail::judge, Fault::long_waits};

}  // namespace kparse::analysis::incidents
