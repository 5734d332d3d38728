// SPDX-License-Identifier: MIT
#include "analysis/details/network_observer.h"

#include <algorithm>

#include "kparse/analysis/summary.h"
#include "base/support/saturate.h"
#include "model/cluster/brokers.h"
#include "model/network/ports.h"

namespace kparse::analysis::details {

namespace {

void add_bounded(std::map<std::string, NetworkRow, std::less<>>& rows, std::uint64_t& left_out, std::string_view key,
                 const NetworkRow& row) {
  if (const auto known = rows.find(key); known != rows.end()) {
    known->second.merge(row);
  } else if (rows.size() < Network::max_rows) {
    rows.emplace(key, row);
  } else {
    left_out += row.connections;
  }
}

NetworkSide side_of(const model::Flow& flow) noexcept {
  NetworkSide side;
  side.segments = flow.segments;
  if (!flow.troubles) return side;
  side.again = flow.troubles->retransmissions;
  side.full = flow.troubles->zero_windows;
  side.full_ns = flow.troubles->zero_window_ns;
  side.longest_full_ns = flow.troubles->longest_zero_window_ns;
  return side;
}

}  // namespace

void NetworkObserver::add(const model::Connection& c, Network& network) const {
  if (!selection_.has(c) || (!c.kafka && !c.flows[0].seen && !c.flows[1].seen)) return;
  const model::Flow& client = c.flow(Side::client);
  NetworkRow r;
  r.connections = 1;
  r.kafka = c.kafka;
  r.client = side_of(client);
  r.server = side_of(c.flow(Side::server));
  r.refused = c.refused;
  r.vanished = c.wake.direction >= 0 && c.wake.idle_ns >= idle && (c.wake.reset || c.wake.retransmissions >= 2);
  r.unheard = client.syn && client.segments == 0 && !c.flow(Side::server).seen;
  if (c.closer >= 0 && !c.refused) {
    NetworkSide& side = c.closer == c.direction_of(Side::client) ? r.client : r.server;
    side.resets = c.end[c.closer] == model::End::rst;
    const std::int64_t silence = c.active_ns == model::never_ns ? 0 : c.ended[c.closer].time_ns - c.active_ns;
    if (silence >= idle && r.vanished == 0) {
      side.shortest_idle_ns = side.longest_idle_ns = silence;
      side.idle_ends = 1;
    }
  }
  if ((c.kafka || traffic_.brokers().is_kafka(c.server())) && network.kafka_ports.size() < Network::max_rows)
    network.kafka_ports.emplace(std::to_string(model::port_of(c.server())));
  network.add(c.server(), r);
  if (r.kafka) network.add_client(host_of(c.info->client), r);
}

void NetworkObserver::snapshot(Summary& summary) const {
  Network& network = summary.network.emplace(network_);
  traffic_.open().each([&](const model::Connection& c) {
    if (c.kafka || c.tls) add(c, network);
  });
}

void NetworkObserver::finish(Summary& summary) { summary.network = std::move(network_); }

bool NetworkRow::quiet() const noexcept {
  return client.again + server.again + client.full + server.full + client.resets + server.resets + client.idle_ends +
             server.idle_ends + refused + unheard + vanished == 0;
}

void NetworkSide::merge(const NetworkSide& o) noexcept {
  if (o.idle_ends > 0) shortest_idle_ns = idle_ends == 0 ? o.shortest_idle_ns : std::min(shortest_idle_ns, o.shortest_idle_ns);
  longest_idle_ns = std::max(longest_idle_ns, o.longest_idle_ns);
  idle_ends += o.idle_ends;
  segments += o.segments;
  again += o.again;
  full += o.full;
  full_ns = saturated_sum(full_ns, o.full_ns);
  longest_full_ns = std::max(longest_full_ns, o.longest_full_ns);
  resets += o.resets;
}

void NetworkRow::merge(const NetworkRow& o) noexcept {
  client.merge(o.client);
  server.merge(o.server);
  refused += o.refused;
  unheard += o.unheard;
  vanished += o.vanished;
  connections += o.connections;
  kafka = kafka || o.kafka;
}

void Network::add(std::string_view server, const NetworkRow& row) { add_bounded(servers, left_out, server, row); }

void Network::add_client(std::string_view host, const NetworkRow& row) { add_bounded(clients, clients_left_out, host, row); }

void Network::merge(const Network& other) {
  for (const auto& [server, row] : other.servers) add(server, row);
  kafka_ports.insert(other.kafka_ports.begin(), other.kafka_ports.end());
  left_out += other.left_out;
  for (const auto& [host, row] : other.clients) add_client(host, row);
  clients_left_out += other.clients_left_out;
}

std::map<std::string, NetworkRow, std::less<>> Network::troubled_brokers() const {
  auto rows = servers;
  std::erase_if(rows, [this](const auto& row) {
    // A dead broker sends nothing, but others of its cluster mostly do, at the same port.
    return row.second.quiet() || (!row.second.kafka && !kafka_ports.contains(std::to_string(model::port_of(row.first))));
  });
  return rows;
}

}  // namespace kparse::analysis::details
