// SPDX-License-Identifier: MIT
#include "analysis/report/conversation.h"

#include <algorithm>

namespace kparse::analysis::report {

void ConversationState::Client::settle(std::uint32_t next) {
  const std::uint32_t api = std::exchange(last_api, next);
  const std::uint64_t times = std::exchange(last_times, 0);
  if (times == 0) return;
  if (calls.total() > 0) return calls.add(api, times);
  const auto place =
      std::ranges::find_if(first_calls, [api](const auto& c) { return c.first == api || c.second == 0; });
  if (place != first_calls.end() && times <= UINT32_MAX - place->second) {
    *place = {api, static_cast<std::uint32_t>(place->second + times)};
    return;
  }
  for (const auto& [kind, n] : std::exchange(first_calls, {}))
    if (n > 0) calls.add(kind, n);
  calls.add(api, times);
}

ConversationState::Client& ConversationState::find_client(const Request& r, ClientTable& table, KeyBuilder& key) {
  const std::string_view id = kept_name(r.client_id);
  if (current_ && current_->name.null == r.client_id_null && current_->name.id == id) return *current_;
  const std::size_t hash = std::hash<std::string_view>()(id);
  const auto found = std::find_if(clients_.begin(), clients_.end(), [&](const Client& c) {
    return c.hash == hash && c.name.null == r.client_id_null && c.name.id == id;
  });
  if (found != clients_.end()) {
    current_ = &*found;
  } else {
    if (clients_.size() == max_clients) {
      for (Client& c : clients_) give(c, {}, table, key);
      forget();
    }
    current_ = &clients_.emplace_back();
    current_->name = {r.client_id_null, std::string(id)};
    current_->hash = hash;
  }
  changes_.add(r.serial, current_);
  current_from_ = r.serial;
  return *current_;
}

ConversationState::Client* ConversationState::earlier_client(std::uint64_t serial) const noexcept {
  if (changes_.empty()) return nullptr;
  Client* const* const client = changes_.find_at_or_before(serial);
  return client ? *client : *changes_.oldest();
}

bool ConversationState::first_meeting(std::uint64_t uid, bool way, Client& client) {
  if (client.has_met(uid, way)) return false;
  const std::uint64_t n = uid << 1 | way;
  if (n < 64) {
    client.met_early |= std::uint64_t{1} << n;
    return true;
  }
  client.met_last = n;
  for (std::uint64_t& met : client.met_first)
    if (met == n || met == 0) return std::exchange(met, n) == 0;
  if (met_.size() == max_met) met_.clear();  // A second meeting only costs time.
  return met_.insert({n, &client}).second;
}

void ConversationState::software(Client& client, const ClientSoftwareSeen& seen, ClientTable& table, KeyBuilder& key) {
  if (client.software == seen.name && client.software_version == seen.version) return;
  if (!client.software.empty()) give(client, {}, table, key);
  client.software = seen.name;
  client.software_version = seen.version;
}

void ConversationState::give(Client& client, std::string_view proxied, ClientTable& table, KeyBuilder& key) {
  client.settle(0xffffffff);
  const Calls calls = std::exchange(client.calls, {});
  auto first_calls = std::exchange(client.first_calls, {});
  std::ranges::sort(first_calls);  // as Calls has them
  std::uint64_t total = calls.total();
  for (const auto& [api, times] : first_calls) total += times;
  if (total == 0) return;
  ClientRow* const row = find_client_row(
      table, {client.name, client.software, client.software_version, authenticated, refused, mechanism, principal},
      total, key);
  if (!row) return;
  ++row->connections;
  for (const auto& [api, times] : first_calls)
    if (times > 0) row->calls.add(api, times);
  row->calls.merge(calls);
  row->hosts.add(host);
  if (!proxied.empty()) row->proxied.add(std::string(host_of(proxied)));
  row->servers.add(server);
}

void ConversationState::close(std::string_view proxied, ClientTable& table, KeyBuilder& key) {
  for (Client& client : clients_) give(client, proxied, table, key);
  forget();
}

void ConversationState::forget() {
  clients_.clear();
  changes_ = {};
  met_.clear();
  current_ = nullptr;
}

}  // namespace kparse::analysis::report
