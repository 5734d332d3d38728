// SPDX-License-Identifier: MIT
#include "analysis/audit/clients.h"

#include <algorithm>
#include <utility>

#include "analysis/audit/verdict.h"
#include "analysis/common/people.h"
#include "protocol/schema/releases.h"

namespace kparse::analysis::audit {
namespace {

bool start_seen(const Client& c) {
  return std::ranges::any_of(c.calls, [](const auto& call) { return call.second.start_seen; });
}

/// Can connections on which no software was named be this client's?
bool may_be_of(const Client& nameless, const Client& named) {
  const std::string& software = named.who.software;
  const bool tells_every_time =
      software == "apache-kafka-java" || software == "librdkafka" || software.starts_with("confluent-kafka");
  return !tells_every_time || nameless.who.inter_broker || named.fell_back || !start_seen(nameless);
}

void join(Client& row, const Client& more, Unseen& unseen) {
  for (const std::string& host : more.hosts)
    if (row.hosts.size() < max_hosts) row.hosts.insert(host);
  add_requests(row, more, unseen.calls_left_out);
}

// What a client didn't tell on some connections is what it told on its others, if these agree.
void complete_identities(ClientsByHost& clients, Unseen& unseen) {
  struct Told {
    Client by;  ///< without calls
    bool one_software = true, one_user = true;
  };
  std::map<std::pair<std::string, std::string>, Told> told;  // by host and client id
  for (const auto& [key, c] : clients) {
    if (!c.negotiates && !ignores_versions(c)) continue;
    Told& t = told[{key.second, c.who.client_id}];
    const auto agree = [](std::string& so_far, const std::string& more) {
      if (so_far.empty()) so_far = more;
      return more.empty() || so_far == more;
    };
    t.one_software &=
        agree(t.by.who.software, c.who.software) && agree(t.by.who.software_version, c.who.software_version);
    t.one_user &= agree(t.by.who.principal, c.who.principal);
    t.by.fell_back |= c.fell_back;
    t.by.negotiates |= c.negotiates;
  }
  for (auto& [key, c] : std::exchange(clients, {})) {
    const auto at = c.who.software.empty() ? told.find({key.second, c.who.client_id}) : told.end();
    if (at != told.end() && at->second.one_software && may_be_of(c, at->second.by)) {
      const Identity& who = at->second.by.who;
      c.negotiates = c.negotiates || (at->second.by.negotiates && !ignores_versions(c));
      c.who.software = who.software;
      c.who.software_version = who.software_version;
      if (c.who.principal.empty() && at->second.one_user && !start_seen(c)) c.who.principal = who.principal;
    }
    if (const auto [row, first] = clients.try_emplace({c.who, key.second}, c); !first) join(row->second, c, unseen);
  }
}

ClientsByHost by_host(const Seen& seen) {
  ClientsByHost clients;
  for (const Client& client : seen.clients) clients.try_emplace({client.who, *client.hosts.begin()}, client);
  return clients;
}

}  // namespace

void add(Calls& to, const Call& from, std::uint64_t& left_out) {
  const auto key = std::pair(from.api_key, from.version);
  auto at = to.find(key);
  if (at == to.end()) {
    if (to.size() >= max_calls) {
      left_out += from.count;
      return;
    }
    to.emplace(key, from);
    return;
  }
  Call& c = at->second;
  c.count += from.count;
  if (earlier(from.first, c.first)) c.first = from.first;
  if (earlier(c.last, from.last)) c.last = from.last;
  c.brokers_limit = c.brokers_limit && from.brokers_limit;
  c.start_seen = c.start_seen || from.start_seen;
}

bool ignores_versions(const Client& client) noexcept {
  return !client.negotiates && std::ranges::any_of(client.calls, [](const auto& call) {
    return call.second.api_key == api_key::api_versions;
  });
}

void add_requests(Client& row, const Client& more, std::uint64_t& left_out) {
  row.negotiates = (row.negotiates || more.negotiates) && !ignores_versions(row) && !ignores_versions(more);
  for (const auto& [key, call] : more.calls) add(row.calls, call, left_out);
}

void Seen::merge(const Seen& other) {
  ClientsByHost all = by_host(*this);
  for (const auto& [key, client] : by_host(other)) {
    if (const auto row = all.find(key); row != all.end()) {
      join(row->second, client, unseen);
      row->second.fell_back |= client.fell_back;
    } else if (all.size() < max_clients) {
      all.emplace(key, client);
    } else {
      ++unseen.clients_left_out;
    }
  }
  clients.clear();
  for (auto& [key, client] : all) clients.push_back(std::move(client));
  for (const auto count :
       {&Unseen::tls, &Unseen::answers_only, &Unseen::requests_only, &Unseen::begun_before, &Unseen::lost_bytes,
        &Unseen::other_requests, &Unseen::clients_left_out, &Unseen::calls_left_out})
    unseen.*count += other.unseen.*count;
}

Seen consolidate(const Seen& observed) {
  Seen seen{{}, observed.unseen};
  ClientsByHost clients = by_host(observed);
  complete_identities(clients, seen.unseen);
  // Hosts may have a library's default id in common and nothing else.
  std::map<std::pair<Identity, std::vector<Verdict>>, Client> rows;
  for (const auto& [key, client] : clients) {
    std::vector<Verdict> verdicts;
    for (std::size_t release = 0; release < releases().size(); ++release)
      verdicts.push_back(verdict_of(client, release));
    if (const auto [row, first] = rows.try_emplace({client.who, verdicts}, client); !first)
      join(row->second, client, seen.unseen);
  }
  for (auto& [who, row] : rows) seen.clients.push_back(std::move(row));
  return seen;
}

}  // namespace kparse::analysis::audit
