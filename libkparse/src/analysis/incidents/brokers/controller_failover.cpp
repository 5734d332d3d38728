// SPDX-License-Identifier: MIT
// controller-failover: another server becomes the active KRaft controller, and serves hosts that the old one served.
#include "analysis/incidents/detector.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents::controller_failover {
namespace {

constexpr int least_responses = 2;  ///< A single response may be a late one from an earlier term.

/// A server acts as the active controller. Subject: server.
struct Term {
  std::uint64_t responses = 0;
  Names hosts;  ///< Those that it served.
  void map(auto as) { as.counter(responses).names(hosts); }
};
constexpr SignalType<Term> controlling{"controlling", 3 * second};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_response>(this); }

  // Only the active controller accepts heartbeats, and serves the metadata log.
  void on_response(const model::Responded& r) {
    if (r.error != 0 || !r.decoded || r.exchange == nullptr || r.server == nullptr || r.client == nullptr) return;
    const bool metadata = r.api_key == api_key::fetch && r.exchange->purpose == Purpose::controller;
    if (!metadata && r.api_key != api_key::broker_heartbeat) return;
    auto& track = tracks_[*r.server];
    if (!track) track = log_.track(controlling, {.server = r.server->address});
    auto e = log_.extend(track, r.at, r.at);
    ++e.responses;
    e.hosts.add(r.client->host);
  }

 private:
  model::Slot<Server, TrackOf<Term>> tracks_{model_};
};

bool same_cluster(const Row<Term>& a, const Row<Term>& b) {
  return std::ranges::find_first_of(a.hosts.items(), b.hosts.items()) != a.hosts.items().end() ||
         a.hosts.items().contains(std::string(host_of(b.subject->server)));
}

Candidate describe(Facts& facts, const Row<Term>& before, const Row<Term>& after) {
  Candidate incident = candidate(facts, "controller-failover", {&before});
  incident.start_ns = std::min(before.last.time_ns, after.first.time_ns);
  incident.end_ns = after.first.time_ns;
  incident.culprit = facts.server(before.subject->server);
  incident.servers = {before.subject->server};
  incident.summary = fmt::format(
      "{} stopped being the active controller, and {} took over within {}.", facts.name_of(incident.culprit, true),
      facts.name_of(facts.server(after.subject->server), false), duration_text(incident.period().length()));
  incident.evidence = {{before.last, "The old controller's last successful response."},
                       {after.first, "The new controller's first successful response."}};
  add_affected(incident, after.hosts);
  incident.next = "See the old controller's log for this time.";
  incident.proof = Proof::exclusion;
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto terms = facts.suspects(controlling, [](const auto& row) { return row.responses >= least_responses; });
  for (const auto* after : terms) {
    const Row<Term>* before = nullptr;
    for (const auto* term : terms) {
      if (term->first.time_ns < after->first.time_ns && same_cluster(*term, *after) &&
          (before == nullptr || term->last.time_ns > before->last.time_ns))
        before = term;
    }
    if (before == nullptr || before->subject->server == after->subject->server) continue;
    // The old controller may still complete a long poll. If it goes on for longer, there are two clusters.
    if (before->last.time_ns - after->first.time_ns > one_poll) continue;
    if (!facts.captured_around(before->last.time_ns).contains(after->first.time_ns)) continue;
    found.push_back(describe(facts, *before, *after));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::controller_failover};

}  // namespace kparse::analysis::incidents::controller_failover
