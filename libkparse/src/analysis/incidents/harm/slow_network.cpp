// SPDX-License-Identifier: MIT
// slow-network: a host's TCP acknowledgements take long. The kernel sends them, so no application is to blame.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/harm/gauge.h"
#include "analysis/incidents/signals.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace slow_network_detail {
namespace {

constexpr Gauge::Scale scale{&signals::quick_acks, signals::slow_acks, model::Tcp::least_distant_ns, 0.9};
/// In seconds. No distance explains a longer round trip, not even that of a geostationary satellite.
constexpr double longest_route = 0.75;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_round_trip); }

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
    Episode& window = hosts_.edit(*host).gauge.add(
        log_, scale, [&] { return Subject{.host = host->key}; }, r.at, r.time_ns);
    if (r.time_ns < scale.least_ns) return;
    const std::string_view peer = host_of(by_client ? ends.server : ends.client);
    window.note = window.note.empty() || window.note == peer ? peer : "several";
    if (r.client != nullptr && r.connection.purpose == Purpose::application) window.clients.add(r.client->name());
  }

  model::Table<Host> hosts_{model_, "hosts", Signal::max_tracks};
  model::PerConnection<std::array<model::Ref<Host>, 2>> by_connection_{model_};
};

RowList quick_times(Facts& facts, const Row& slow) {
  return facts.rows(signals::quick_acks, [&](const Row& row) { return row.subject->host == slow.subject->host; });
}

/// The host's mean at other times, in seconds. Nothing if it was never quick.
std::optional<double> usual_time(Facts& facts, const Row& slow) {
  const RowList quick = quick_times(facts, slow);
  return !quick.empty() && joined(quick).count >= 3 ? std::optional(mean_of(joined(quick))) : std::nullopt;
}

Candidate describe(Facts& facts, const RowList& rows, const std::string& host) {
  const Row all = joined(rows);
  const std::optional<double> usual = usual_time(facts, all);
  Candidate incident = candidate("slow-network", all);
  incident.ongoing = facts.near_end(all.last.time_ns, 4 * second);
  incident.hosts = {host};
  incident.culprit = facts.on_host(host);
  const bool is_client = incident.culprit.address.empty();
  const std::string client = only(all.clients.items());
  if (is_client) incident.culprit = {.address = host, .client_id = client == host ? "" : client};
  incident.summary = fmt::format(
      "The network path of {} was slow: TCP acknowledgements took {} on average{}.",
      is_client ? client_name(incident.culprit.client_id, host) : facts.name_of(incident.culprit, false),
      duration_text(mean_of(all)), usual ? fmt::format(", and {} at other times", duration_text(*usual)) : "");
  incident.evidence = {{all.first, "Acknowledgements become slow."},
                       {all.peak_at, fmt::format("The slowest one, after {}.", duration_text(seconds(all.peak)))}};
  add_affected(incident, all.clients);
  incident.next = fmt::format("Look for a full link, traffic shaping or a longer route on the way to {}.", host);
  if (!usual && mean_of(all) < longest_route) {
    incident.doubt =
        "It was never faster, so the host may just be far away. A capture of a healthy period would settle it.";
  } else if (mean_of(all) < 0.25) {
    incident.doubt =
        "Some systems delay acknowledgements by up to 200 ms on purpose. A ping at such a time would settle it.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // About the round trip between the most distant cloud regions.
  constexpr double beyond_distance = 0.3;
  const std::set<std::string> ever_quick = distinct(facts.rows(signals::quick_acks), &Subject::host);
  RowList slow = facts.suspects(signals::slow_acks, [&](const Row& row) {
    return row.count >= 6 && row.period().length() >= 5 &&
           (mean_of(row) >= beyond_distance || ever_quick.contains(row.subject->host));
  });
  std::erase_if(slow, [&](const Row* row) {
    // Merged summaries may have the host from near and from far.
    if (covered(quick_times(facts, *row), row->period()) > row->period().length() / 2) return true;
    const std::optional<double> usual = usual_time(facts, *row);
    return mean_of(*row) < (usual ? 4 * *usual : beyond_distance);
  });
  for (const RowList& rows : bursts_by(slow, 10 * second, [](const Row& row) { return row.note; })) {
    // In a capture on the host with the slow link, all its peers seem slow.
    const Row all = joined(rows);
    const RowList quick = facts.rows(signals::quick_acks, [&](const Row& row) {
      return row.subject->host != all.note && row.period().overlap(all.period()) > all.period().length() / 2;
    });
    if (quick.empty() && all.note != "several" && distinct(rows, &Subject::host).size() > 1) {
      found.push_back(describe(facts, rows, all.note));
      continue;
    }
    for (const RowList& own : bursts_by(rows, 10 * second, [](const Row& row) { return row.subject; })) {
      Candidate& incident = found.emplace_back(describe(facts, own, own.front()->subject->host));
      if (quick.empty() && all.note != "several" && incident.doubt.empty())
        incident.doubt =
            "The link of either end may be at fault. A capture with their other connections would settle it.";
    }
  }
}

}  // namespace
}  // namespace slow_network_detail

const Detector slow_network{start<slow_network_detail::Watcher>,
                            slow_network_detail::judge,
                            Fault::slow_path,
                            Detector::Scope::server,
                            {signals::quick_acks.name, signals::slow_acks.name}};

}  // namespace kparse::analysis::incidents
