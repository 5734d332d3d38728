// SPDX-License-Identifier: MIT
#include "analysis/report/closed_clients.h"
#include "analysis/report/report.h"

#include <algorithm>
#include <map>
#include <set>

#include "base/support/sort_rows.h"
#include "kparse/api_key.h"
#include "kparse/convert.h"

namespace kparse::analysis::report {

std::set<std::string, std::less<>> controllers_of(const Rows<ClientRow>& clients) {
  std::set<std::string, std::less<>> controllers;
  for (const auto& [key, client] : clients.by_key)
    if (uses_controller(client)) controllers.insert(client.servers.items().begin(), client.servers.items().end());
  return controllers;
}

void ServerRow::merge(ServerRow&& o) {
  if (connections == 0) {
    *this = std::move(o);
    return;
  }
  connections += o.connections;
  requests += o.requests;
  responses += o.responses;
  request_bytes += o.request_bytes;
  response_bytes += o.response_bytes;
  const bool differ = !versions.empty() && !o.versions.empty() && versions != o.versions;
  versions_changed = versions_changed || o.versions_changed || differ;
  for (const auto& [key, range] : o.versions) {
    auto& [lowest, highest] = versions.try_emplace(key, range).first->second;
    lowest = std::min(lowest, range.first);
    highest = std::max(highest, range.second);
  }
}

void EndpointRow::merge(EndpointRow&& o) {
  if (mentions == 0) {
    *this = std::move(o);
    return;
  }
  mentions += o.mentions;
}

std::vector<NamedBroker> named_brokers(const Rows<ServerRow>& servers, const Rows<EndpointRow>& endpoints) {
  std::vector<NamedBroker> out;
  std::set<const ServerRow*> named;
  // Addresses match only if they have the same key.
  const auto key_of = [](std::string_view address) {
    const std::string_view host = host_of(address);
    return std::pair(model::port_of(address),
                     is_loopback(host) || model::is_wildcard(host) ? std::string_view() : host);
  };
  std::multimap<std::pair<std::uint16_t, std::string_view>, const ServerRow*> candidates;
  for (const auto& [key, server] : servers.by_key) candidates.emplace(key_of(server.address), &server);
  for (const auto& [endpoint_key, e] : endpoints.by_key) {
    NamedBroker broker{.id = e.id, .host = e.host, .port = e.port, .server = nullptr};
    const std::string advertised = model::endpoint(e.host, e.port);
    for (auto [next, end] = candidates.equal_range(key_of(advertised)); next != end; ++next) {
      const ServerRow& server = *next->second;
      if (model::match(advertised, server.address) != model::Match::yes) continue;
      broker.server = &server;
      named.insert(&server);
      out.push_back(broker);
    }
    if (!broker.server) out.push_back(broker);
  }
  sort_rows(out, [](const NamedBroker& a, const NamedBroker& b) { return a.id < b.id; });
  for (const auto& [key, server] : servers.by_key) {
    if (!named.contains(&server)) out.push_back({.id = {}, .host = {}, .port = -1, .server = &server});
  }
  return out;
}

}  // namespace kparse::analysis::report
