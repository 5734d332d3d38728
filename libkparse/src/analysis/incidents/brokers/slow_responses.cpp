// SPDX-License-Identifier: MIT
// slow-requests: a broker's mean time for an API is high, or far above its past or its peers; or one producer's is
// high. If several brokers are slow only for requests that wait for followers, the cause is slow-replication.
#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "model/network/estimates.h"
#include "model/network/time_split.h"

namespace kparse::analysis::incidents::slow_responses {
namespace {

constexpr std::int64_t slow_response = 100 * millisecond;  ///< A healthy broker needs a few milliseconds.
constexpr double least_slow_share = 0.25;  ///< Fewer slow responses are the tail, even if they raise the mean.
constexpr int least_samples = 6;           ///< Fewer responses give no reliable mean.
constexpr double least_length_s = 8;       ///< A flush or a leader election is over sooner.
constexpr double always_slow_s = 0.2;      ///< Such a mean holds clients up, whatever is usual.
constexpr double least_slowdown = 4;       ///< Load alone makes a healthy broker's mean vary by less than this factor.
constexpr double certain_slowdown = 10;    ///< High confidence needs a factor that no burst of load explains,
constexpr double certain_length_s = 15;    ///< for longer than such a burst.
constexpr double warm_up_mean_s = 1;       ///< After a planned restart, cold caches explain a mean of up to this,
constexpr double warm_up_s = 30;           ///< for up to this long.
constexpr std::int64_t writer_end_slack = 6 * second;  ///< A slowdown this near the capture's end is ongoing.

/// Subject: server, Server::route() as number, and the API as name.
struct ResponseTimes : Durations {
  enum Replicated : std::int64_t { unknown = -1, not_all, all } replicated = unknown;  ///< Of the slow requests.
  void map(auto as) { Durations::map(as.newest(replicated)); }
};
using Gauge = incidents::Gauge<ResponseTimes>;
constexpr SignalType<ResponseTimes> quick{"quick-responses", 6 * second}, slow{"slow-responses", 0, 10 * second};
constexpr Gauge::Scale scale{&quick, slow, slow_response, least_slow_share};
/// Busier clients can hide a slow producer in its broker's mean. Subject: as above, with client_id and host.
constexpr SignalType<ResponseTimes> slow_writes{"slow-writes", 0, 10 * second};
constexpr Gauge::Scale writer_scale{nullptr, slow_writes, 2 * slow_response, 2 * least_slow_share};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_response>(this);
    model.part<model::Estimates>().listen<&Watcher::on_response>(this);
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
    const std::int64_t own_ns =
        model::broker_time_ns(r.connection, *request, {r.first.time_ns, r.at.time_ns, r.overdue_ns});
    ResponseTimes& window = gauges_[*r.server][request->api_key].add(
        log_, scale, [&] { return subject_of(*r.server, request->api_key); }, r.at, own_ns);
    if (request->api_key == api_key::produce && r.client != nullptr &&
        (own_ns >= writer_scale.least_ns || writers_.find(r.connection) != nullptr)) {
      const auto subject = [&] {
        return Subject{r.server->address, r.client->id, r.client->host, "Produce", {}, r.server->route()};
      };
      writers_[r.connection].add(log_, writer_scale, subject, r.at, own_ns).clients.add(r.client->name());
    }
    if (own_ns < scale.least_ns) return;
    const bool replicated = request->needs == Needs::replicas && window.replicated != ResponseTimes::not_all;
    window.replicated = replicated ? ResponseTimes::all : ResponseTimes::not_all;
    if (r.client != nullptr) window.clients.add(r.client->name());
  }

  model::Slot<Server, Gauges> gauges_{model_};
  model::PerConnection<Gauge> writers_{model_};
};

/// Mean times for the same API, in seconds.
struct Baseline {
  std::optional<double> past, peers;
};

Baseline baseline_of(Facts& facts, const Row<ResponseTimes>& suspect) {
  RowList<ResponseTimes> past, peers;
  const Culprit own = facts.server(*suspect.subject);
  for (const auto* row : facts.rows(quick)) {
    if (row->subject->name != suspect.subject->name) continue;
    if (facts.same_broker(own, facts.server(*row->subject))) {
      past.push_back(row);
    } else if (row->covers_half_of(suspect) && facts.same_cluster(own.address, row->subject->server)) {
      peers.push_back(row);
    }
  }
  return {baseline_s(past), baseline_s(peers)};
}

bool stands_out(Facts& facts, const Row<ResponseTimes>& row) {
  const Baseline usual = baseline_of(facts, row);
  const double mean = row.mean_s();
  // A broker that is slow throughout may have nothing to be compared with, and counts too.
  return mean >= always_slow_s || (!usual.past && !usual.peers) ||
         mean >= least_slowdown * std::min(usual.past.value_or(mean), usual.peers.value_or(mean));
}

/// Whether the capture has the broker's followers, and they fetched without pauses.
bool has_prompt_followers(Facts& facts, const Row<ResponseTimes>& suspect) {
  const auto of_leader = [&](const auto& row) {
    return host_of(row.subject->server) == host_of(suspect.subject->server);
  };
  const Period period = suspect.period();
  return cover_half_of(facts.rows(signals::following, of_leader), period) &&
         covered(facts.rows(signals::pausing, of_leader), period) < little * period.length();
}

