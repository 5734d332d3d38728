// SPDX-License-Identifier: MIT
// unreachable: TCP retransmits again and again, and nothing is acknowledged. Dead paths that share a host at the same
// time are one incident. They must last for least_timeouts_s.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/links.h"
#include "analysis/incidents/network/addresses.h"
#include "model/cluster/brokers.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::dead_paths {
namespace {

constexpr std::int64_t least_wait = 2 * second;  ///< Data that is acknowledged sooner was ordinary loss.
constexpr int certain_retransmissions = 6;       ///< A lossy link can drop fewer in a row.

using signals::Timeouts;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_retransmitted>(this); }

 private:
  struct Counted {
    Stamp first;
    std::uint64_t times = 0;
  };

  void on_retransmitted(const model::Retransmitted& r) {
    const model::Connection& c = r.connection;
    const bool by_client = r.side == Side::client;
    const model::Flow& receiver = c.flow(by_client ? Side::server : Side::client);
    // A SYN counts at once, since clients with a short connect timeout give up after one retransmission.
    const bool persists = r.syn || (r.times >= 2 && r.at.time_ns - r.first.time_ns >= least_wait);
    if (!persists || receiver.window_closed || !seen_.brokers().is_kafka(c.server())) return;
    const std::string host(host_of(c.info->client));
    auto e = log_.extend(signals::unreachable,
                         {.server = std::string(c.server()),
                          .client_id = c.client_id,
                          .host = host,
                          .name = by_client ? signals::from_client : signals::from_server},
                         r.first, r.at);
    const Counted before = std::exchange(counted_[c][by_client ? 0 : 1], {r.first, r.times});
    if (!r.syn || e.retransmissions == 0) e.only_syns = r.syn;
    e.retransmissions += r.times - (before.first == r.first && before.times < r.times ? before.times : 0);
    e.longest_ns.raise(r.at.time_ns - r.first.time_ns, r.at);
    e.receiver_sends = receiver.last_ns > r.first.time_ns;
    e.client_hosts.add(host);
  }

  model::PerConnection<std::array<Counted, 2>> counted_{model_};
};

std::string server_host(const Row<Timeouts>& row) { return std::string(host_of(row.subject->server)); }

/// The host with the most dead paths. Of two, the one that does not acknowledge.
std::string common_host(const RowList<Timeouts>& rows) {
  std::map<std::string, std::pair<std::set<std::string>, std::uint64_t>> hosts;
  for (const auto* row : rows) {
    hosts[row->subject->host].first.insert(server_host(*row));
    hosts[server_host(*row)].first.insert(row->subject->host);
    // Do not blame a server that still sends: its client retransmits because the acknowledgements do not reach it.
    if (row->subject->name == signals::from_server) hosts[row->subject->host].second += row->retransmissions;
    if (row->subject->name != signals::from_server && !row->receiver_sends)
      hosts[server_host(*row)].second += row->retransmissions;
  }
  hosts.erase("");
  if (hosts.empty()) return {};
  return std::ranges::max_element(hosts, {},
                                  [](const auto& h) { return std::pair(h.second.first.size(), h.second.second); })
      ->first;
}

Candidate describe(Facts& facts, const RowList<Timeouts>& rows, const std::string& host) {
  const auto all = joined(rows);
  Candidate incident = about_clients(facts, "unreachable", rows);
  if (incident.hosts.empty()) {
    incident.hosts = all.client_hosts.items();
    add_affected(incident, all.client_hosts);
  }
  incident.summary = fmt::format("Connections between {} and {} were stuck for {}: {} got no acknowledgement.",
                                 names_text(incident.hosts, "host"), servers_text(facts, incident.servers),
                                 least_duration_text(all.length()), plural(all.retransmissions, "retransmission"));
  const auto served = std::ranges::find(rows, host, [](const auto* row) { return server_host(*row); });
  if (served != rows.end()) incident.culprit = facts.server((*served)->subject->server);
  // Retransmissions come ever more rarely, so the fault may outlast the last one by as long again.
  const bool by_client = rows.front()->subject->name != signals::from_server;
  const auto life = signs_of_life(facts, by_client ? server_host(*rows.front()) : rows.front()->subject->host);
  const Period after = instant(all.last.time_ns).widened(0, saturated_sum(all.longest_ns, longest_respite));
  std::optional<Stamp> back;
  for (const auto* row : life)
    if (!all.receiver_sends && after.contains(row->first.time_ns) && (!back || earlier(row->first, *back)))
      back = row->first;
  incident.ongoing = !back && facts.near_end(all.last.time_ns, saturated_sum(all.longest_ns, same_moment));
  incident.evidence = {{all.first, "The first retransmission that gets no acknowledgement."},
                       {all.last, "The last retransmission."}};
  if (back) {
    incident.end_ns = back->time_ns;
    incident.evidence.push_back({*back, "Packets arrive again."});
  }
  incident.summary.insert(0, broken_link_text(facts, incident));
  incident.tolerable = std::ranges::all_of(rows, &Timeouts::only_syns);
  const bool receiver_sends = std::ranges::any_of(rows, &Timeouts::receiver_sends);
  const bool serves_others = cover_half_of(life, incident.period());
  if (receiver_sends) incident.summary += " Packets still came in the other direction.";
  if (incident.tolerable && serves_others) incident.summary += " Only new connections failed, and others worked.";
  const bool running = receiver_sends || serves_others;
  incident.prove_if(running && all.retransmissions >= certain_retransmissions, Proof::exclusion,
                    running ? "A lossy link can also drop this many packets in a row."
                            : "The capture does not show whether the network or a host failed.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto dead = facts.suspects(signals::unreachable, [&](const auto& row) {
    return signals::outlasts_loss(row) && facts.counts_as_kafka(row.subject->server);
  });
  for (RowList<Timeouts>& rest : bursts(dead, longest_respite)) {
    while (!rest.empty()) {
      const std::string host = common_host(rest);
      const auto involves_host = [&](const auto* row) {
        return row->subject->host == host || server_host(*row) == host;
      };
      RowList<Timeouts> rows;
      std::ranges::copy_if(rest, std::back_inserter(rows), involves_host);
      std::erase_if(rest, involves_host);
      if (joined(rows).retransmissions >= least_repeats) found.push_back(describe(facts, rows, host));
    }
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::dead_path};

}  // namespace kparse::analysis::incidents::dead_paths
