// SPDX-License-Identifier: MIT
#include "analysis/report/closed_clients.h"

#include <algorithm>
#include <utility>

#include "kparse/api_key.h"

namespace kparse::analysis::report {

bool uses_controller(const ClientRow& client) {
  const auto apis = client.calls.by_api();
  const bool to_controller = client.identity.name.id.starts_with("raft-client-") ||
                             apis.contains(api_key::broker_heartbeat) || apis.contains(api_key::broker_registration) ||
                             apis.contains(api_key::controller_registration);
  // An application may happen to use the same client id as a broker.
  return to_controller && !apis.contains(api_key::metadata) && !apis.contains(api_key::produce);
}

ClosedClients::Kind ClosedClients::kind_of(const ClientRow& client) {
  const auto& servers = client.servers.items();
  return {uses_controller(client), client.hosts.items().size() == 1, {servers.begin(), servers.end()}};
}

void ClosedClients::add(Rows<ClientRow> closed) {
  for (auto& [key, row] : closed.by_key) {
    if (rows_.size() >= limit_) {
      keys_.clear();
      rows_.clear();
    }
    const auto [known, fresh] = rows_.try_emplace(key);
    if (!fresh) {
      const auto before = keys_.find(kind_of(known->second));
      before->second.erase(key);
      if (before->second.empty()) keys_.erase(before);
    }
    known->second.merge(std::move(row));
    keys_[kind_of(known->second)].insert(known->first);
  }
}

void ClosedClients::add_to(Rows<ClientRow>& open) const {
  for (auto& [key, row] : open.by_key)
    if (const auto known = rows_.find(key); known != rows_.end()) row.merge(ClientRow(known->second));
  for (const auto& [kind, keys] : keys_) {
    // An open connection may have changed the kind of a row.
    const auto key = std::ranges::find_if(keys, [&](auto one) { return !open.by_key.contains(std::string(one)); });
    if (key != keys.end()) open.by_key.insert(*rows_.find(*key));
  }
}

}  // namespace kparse::analysis::report
