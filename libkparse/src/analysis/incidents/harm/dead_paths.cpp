// SPDX-License-Identifier: MIT
// unreachable: TCP retransmits again and again, and nothing is acknowledged.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/saturate.h"
#include "model/brokers.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace dead_paths_detail {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_retransmitted); }

 private:
  struct Counted {
    Stamp first;
    std::uint64_t times = 0;
  };

  void on_retransmitted(const model::Retransmitted& r) {
    const model::Connection& c = r.connection;
    const bool by_client = r.side == Side::client;
    const model::Flow& receiver = c.flow(by_client ? Side::server : Side::client);
    // Clients with a short connect timeout give up after one retransmission.
    const bool persists = r.syn || (r.times >= 2 && r.at.time_ns - r.first.time_ns >= 2 * second);
    if (!persists || receiver.window_closed || !seen_.brokers().is_kafka(c.server())) return;
    const std::string host(host_of(c.info->client));
    Episode& e = log_.extend(signals::unreachable,
                             {.server = std::string(c.server()),
                              .client_id = c.client_id,
                              .host = host,
                              .name = by_client ? "client" : "server"},
                             r.first, r.at);
    const Counted before = std::exchange(counted_[c][by_client ? 0 : 1], {r.first, r.times});
    if (!r.syn || e.count == 0) e.note = r.syn ? "connect" : "";
    e.count += r.times - (before.first == r.first && before.times < r.times ? before.times : 0);
    e.total = static_cast<std::int64_t>(e.count);
    raise_peak(e, r.at.time_ns - r.first.time_ns, r.at);
    e.value = receiver.last_ns > r.first.time_ns ? 1 : 0;
    e.clients.add(host);
  }

  model::PerConnection<std::array<Counted, 2>> counted_{model_};
};

std::string server_host(const Row& row) { return std::string(host_of(row.subject->server)); }

/// The host with the most dead paths. Of two, the one that does not acknowledge.
std::string common_host(const RowList& rows) {
  std::map<std::string, std::pair<std::set<std::string>, std::uint64_t>> hosts;
  for (const Row* row : rows) {
    hosts[row->subject->host].first.insert(server_host(*row));
    hosts[server_host(*row)].first.insert(row->subject->host);
    // A client that gets nothing retransmits too, although the server has its requests.
    if (row->subject->name == "server") hosts[row->subject->host].second += row->count;
    if (row->subject->name != "server" && row->value != 1) hosts[server_host(*row)].second += row->count;
  }
  hosts.erase("");
  if (hosts.empty()) return {};
  return std::ranges::max_element(hosts, {},
                                  [](const auto& h) { return std::pair(h.second.first.size(), h.second.second); })
      ->first;
}

void explain(Facts& facts, const RowList& rows, const std::string& host, Candidate& incident) {
  const Period period = incident.period();
  const std::string& server = rows.front()->subject->server;
  const bool only_connects = std::ranges::all_of(rows, [](const Row* row) { return row->note == "connect"; });
  const bool no_connects = std::ranges::none_of(rows, [](const Row* row) { return row->note == "connect"; });
  const RowList life = signs_of_life(facts, host_of(server));
  incident.next = "Check the routes, firewalls and security groups between them, in both directions.";
  if (std::ranges::any_of(rows, [](const Row* row) { return row->value == 1; })) {
    incident.summary += " Packets still arrived in the other direction, so both hosts were running.";
  } else if (only_connects && facts.server(server).broker &&
             (life.empty() || is_wrong_address(facts, server, period))) {
    incident.summary += " Metadata advertises that address, but no connection to it ever opened.";
    incident.next =
        "Check that clients can reach the broker's advertised.listeners: the address, routes and firewalls.";
    if (!is_wrong_address(facts, server, period))
      incident.doubt =
          "Its host may also have failed just before the capture. A capture on that broker would settle it.";
  } else if (only_connects && covered(life, period) >= period.length() / 2) {
    incident.summary += " Only new connections failed, while the host served others.";
    incident.next = "Check firewalls, and the broker's max.connections, connection rate limits and listen backlog.";
  } else if (no_connects && !incident.ongoing && incident.hosts.contains(host) &&
             rows.front()->subject->name == "client") {
    incident.summary += " Only established connections failed, as when a firewall or NAT has dropped their state.";
    incident.next =
        "Check the links of that host, and set connections.max.idle.ms below the idle timeout of firewalls and load "
        "balancers.";
  } else if (covered(signs_of_life(facts, host), period) < period.length() / 2) {
    incident.doubt = "The network may be at fault, or a host may have failed. A capture on both ends would settle it.";
  }
}

Candidate describe(Facts& facts, const RowList& rows, const std::string& host) {
  const Row all = joined(rows);
  Candidate incident = about_clients("unreachable", rows);
  if (incident.hosts.empty()) {
    incident.hosts = all.clients.items();
    add_affected(incident, all.clients);
  }
  incident.summary =
      fmt::format("The network did not deliver packets between {} and {} for at least {}: {} got no acknowledgement.",
                  names_text(incident.hosts, "host"), servers_text(facts, incident.servers),
                  duration_text(all.period().length()), plural(all.count, "retransmission"));
  const auto served = std::ranges::find(rows, host, [](const Row* row) { return server_host(*row); });
  if (served != rows.end()) incident.culprit = facts.server((*served)->subject->server);
  // Retransmissions come ever more rarely, so the fault may outlast the last one by as long again.
  const bool by_client = rows.front()->subject->name != "server";
  const RowList life = signs_of_life(facts, by_client ? server_host(*rows.front()) : rows.front()->subject->host);
  const Period after = Period{all.last.time_ns, all.last.time_ns}.widened(0, saturated_sum(all.peak, 15 * second));
  std::optional<Stamp> back;
  for (const Row* row : life)
    if (all.value != 1 && after.contains(row->first.time_ns) && (!back || earlier(row->first, *back)))
      back = row->first;
  incident.ongoing = !back && facts.near_end(all.last.time_ns, saturated_sum(all.peak, 2 * second));
  incident.evidence = {{all.first, "The first retransmission that gets no acknowledgement."},
                       {all.last, "The last one."}};
  if (back) {
    incident.end_ns = back->time_ns;
    incident.evidence.push_back({*back, "Packets arrive again."});
  }
  explain(facts, rows, host, incident);
  if (incident.doubt.empty() && all.count < 6)
    incident.doubt = "A lossy link can also drop a few packets in a row. A longer capture would settle it.";
  incident.tolerable = std::ranges::all_of(rows, [](const Row* row) { return row->note == "connect"; });
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const RowList dead = facts.suspects(signals::unreachable, [&](const Row& row) {
    return row.count >= 2 && row.period().length() >= 2.5 && facts.counts_as_kafka(row.subject->server);
  });
  for (RowList& rest : bursts(dead, 15 * second)) {
    while (!rest.empty()) {
      const std::string host = common_host(rest);
      const auto involves_host = [&](const Row* row) {
        return row->subject->host == host || server_host(*row) == host;
      };
      RowList rows;
      std::ranges::copy_if(rest, std::back_inserter(rows), involves_host);
      std::erase_if(rest, involves_host);
      if (joined(rows).count >= 3) found.push_back(describe(facts, rows, host));
    }
  }
}

}  // namespace
}  // namespace dead_paths_detail

const Detector dead_paths{start<dead_paths_detail::Watcher>, dead_paths_detail::judge, Fault::dead_path};

}  // namespace kparse::analysis::incidents
