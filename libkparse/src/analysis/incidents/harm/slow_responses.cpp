// SPDX-License-Identifier: MIT
// slow-requests: a broker takes far longer for an API than it did before, or than its peers do.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/harm/gauge.h"
#include "analysis/incidents/signals.h"
#include "model/estimates.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace slow_responses_detail {
namespace {

/// Subject: server, Server::route() as number, and the API as name. value: 1 if the requests wait for replication.
constexpr SignalType quick{"quick-responses", 6 * second};
constexpr SignalType slow{"slow-responses", 0, 10 * second};
constexpr Gauge::Scale scale{&quick, slow, 100 * millisecond, 0.25};
/// Busier clients can hide a slow producer in its broker's mean. Subject: as above, with client_id and host.
constexpr SignalType slow_writes{"slow-writes", 0, 10 * second};
constexpr Gauge::Scale writer_scale{nullptr, slow_writes, 2 * scale.least_ns, 0.5};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_response);
    model.part<model::Estimates>().listen(this, &Watcher::on_response);
  }

  void add_unfinished(Log& copy) const override {
    gauges_.each([&](const Server& server, const Gauges& gauges) {
      for (const auto& [key, gauge] : gauges) Gauge(gauge).end_window(copy, scale, subject_of(server, key));
    });
  }

 private:
  using Gauges = std::map<std::int16_t, Gauge>;

  static Subject subject_of(const Server& server, std::int16_t key) {
    return {.server = server.address, .name = name_or_key(key), .number = server.route()};
  }

  void on_response(const model::Responded& r) {
    const Exchange* const request = r.exchange;
    if (request == nullptr || r.server == nullptr || !r.timed || request->needs == Needs::other ||
        request->purpose != Purpose::application || r.connection.client_stopped_reading(request->sent_ns))
      return;
    // Neither the way to the broker nor the transfer of a large response is the broker's time.
    const std::int64_t way_ns = r.connection.flow(Side::client).round_trip_ns;
    const std::int64_t transfer_ns = std::clamp<std::int64_t>(r.at.time_ns - r.first.time_ns, 0, r.overdue_ns);
    const std::int64_t own_ns =
        std::max<std::int64_t>(0, r.overdue_ns - transfer_ns - (way_ns >= model::Tcp::least_distant_ns ? way_ns : 0));
    Episode& window = gauges_[*r.server][request->api_key].add(
        log_, scale, [&] { return subject_of(*r.server, request->api_key); }, r.at, own_ns);
    if (request->api_key == api_key::produce && r.client != nullptr &&
        (own_ns >= writer_scale.least_ns || writers_.find(r.connection) != nullptr)) {
      const auto subject = [&] {
        return Subject{r.server->address, r.client->id, r.client->host, "Produce", {}, r.server->route()};
      };
      writers_[r.connection].add(log_, writer_scale, subject, r.at, own_ns).clients.add(r.client->name());
    }
    if (own_ns < scale.least_ns) return;
    window.value = request->needs == Needs::replicas && window.value != 0 ? 1 : 0;
    if (r.client != nullptr) window.clients.add(r.client->name());
  }

  model::Slot<Server, Gauges> gauges_{model_};
  model::PerConnection<Gauge> writers_{model_};
};

/// Mean times for the same API, in seconds.
struct Baseline {
  std::optional<double> past, peers;
};

Baseline baseline_of(Facts& facts, const Row& suspect) {
  Episode past, peers;
  const Culprit own = facts.server(*suspect.subject);
  for (const Row* row : facts.rows(quick)) {
    if (row->subject->name != suspect.subject->name) continue;
    if (facts.same_broker(own, facts.server(*row->subject))) {
      join(past, *row);
    } else if (row->period().overlap(suspect.period()) >= suspect.period().length() / 2 &&
               facts.same_cluster(own.address, row->subject->server)) {
      join(peers, *row);
    }
  }
  const auto mean = [](const Episode& e) { return e.count >= 3 ? std::optional(mean_of(e)) : std::nullopt; };
  return {mean(past), mean(peers)};
}

/// A mean of so many seconds is slow, whatever is usual.
constexpr double always_slow = 0.2;
/// Load alone makes a healthy broker's mean vary by less than this factor.
constexpr double least_slowdown = 4;

bool stands_out(Facts& facts, const Row& row) {
  const Baseline usual = baseline_of(facts, row);
  const double mean = mean_of(row);
  // A broker that is slow throughout has nothing to be compared with.
  return mean >= always_slow || (!usual.past && !usual.peers) ||
         mean >= least_slowdown * std::min(usual.past.value_or(mean), usual.peers.value_or(mean));
}

/// Whether the capture has the broker's followers, and they fetched without pauses.
bool has_prompt_followers(Facts& facts, const Row& suspect) {
  const auto of_leader = [&](const Row& row) {
    return host_of(row.subject->server) == host_of(suspect.subject->server);
  };
  const Period period = suspect.period();
  return covered(facts.rows(signals::following, of_leader), period) >= period.length() / 2 &&
         covered(facts.rows(signals::pausing, of_leader), period) < period.length() / 4;
}

