// SPDX-License-Identifier: MIT
#include "analysis/incidents/links.h"

#include <fmt/format.h>

#include "analysis/incidents/signals.h"

namespace kparse::analysis::incidents {
namespace {

/// A server that never responds shows no purpose, but the brokers of a cluster use the same ports.
report::Listener purpose_of(const Facts& facts, const std::string& server) {
  report::Listener all = facts.nodes().at(server);
  if (!all.purposes().empty()) return all;
  for (const auto& [address, listener] : facts.nodes().listeners) {
    if (model::port_of(address) != model::port_of(server) || !facts.same_cluster(address, server)) continue;
    all.clients = all.clients || listener.clients;
    all.replication = all.replication || listener.replication;
    all.controller = all.controller || listener.controller;
  }
  return all;
}

/// What the other ports of the same hosts did for most of that time.
std::set<std::string> still_working(Facts& facts, const Candidate& incident, std::uint16_t port) {
  std::set<std::string_view> hosts;
  for (const std::string& server : incident.servers) hosts.insert(host_of(server));
  std::map<std::string, AnyRows> activity;
  for (const auto* row : facts.rows(signals::responding)) {
    const std::string& server = row->subject->server;
    if (!hosts.contains(host_of(server)) || model::port_of(server) == port) continue;
    const report::Listener& listener = facts.nodes().at(server);
    if (listener.controller) activity["the controller"].push_back(row);
    if (listener.replication) activity["replication"].push_back(row);
    if (listener.clients && !listener.replication)
      activity[fmt::format("port {} for clients", model::port_of(server))].push_back(row);
  }
  std::set<std::string> working;
  for (const auto& [name, rows] : activity)
    if (cover_half_of(rows, incident.period())) working.insert(name);
  return working;
}

}  // namespace

std::string broken_link_text(Facts& facts, const Candidate& incident) {
  std::set<std::uint16_t> ports;
  for (const std::string& server : incident.servers) ports.insert(model::port_of(server));
  if (ports.size() != 1 || incident.hosts.empty()) return {};
  const report::Listener purpose = purpose_of(facts, *incident.servers.begin());
  const std::set<std::string> working = still_working(facts, incident, *ports.begin());
  const std::optional<std::int32_t> broker = facts.nodes().follower_on(only(incident.hosts));
  const bool replication = purpose.replication && (broker || !purpose.clients);
  if (!purpose.controller && !replication && (!purpose.clients || working.empty())) return {};
  std::string text =
      broker ? fmt::format("Broker {} ({})", *broker, only(incident.hosts)) : names_text(incident.hosts, "host");
  const char* const target = purpose.controller ? "the controller"
                             : replication      ? "the listener for replication"
                                                : "the listener for clients";
  text += fmt::format(" {} reach {} on port {}", incident.ongoing ? "cannot" : "could not", target, *ports.begin());
  if (!working.empty())
    text += fmt::format(", while {} {}", names_text(working, "listener"),
                        !incident.ongoing    ? "worked"
                        : working.size() > 1 ? "work"
                                             : "works");
  return text + ". ";
}

}  // namespace kparse::analysis::incidents
