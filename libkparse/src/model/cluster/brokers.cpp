// SPDX-License-Identifier: MIT
#include "model/cluster/brokers.h"

#include <algorithm>

#include "kparse/tls_info.h"

namespace kparse::model {
namespace {

constexpr std::size_t max_listings = 10'000;

/// A client connects to the brokers that its Metadata names.
std::uint32_t cluster_of_client(const Connection& on) noexcept {
  return on.from != nullptr && !on.from->several_clusters ? on.from->cluster : no_cluster;
}

}  // namespace

Registry& Server::registry(Model& model) { return model.part<Brokers>().servers_; }

Registry& Listing::registry(Model& model) { return model.part<Brokers>().listings_; }

Brokers::Brokers(Model& model)
    : servers_(model, "servers", 2'000),
      listings_(model, "advertised addresses", max_listings),
      broker_quota_(model.budget().rows(max_listings)) {
  model.add_limit("clusters", cluster_quota_);
  model.add_limit("advertised brokers", broker_quota_);
}

void Brokers::set_given_ports(const PortRanges& ranges) {
  given_ports_ = ranges;
  for (const auto& [first, last] : ranges) ports_.add(first, last);
}

bool Brokers::has_traffic(std::string_view address) const {
  const Server* const server = servers_.find(address);
  return server != nullptr && server->kafka;
}

bool Brokers::is_kafka(std::string_view address) const {
  if (ports_.has(address)) return true;
  const Server* const server = servers_.find(address);
  return (server != nullptr && (server->kafka || server->estimated)) || listing_at(address) != nullptr;
}

bool Brokers::may_be_kafka(std::string_view address) const {
  return !any_server_ || !is_well_known_port(port_of(address)) || is_kafka(address);
}

const Listing* Brokers::listing_of(std::uint32_t cluster, std::int32_t broker) const {
  const auto found = by_broker_.find({cluster, broker});
  return found != by_broker_.end() ? found->second : nullptr;
}

Brokers::Serves Brokers::serves(std::int32_t broker, std::string_view address) const {
  if (const Listing* const here = listing_of_address(address); here != nullptr && here->broker == broker)
    return Serves::yes;
  const Server* const server = servers_.find(address);
  const Listing* const newest = listing_of(server != nullptr ? server->cluster : 0, broker);
  if (newest == nullptr) return Serves::unknown;
  const Match same = match(newest->key, address);
  return same == Match::possible ? Serves::unknown : same == Match::yes ? Serves::yes : Serves::no;
}

const Listing* Brokers::listing_of_address(std::string_view address) const {
  if (const Listing* const exact = listing_at(address)) return exact;
  const std::vector<const Listing*> all = listings_for(address);
  return all.empty() ? nullptr : all.front();
}

std::vector<const Listing*> Brokers::listings_for(std::string_view address) const {
  std::vector<const Listing*> all;
  if (const Listing* const exact = listing_at(address)) all.push_back(exact);
  if (!is_loopback(host_of(address))) return all;
  for (const char* host : {"localhost", "0.0.0.0", "::"})
    if (const Listing* const other = listing_at(endpoint(host, port_of(address)))) all.push_back(other);
  return all;
}

const Listing* Brokers::listing_of_name(const Connection& on) const {
  const TlsInfo* const tls = on.info->tls;
  return tls != nullptr && !tls->sni.empty() ? listing_at(tls->sni + ':' + std::to_string(port_of(on.server())))
                                             : nullptr;
}

void Brokers::expire(std::int64_t before_ns) {
  servers_.expire(before_ns);
  std::erase_if(by_broker_, [before_ns](const auto& entry) { return entry.second->seen_ns < before_ns; });
  listings_.expire(before_ns);
  std::erase_if(host_clusters_, [before_ns](const auto& entry) { return entry.second.seen_ns < before_ns; });
}

void Brokers::attach(Connection& on, std::int64_t now_ns) {
  any_server_ = true;
  Server* const server = servers_.get(on.server(), now_ns, [](Server& added) { added.address = added.key; });
  on.to = on.listener = server;
  on.epoch = 0;
  if (on.kafka) ports_.add_broker(on.server());
  if (server == nullptr) return;
  server->kafka = server->kafka || on.kafka;
  identify(*server, on);
}

void Brokers::report(const Server& server, std::int32_t broker) const {
  emit(ServerIdentified{server, cluster_id(server), broker});
}

void Brokers::identify(Server& listener, const Connection& on) {
  const auto identity = [&listener] { return std::tuple(listener.cluster_known, listener.cluster, listener.broker); };
  const auto before = identity();
  const Listing* listing = listing_of_address(listener.address);
  if (listing != nullptr && listing->cluster_known && listener.cluster_stated && listing->cluster != listener.cluster)
    return;
  if (listing != nullptr) {
    listener.advertised = true;
    listener.shared = false;
    listener.broker = listing->broker;
  } else if (!listener.cluster_known) {
    listing = listing_of_name(on);
  }
  if (listing != nullptr && listing->cluster_known && !listener.cluster_stated) {
    listener.cluster_known = true;
    listener.newest_cluster = listener.cluster = listing->cluster;
  } else if (!listener.cluster_known && listener.cluster == 0 && cluster_ids_.size() > 1) {
    // Metadata has names, or the addresses of another listener.
    const auto host = host_clusters_.find(host_of(listener.address));
    std::uint32_t guess = placement_.cluster_of(on);
    if (guess == no_cluster && host != host_clusters_.end()) guess = host->second.cluster;
    if (guess == no_cluster && on.epoch == 0) guess = cluster_of_client(on);
    if (guess != no_cluster) listener.newest_cluster = listener.cluster = guess;
  }
  if (identity() != before) report(listener, listener.broker);
}

void Brokers::route(Connection& on, std::int64_t now_ns) {
  if (on.listener == nullptr) return;
  Server& listener = servers_.edit(*on.listener);
  identify(listener, on);
  const Listing* const named = listing_of_name(on);
  if (named != nullptr && named->cluster_known && on.cluster == no_cluster) on.cluster = named->cluster;
  if (named != nullptr) set_broker(on, named->broker);
  std::uint32_t cluster = on.cluster;
  if (cluster == no_cluster && listener.newest_cluster != listener.cluster) cluster = cluster_of_client(on);
  if (cluster == no_cluster) cluster = on.epoch == 0 ? listener.newest_cluster : on.to->cluster;
  on.epoch = epoch_;
  on.to = &listener;
  const std::int32_t broker = listener.shared ? on.broker : -1;
  if (cluster == listener.cluster && broker < 0) return;
  const std::string key = listener.key + ' ' + std::to_string(cluster) + ' ' + std::to_string(broker);
  const Server* const behind = servers_.get(key, now_ns, [&](Server& added) {
    added.address = listener.address;
    added.cluster = cluster;
    added.cluster_known = cluster != listener.cluster || listener.cluster_known;
    added.broker = broker;
    added.last_data = listener.last_data;
    report(added, broker);
  });
  if (behind != nullptr) on.to = behind;
}

void Brokers::set_cluster(Connection& on, std::string_view id, std::int64_t now_ns) {
  if (on.listener == nullptr || (on.cluster != no_cluster && cluster_ids_[on.cluster] == id)) return;
  const std::uint32_t cluster = cluster_with(id);
  if (cluster == cluster_ids_.size()) {
    if (!cluster_quota_.has_room(cluster)) return;
    cluster_ids_.emplace_back(id);
  }
  on.cluster = cluster;
  Server& listener = servers_.edit(*on.listener);
  if (!std::exchange(listener.cluster_stated, true)) {
    listener.cluster_known = true;
    listener.newest_cluster = listener.cluster = cluster;
    report(listener, listener.broker);
  } else if (cluster != listener.cluster) {
    listener.newest_cluster = cluster;
  }
  route(on, now_ns);
}

void Brokers::set_broker(Connection& on, std::int32_t broker) {
  if (on.listener == nullptr || on.listener->advertised || std::exchange(on.broker, broker) == broker) return;
  Server& listener = servers_.edit(*on.listener);
  if (broker == listener.broker) return;
  ++epoch_;
  listener.shared = listener.shared || listener.broker >= 0;
  listener.broker = listener.shared ? -1 : broker;
  report(listener, broker);
}

void Brokers::advertise(Connection& on, const BrokerSeen& broker, std::int64_t now_ns) {
  if (on.to == nullptr || broker.id < 0 || broker.host.empty() || broker.host.size() > 255) return;
  Listing* const listing = listings_.get(endpoint(broker.host, broker.port), now_ns,
                                         [this](const Listing& added) { ports_.add_broker(added.key); });
  if (listing == nullptr) return;
  // Before version 2, Metadata has no cluster id, but its brokers may be known.
  Server& source = servers_.edit(*on.to);
  const bool local = is_loopback(broker.host);
  if (!source.cluster_known && listing->cluster_known && (!local || is_loopback(host_of(source.address)))) {
    source.cluster_known = true;
    source.newest_cluster = source.cluster = listing->cluster;
    report(source, source.broker);
  }
  const std::pair id(source.cluster, broker.id);
  if (by_broker_.contains(id) || broker_quota_.has_room(by_broker_.size())) by_broker_[id] = listing;
  if (source.cluster_known && !local) add_host(broker.host, source.cluster, now_ns);
  if (std::pair(listing->cluster, listing->broker) != id || listing->cluster_known != source.cluster_known) ++epoch_;
  std::tie(listing->cluster, listing->broker) = id;
  listing->cluster_known = source.cluster_known;
  emit(Advertised{*listing});
}

void Brokers::add_host(std::string_view name, std::uint32_t cluster, std::int64_t now_ns) {
  // There are no more hosts than listings.
  auto host = host_clusters_.find(name);
  if (host == host_clusters_.end()) host = host_clusters_.emplace(name, Host{cluster, now_ns}).first;
  host->second = {host->second.cluster == cluster ? cluster : no_cluster, now_ns};
}

}  // namespace kparse::model
