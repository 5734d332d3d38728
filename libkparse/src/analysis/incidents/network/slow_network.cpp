// SPDX-License-Identifier: MIT
// slow-network: a host's TCP acknowledgements take long. The kernel sends them, so no application is to blame.
#include "analysis/incidents/detector.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::slow_network {
namespace {

constexpr double least_slow_share = 0.9;   ///< A slow path delays nearly all acknowledgements.
constexpr int least_samples = 6;           ///< Fewer give no reliable mean.
constexpr double least_length_s = 5;       ///< One large transfer fills a queue for a shorter time.
constexpr double least_slowdown = 4;       ///< Jitter changes a host's usual time by less than this factor.
constexpr double beyond_distance_s = 0.3;  ///< Without a usual time: the round trip between distant cloud regions.
constexpr double longest_route_s = 0.75;   ///< No distance explains more, not even a geostationary satellite.
constexpr double delayed_ack_s = 0.25;     ///< Some systems delay acknowledgements by 200 ms on purpose.

using signals::AckTimes;
using Gauge = incidents::Gauge<AckTimes>;
constexpr Gauge::Scale scale{&signals::quick_acks, signals::slow_acks, model::Tcp::least_distant_ns, least_slow_share};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_round_trip>(this); }

  void add_unfinished(Log& copy) const override {
    hosts_.each([&](const Host& host) { Gauge(host.gauge).end_window(copy, scale, {.host = host.key}); });
  }

  void expire(std::int64_t before_ns) override { hosts_.expire(before_ns); }

 private:
  struct Host : model::Entity {
    std::string key;
    Gauge gauge;
  };

  void on_round_trip(const model::RoundTrip& r) {
    const ConversationInfo& ends = *r.connection.info;
    const bool by_client = r.side == Side::client;
    model::Ref<Host>& host = by_connection_[r.connection][by_client ? 0 : 1];
    if (host == nullptr)
      host = hosts_.get(host_of(by_client ? ends.client : ends.server), r.at.time_ns, [](Host& /*added*/) {});
    if (host == nullptr) return;
    host->seen_ns = r.at.time_ns;
    AckTimes& window = hosts_.edit(*host).gauge.add(
        log_, scale, [&] { return Subject{.host = host->key}; }, r.at, r.time_ns);
    if (r.time_ns < scale.least_ns) return;
    const std::string_view peer = host_of(by_client ? ends.server : ends.client);
    window.peer = window.peer.empty() || window.peer == peer ? peer : AckTimes::several;
    if (r.client != nullptr && r.connection.purpose == Purpose::application) window.clients.add(r.client->name());
  }

  model::Table<Host> hosts_{model_, "hosts", Signal::max_tracks};
  model::PerConnection<std::array<model::Ref<Host>, 2>> by_connection_{model_};
};

RowList<AckTimes> quick_times(Facts& facts, const Row<AckTimes>& slow) {
  return facts.rows(signals::quick_acks, [&](const auto& row) { return row.subject->host == slow.subject->host; });
}

/// `located`: other connections show that it is not the link of the host at the other end.
Candidate describe(Facts& facts, const RowList<AckTimes>& rows, const std::string& host, bool located) {
  const auto all = joined(rows);
  const std::optional<double> usual = baseline_s(quick_times(facts, all));
  Candidate incident = candidate(facts, "slow-network", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, 2 * gauge_window);
  incident.hosts = {host};
  incident.culprit = facts.on_host(host);
  const bool is_client = incident.culprit.address.empty();
  const std::string client = only(all.clients.items());
  if (is_client)
    incident.culprit = {.address = host, .client_id = client == host ? "" : std::string(model::id_in_label(client))};
  incident.summary = fmt::format(
      "On the connections of {}, TCP acknowledgements took {} on average{}.",
      is_client ? client_name(incident.culprit.client_id, host) : facts.name_of(incident.culprit, false),
      duration_text(all.mean_s()), usual ? fmt::format(", and {} at other times", duration_text(*usual)) : "");
  incident.evidence = {
      {all.first, "Acknowledgements become slow."},
      {all.longest_ns.at, fmt::format("The slowest one, after {}.", duration_text(seconds(all.longest_ns)))}};
  incident.next = fmt::format("Measure the round trip to {} with ping, from several hosts.", host);
  const bool unusual = all.mean_s() >= (usual ? delayed_ack_s : longest_route_s);
  incident.prove_if(
      unusual && located, Proof::exclusion,
      unusual ? "The link of either end may be at fault."
              : "The capture does not rule out a long distance, or acknowledgements that are delayed on purpose.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const std::set<std::string> ever_quick = distinct(facts.rows(signals::quick_acks), &Subject::host);
  auto slow = facts.suspects(signals::slow_acks, [&](const auto& row) {
    return row.samples >= least_samples && row.length() >= least_length_s &&
           (row.mean_s() >= beyond_distance_s || ever_quick.contains(row.subject->host));
  });
  std::erase_if(slow, [&](const auto* row) {
    // Drop a host that was also quick at that time: merged summaries may show it from near and from far.
    if (covered(quick_times(facts, *row), row->period()) > row->length() / 2) return true;
    const std::optional<double> usual = baseline_s(quick_times(facts, *row));
    return row->mean_s() < (usual ? least_slowdown * *usual : beyond_distance_s);
  });
  for (const auto& rows : bursts_by(slow, short_lull, [](const auto& row) { return row.peer; })) {
    // If all peers of one host seem slow, blame that host: the capture was taken behind its slow link.
    const auto all = joined(rows);
    const auto quick = facts.rows(signals::quick_acks, [&](const auto& row) {
      return row.subject->host != all.peer && row.period().overlap(all.period()) > all.length() / 2;
    });
    if (quick.empty() && all.peer != AckTimes::several && distinct(rows, &Subject::host).size() > 1) {
      found.push_back(describe(facts, rows, all.peer, true));
      continue;
    }
    const bool located = !quick.empty() || all.peer == AckTimes::several;
    for (const auto& own : bursts_by(rows, short_lull, [](const auto& row) { return row.subject; }))
      found.push_back(describe(facts, own, own.front()->subject->host, located));
  }
}

}  // namespace

const Detector detector{
    start<Watcher>, judge, Fault::slow_path, Scope::server, {signals::quick_acks.name, signals::slow_acks.name}};

}  // namespace kparse::analysis::incidents::slow_network
