// SPDX-License-Identifier: MIT
// controller-failover: another server becomes the active KRaft controller.
#include <algorithm>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents {
namespace controller_failover_detail {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_response); }

  // Only the active controller accepts heartbeats, and serves the metadata log.
  void on_response(const model::Responded& r) {
    if (r.error != 0 || !r.decoded || r.exchange == nullptr || r.server == nullptr || r.client == nullptr) return;
    const bool metadata = r.api_key == api_key::fetch && r.exchange->purpose == Purpose::controller;
    if (!metadata && r.api_key != api_key::broker_heartbeat) return;
    Slot& slot = slots_[*r.server];
    if (!slot) slot = log_.slot(signals::controlling, {.server = r.server->address});
    Episode& e = log_.extend(slot, r.at, r.at);
    ++e.count;
    e.clients.add(r.client->host);
  }

 private:
  model::Slot<Server, Slot> slots_{model_};
};

bool same_cluster(const Row& a, const Row& b) {
  return std::ranges::find_first_of(a.clients.items(), b.clients.items()) != a.clients.items().end() ||
         a.clients.items().contains(std::string(host_of(b.subject->server)));
}

Candidate describe(Facts& facts, const Row& before, const Row& after) {
  Candidate incident = candidate("controller-failover", before);
  incident.start_ns = std::min(before.last.time_ns, after.first.time_ns);
  incident.end_ns = after.first.time_ns;
  incident.culprit = facts.server(before.subject->server);
  incident.servers = {before.subject->server};
  incident.summary = fmt::format(
      "{} stopped being the active controller, and {} took over {} later.", facts.name_of(incident.culprit, true),
      facts.name_of(facts.server(after.subject->server), false), duration_text(incident.period().length()));
  incident.evidence = {{before.last, "The old controller's last successful response."},
                       {after.first, "The new controller's first successful response."}};
  add_affected(incident, after.clients);
  incident.next = "Find out why the old controller stopped. Meanwhile no leader could be elected and no topic changed.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList terms = facts.suspects(signals::controlling, [](const Row& row) { return row.count >= 2; });
  for (const Row* after : terms) {
    const Row* before = nullptr;
    for (const Row* term : terms) {
      if (term->first.time_ns < after->first.time_ns && same_cluster(*term, *after) &&
          (before == nullptr || term->last.time_ns > before->last.time_ns))
        before = term;
    }
    if (before == nullptr || before->subject->server == after->subject->server) continue;
    // The old controller may still complete a long poll. If it goes on for longer, there are two clusters.
    if (before->last.time_ns - after->first.time_ns > second) continue;
    if (!facts.captured_around(before->last.time_ns).contains(after->first.time_ns)) continue;
    found.push_back(describe(facts, *before, *after));
  }
}

}  // namespace
}  // namespace controller_failover_detail

const Detector controller_failover{start<controller_failover_detail::Watcher>, controller_failover_detail::judge,
                                   Fault::controller_failover};

}  // namespace kparse::analysis::incidents