/// Whether another leader's requests waited for replication too, which points to a follower that they share.
bool others_wait(Facts& facts, const Row<ResponseTimes>& suspect) {
  const Culprit own = facts.server(*suspect.subject);
  return std::ranges::any_of(facts.rows(signals::late_replicated), [&](const auto* row) {
    return row->period().touches(suspect.period()) && facts.same_cluster(own.address, row->subject->server) &&
           !facts.same_broker(own, facts.server(*row->subject));
  });
}

/// Whether Metadata has listed just one broker, which then has no followers.
bool is_only_broker(const Facts& facts) {
  return facts.nodes().all.size() == 1 && !facts.nodes().all.front().advertised.empty();
}

/// The report's latency tables include queueing, and so may have higher figures.
constexpr const char* without_queueing = " Time behind earlier requests on a connection is not counted.";

Candidate describe(Facts& facts, const RowList<ResponseTimes>& rows) {
  const auto all = joined(rows);
  const auto& worst = largest(rows, &ResponseTimes::sum_ns);
  const Baseline usual = baseline_of(facts, worst);
  const Culprit server = facts.server(*worst.subject);
  const bool one = std::ranges::all_of(
      rows, [&](const auto* row) { return facts.same_broker(server, facts.server(*row->subject)); });
  const bool replicated =
      std::ranges::all_of(rows, [](const auto* row) { return row->replicated == ResponseTimes::all; });
  Candidate incident = candidate(facts, !one && replicated ? "slow-replication" : "slow-requests", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, 2 * gauge_window);
  incident.servers = distinct(rows, &Subject::server);
  incident.tolerable = worst.mean_s() < warm_up_mean_s && !incident.ongoing && all.length() < warm_up_s;
  const bool may_be_followers = replicated && !is_only_broker(facts) && (!usual.peers || others_wait(facts, worst)) &&
                                !has_prompt_followers(facts, worst);
  if (one && !may_be_followers) incident.culprit = server;
  incident.summary =
      fmt::format("{} took {} on average for {}{}{}{}.", facts.name_of(server, true), duration_text(worst.mean_s()),
                  worst.subject->name, worst.subject->name.ends_with("Fetch") ? ", beyond its wait" : "",
                  usual.past ? fmt::format(", and {} at other times", duration_text(*usual.past)) : "",
                  usual.peers ? fmt::format("; other brokers took {}", duration_text(*usual.peers)) : "");
  if (!one) incident.summary += " It was not the only slow broker.";
  incident.summary += without_queueing;
  incident.evidence = {
      {worst.first, "Responses become slow."},
      {worst.longest_ns.at, fmt::format("The slowest one: {}.", duration_text(seconds(worst.longest_ns)))}};
  const bool alone = one && !may_be_followers;
  const bool unusual =
      usual.past && worst.mean_s() >= certain_slowdown * *usual.past && worst.length() >= certain_length_s;
  incident.prove_if(alone && unusual, Proof::exclusion,
                    alone ? "The capture does not show that this is unusual for that broker and its load."
                          : "The capture does not show whether that broker or one of its followers was slow.");
  return incident;
}

Candidate describe_writers(Facts& facts, const RowList<ResponseTimes>& rows) {
  const auto all = joined(rows);
  Candidate incident = about_clients(facts, "slow-requests", rows);
  incident.fault = Fault::long_waits;
  incident.culprit = {};
  incident.ongoing = facts.near_end(all.last.time_ns, writer_end_slack);
  incident.summary = fmt::format("Produce took {} on average for {} on {}.", duration_text(all.mean_s()),
                                 clients_text(incident), servers_text(facts, incident.servers));
  incident.summary += without_queueing;
  incident.evidence = {{all.longest_ns.at, "The slowest response."}};
  incident.leave_open("The capture does not show that this is unusual for their topics.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto lasts = [](const auto& row) { return row.samples >= least_samples && row.length() >= least_length_s; };
  auto suspects = facts.suspects(slow, lasts);
  std::erase_if(suspects, [&](const auto* row) { return !stands_out(facts, *row); });
  const auto related = [&](const auto& a, const auto& b) {
    return facts.same_cluster(a.subject->server, b.subject->server);
  };
  for (const auto& rows : bursts(suspects, short_lull, related)) found.push_back(describe(facts, rows));
  const auto writers =
      facts.rows(slow_writes, [&](const auto& row) { return lasts(row) && !cover_half_of(suspects, row.period()); });
  auto series = bursts(writers, short_lull);
  facts.keep_largest(series, [](const auto& rows) { return joined(rows).sum_ns; });
  for (const auto& rows : series) found.push_back(describe_writers(facts, rows));
}

}  // namespace

const Detector detector{
    start<Watcher>, judge, Fault::slow_broker, Scope::server, {quick.name, slow.name, slow_writes.name}};

}  // namespace kparse::analysis::incidents::slow_responses
