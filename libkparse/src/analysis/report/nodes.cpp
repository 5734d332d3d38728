// SPDX-License-Identifier: MIT
#include "analysis/report/nodes.h"

#include "analysis/report/report.h"
#include "base/support/sort_rows.h"

namespace kparse::analysis::report {

std::vector<std::string> Listener::purposes() const {
  std::vector<std::string> names;
  if (clients) names.emplace_back("clients");
  if (replication) names.emplace_back("replication");
  if (controller) names.emplace_back("controller");
  return names;
}

Nodes::Nodes(const Summary& summary, NodeClues clues) : followers_(std::move(clues.followers)) {
  const Traffic nothing;
  const Traffic& traffic = summary.traffic ? *summary.traffic : nothing;
  for (const auto& [address, known] : clues.servers) {
    if (known.clusters.size() > 1) clusters_share_an_address = true;
    for (const std::string_view cluster : known.clusters)
      for (const std::string_view place : {address, host_of(address)})
        if (std::string_view& only = clusters_.try_emplace(place, cluster).first->second; only != cluster) only = {};
  }
  for (const auto& [name, known] : clues.endpoints)
    if (!known.brokers.empty()) clusters_.try_emplace(name, known.brokers.begin()->second);
  identify(traffic, clues);
  find_crowded_hosts(traffic, clues);
  join_hosts();
  add_nodes(traffic, clues);
}

const Listener& Nodes::at(std::string_view address) const {
  static const Listener unknown;
  const auto found = listeners.find(address);
  return found != listeners.end() ? found->second : unknown;
}

std::string_view Nodes::cluster_of(std::string_view address) const {
  auto known = clusters_.find(address);
  if (known == clusters_.end()) known = clusters_.find(host_of(address));
  return known != clusters_.end() ? known->second : std::string_view();
}

std::optional<std::int32_t> Nodes::follower_on(std::string_view host) const {
  const auto ids = followers_.find(host);
  if (ids == followers_.end() || ids->second.size() != 1 || is_loopback(host) || has_several(host)) return std::nullopt;
  return *ids->second.begin();
}

/// Gives each address the id that its own traffic shows.
void Nodes::identify(const Traffic& traffic, NodeClues& clues) {
  std::map<std::string_view, NodeClues::Ids> advertised;
  for (const NamedBroker& row : named_brokers(traffic.servers, traffic.endpoints)) {
    if (row.server != nullptr) listeners[row.server->address].traffic = row.server;
    if (row.server != nullptr && row.id) advertised[row.server->address].insert(*row.id);
    if (row.server == nullptr && row.id)
      unused.emplace(model::endpoint(row.host == "localhost" ? "127.0.0.1" : row.host, row.port), *row.id);
  }
  for (const auto& entry : clues.servers) listeners[std::string(entry.first)];
  const auto controllers = controllers_of(traffic.clients);
  for (auto& [address, listener] : listeners) {
    const NodeClues::OfServer& known = clues.servers[address];
    listener.controller = controllers.contains(address);
    listener.clients = known.clients && !listener.controller;
    listener.replication = known.replication && !listener.controller;
    NodeClues::Ids& listed = advertised[address];
    if (const auto encrypted = unused.find(address); encrypted != unused.end()) listed.insert(encrypted->second);
    NodeClues::Ids ids = known.confirmed.empty() ? listed : known.confirmed;
    listener.inferred = ids.empty();
    if (listed.empty()) ids.insert(known.served.begin(), known.served.end());
    if (ids.empty()) ids = known.only;
    if (ids.size() > 1) listener.shared = ids;
    if (ids.size() == 1 && (!known.denied.contains(*ids.begin()) || !known.confirmed.empty()))
      listener.id = *ids.begin();
    listener.inferred = listener.inferred && listener.id;
  }
}

void Nodes::find_crowded_hosts(const Traffic& traffic, NodeClues& clues) {
  std::map<std::string_view, NodeClues::Ids> ids = followers_;
  std::set<std::string_view> replicating;
  for (const auto& [address, id] : unused) ids[host_of(address)].insert(id);
  for (const auto& [address, listener] : listeners) {
    if (listener.controller) continue;  // It may be a process of its own beside one broker.
    if (listener.id) ids[host_of(address)].insert(*listener.id);
    ids[host_of(address)].insert(listener.shared.begin(), listener.shared.end());
    // A broker has one listener for replication.
    if (listener.replication && !replicating.insert(host_of(address)).second) crowded_.emplace(host_of(address));
  }
  for (const auto& [address, listener] : listeners) {
    const NodeClues::Ids& on_host = ids[host_of(address)];
    if (on_host.size() > 1 || (!on_host.empty() && clues.servers[address].denied.contains(*on_host.begin())))
      crowded_.emplace(host_of(address));
  }
  // A host has several if it is in two clusters, or has the port of another broker's name.
  std::map<std::int32_t, NodeClues::Ids> by_port;
  NodeClues::Ids listed;
  for (const auto& [key, row] : traffic.endpoints.by_key) {
    if (!model::is_numeric(row.host)) by_port[row.port].insert(row.id);
    listed.insert(row.id);
  }
  for (const auto& [address, listener] : listeners) {
    const std::string_view host = host_of(address);
    const NodeClues::Ids &on_host = ids[host], &on_port = by_port[model::port_of(address)];
    const bool foreign_port = !listener.id && !listener.controller && !on_host.empty() && on_port.size() == 1 &&
                              !on_port.contains(*on_host.begin());
    if ((foreign_port && listed.contains(*on_host.begin())) || (clusters_.contains(host) && clusters_.at(host).empty()))
      crowded_.emplace(host);
  }
  // A client uses one listener of each broker, so two ports of a host lead it to two brokers. ClosedClients must know
  // what is read of a client here.
  for (const auto& [key, client] : traffic.clients.by_key) {
    std::set<std::string_view> hosts;
    for (const std::string& address : client.servers.items())
      if (client.hosts.items().size() == 1 && at(address).clients && !hosts.insert(host_of(address)).second)
        crowded_.emplace(host_of(address));
  }
  for (const auto& [host, on_host] : ids)
    if ((replicating.contains(host) || followers_.contains(host)) && !is_loopback(host) && !has_several(host))
      own_hosts_.emplace(host);
}

/// Replication shows that a host is a broker's own, and no load balancer. Its listeners then share their id.
void Nodes::join_hosts() {
  std::map<std::string_view, std::optional<std::int32_t>> ids;
  for (const std::string& host : own_hosts_) ids[host] = follower_on(host);
  for (const auto& [address, listener] : listeners)
    if (listener.id && !listener.controller && own_hosts_.contains(host_of(address)))
      ids[host_of(address)] = listener.id;
  for (auto& [address, listener] : listeners) {
    if (listener.id || listener.controller) continue;
    listener.id = ids[host_of(address)];
    listener.inferred = listener.id.has_value();
  }
}

void Nodes::add_nodes(const Traffic& traffic, const NodeClues& clues) {
  std::set<std::string_view> clusters;
  for (const auto& [place, cluster] : clusters_) clusters.insert(cluster);
  std::map<std::tuple<std::optional<std::int32_t>, std::string_view, std::string>, std::size_t> by_key;
  const auto node_of = [&](std::optional<std::int32_t> id, std::string_view cluster, std::string_view place) -> Node& {
    const auto [entry, added] = by_key.try_emplace({id, cluster, std::string(place)}, all.size());
    return added ? all.emplace_back(Node{id, cluster}) : all[entry->second];
  };
  // The listeners of one broker have different ports, so an id with one port on two hosts is in two clusters.
  std::set<std::pair<std::int32_t, std::uint16_t>> ports;
  std::set<std::int32_t> twice;
  for (const auto& [address, listener] : listeners) {
    if (!listener.id || is_loopback(host_of(address))) continue;
    if (!ports.emplace(*listener.id, model::port_of(address)).second) twice.insert(*listener.id);
  }
  const auto node_at = [&](std::int32_t id, std::string_view cluster, std::string_view address) -> Node& {
    if (!cluster.empty()) return node_of(id, cluster, "");
    if (clusters.size() > 1 || twice.contains(id)) return node_of(id, "", host_of(address));
    return node_of(id, clusters.empty() ? "" : *clusters.begin(), "");
  };
  for (const auto& [address, listener] : listeners) {
    const bool own_host = own_hosts_.contains(host_of(address)) && !listener.controller;
    Node& node = listener.id ? node_at(*listener.id, cluster_of(address), address)
                             : node_of(std::nullopt, cluster_of(address), own_host ? host_of(address) : address);
    node.controller = listener.controller && (node.controller || node.addresses.empty());
    node.addresses.push_back(address);
  }
  for (const auto& [key, row] : traffic.endpoints.by_key) {
    const std::string name = model::endpoint(row.host, row.port);
    const auto found = clues.endpoints.find(name);
    const NodeClues::OfEndpoint known = found != clues.endpoints.end() ? found->second : NodeClues::OfEndpoint();
    std::vector<std::string_view> its_clusters;
    for (auto [next, end] = known.brokers.equal_range(row.id); next != end; ++next)
      its_clusters.push_back(next->second);
    if (its_clusters.empty()) its_clusters.push_back(cluster_of(name));
    for (const std::string_view cluster : its_clusters) {
      Node& node = node_at(row.id, cluster, name);
      node.advertised.push_back(name);
      if (!known.rack.empty()) node.rack = known.rack;
    }
  }
  sort_rows(all, {}, [](const Node& node) { return std::tuple(node.controller, !node.id, node.cluster, node.id); });
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const std::string& address : all[i].addresses) listeners[address].node = i;
}

}  // namespace kparse::analysis::report