/// Whether another leader's requests waited for replication too, which points to a follower that they share.
bool others_wait(Facts& facts, const Row& suspect) {
  const Culprit own = facts.server(*suspect.subject);
  return std::ranges::any_of(facts.rows(signals::late_replicated), [&](const Row* row) {
    return row->period().touches(suspect.period()) && facts.same_cluster(own.address, row->subject->server) &&
           !facts.same_broker(own, facts.server(*row->subject));
  });
}

/// The tables of latency include that time, and so may have higher figures.
constexpr const char* without_queueing = " Time behind earlier requests on a connection is not counted.";

Candidate describe(Facts& facts, const RowList& rows) {
  const Row all = joined(rows);
  const Row& worst = **std::ranges::max_element(rows, {}, &Row::total);
  const Baseline usual = baseline_of(facts, worst);
  const Culprit server = facts.server(*worst.subject);
  const bool one =
      std::ranges::all_of(rows, [&](const Row* row) { return facts.same_broker(server, facts.server(*row->subject)); });
  const bool replicated = std::ranges::all_of(rows, [](const Row* row) { return row->value == 1; });
  Candidate incident = candidate(!one && replicated ? "slow-replication" : "slow-requests", all);
  incident.ongoing = facts.near_end(all.last.time_ns, 4 * second);
  incident.servers = distinct(rows, &Subject::server);
  incident.tolerable = mean_of(worst) < 1 && !incident.ongoing && all.period().length() < 30;
  if (one) incident.culprit = server;
  incident.summary =
      fmt::format("{} took {} on average for {}{}{}{}.", facts.name_of(server, true), duration_text(mean_of(worst)),
                  worst.subject->name, worst.subject->name.ends_with("Fetch") ? ", beyond its wait" : "",
                  usual.past ? fmt::format(", and {} at other times", duration_text(*usual.past)) : "",
                  usual.peers ? fmt::format("; other brokers took {}", duration_text(*usual.peers)) : "");
  if (!one) incident.summary += " It was not the only slow broker.";
  incident.summary += without_queueing;
  incident.evidence = {{worst.first, "Responses become slow."},
                       {worst.peak_at, fmt::format("The slowest one: {}.", duration_text(seconds(worst.peak)))}};
  add_affected(incident, all.clients);
  incident.next =
      one ? "Look at that broker's disk latency, request queue and CPU."
          : "Look for one slow follower, which delays acks=all on all its leaders, and at what the brokers share.";
  if (!one) {
    incident.doubt =
        "A slow broker also delays the others, so it need not be this one. A capture on the leader, with its "
        "followers' fetches, would settle it.";
  } else if (!usual.past || mean_of(worst) < 10 * *usual.past || worst.period().length() < 15) {
    incident.doubt = "This may be usual for that broker and its load. A capture of a healthy period would settle it.";
  } else if (replicated && (!usual.peers || others_wait(facts, worst)) && !has_prompt_followers(facts, worst)) {
    incident.doubt =
        "These requests also wait for followers. A capture on that broker, and one on them, would settle it.";
  }
  return incident;
}

Candidate describe_writers(Facts& facts, const RowList& rows) {
  const Row all = joined(rows);
  Candidate incident = about_clients("slow-requests", rows);
  incident.fault = Fault::long_waits;
  incident.ongoing = facts.near_end(all.last.time_ns, 6 * second);
  incident.summary =
      fmt::format("Produce took {} on average for {} on {}, and less for other clients.", duration_text(mean_of(all)),
                  clients_text(incident), servers_text(facts, incident.servers));
  incident.summary += without_queueing;
  incident.evidence = {{all.peak_at, "The slowest response."}};
  incident.next = "Look at the disks and the followers of their partitions, and at the size of their batches.";
  incident.doubt = "This may be usual for their topics. A capture of a healthy period would settle it.";
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto lasts = [](const Row& row) { return row.count >= 6 && row.period().length() >= 8; };
  RowList suspects = facts.suspects(slow, lasts);
  std::erase_if(suspects, [&](const Row* row) { return !stands_out(facts, *row); });
  const auto related = [&](const Row& a, const Row& b) {
    return facts.same_cluster(a.subject->server, b.subject->server);
  };
  for (const RowList& rows : bursts(suspects, 10 * second, related)) found.push_back(describe(facts, rows));
  const RowList writers = facts.rows(slow_writes, [&](const Row& row) {
    return lasts(row) && covered(suspects, row.period()) < row.period().length() / 2;
  });
  std::vector<RowList> series = bursts(writers, 10 * second);
  facts.keep_largest(series, [](const RowList& rows) { return joined(rows).total; });
  for (const RowList& rows : series) found.push_back(describe_writers(facts, rows));
}

}  // namespace
}  // namespace slow_responses_detail

const Detector slow_responses{
    start<slow_responses_detail::Watcher>,
    slow_responses_detail::judge,
    Fault::slow_broker,
    Detector::Scope::server,
    {slow_responses_detail::quick.name, slow_responses_detail::slow.name, slow_responses_detail::slow_writes.name}};

}  // namespace kparse::analysis::incidents
