// SPDX-License-Identifier: MIT
#include "model/cluster/placement.h"

#include "model/cluster/brokers.h"
#include "model/network/connections.h"

namespace kparse::model {

std::uint32_t Placement::cluster_of(const Connection& on) const {
  const auto find = [this](std::string_view place) {
    const auto found = clusters.find(place);
    return found != clusters.end() ? found->second : no_cluster;
  };
  for (const std::string_view place : {on.server(), host_of(on.server())})
    if (find(place) != no_cluster) return find(place);
  if (on.from == nullptr) return no_cluster;
  return find(clusters.contains(on.from->key) ? on.from->key : on.from->host);
}

Placement placement_of(Model& model) {
  Placement all;
  const Brokers& brokers = model.part<Brokers>();
  if (brokers.cluster_count() < 2) return all;
  for (std::uint32_t cluster = 0; cluster < brokers.cluster_count(); ++cluster)
    all.cluster_ids.push_back(brokers.id_of(cluster));
  const auto add = [&all](std::string_view place, std::uint32_t cluster) {
    if (std::uint32_t& only = all.clusters.emplace(place, cluster).first->second; only != cluster) only = no_cluster;
  };
  brokers.listings().each([&](const Listing& listing) {
    if (listing.cluster_known && !is_loopback(host_of(listing.key))) add(host_of(listing.key), listing.cluster);
  });
  brokers.servers().each([&](const Server& server) {
    all.late = all.late || server.worked_unplaced;
    const std::vector<const Listing*> listings = brokers.listings_for(server.address);
    if (!server.cluster_known && (listings.empty() || !listings.front()->cluster_known)) return;
    for (const std::string_view place : {std::string_view(server.address), host_of(server.address)})
      add(place, server.cluster_known ? server.cluster : listings.front()->cluster);
  });
  model.part<Connections>().clients().each([&](const Client& client) {
    if (client.cluster == no_cluster) return;
    for (const std::string& place : {client.key, client.host})
      add(place, client.several_clusters ? no_cluster : client.cluster);
  });
  return all;
}

}  // namespace kparse::model
