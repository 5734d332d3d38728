// SPDX-License-Identifier: MIT
#include "analysis/audit/audit_observer.h"

#include <algorithm>
#include <utility>

#include "analysis/audit/verdict.h"
#include "kparse/between_brokers.h"
#include "kparse/releases.h"
#include "analysis/common/people.h"

namespace kparse::audit {
namespace {

void add(Calls& to, const Call& from, std::size_t most, std::uint64_t& left_out) {
  const auto key = std::pair(from.api_key, from.version);
  auto at = to.find(key);
  if (at == to.end()) {
    if (to.size() >= most) {
      left_out += from.count;
      return;
    }
    to.emplace(key, from);
    return;
  }
  Call& c = at->second;
  c.count += from.count;
  if (story::earlier(from.first, c.first)) c.first = from.first;
  if (story::earlier(c.last, from.last)) c.last = from.last;
  c.brokers_limit = c.brokers_limit && from.brokers_limit;
  c.start_seen = c.start_seen || from.start_seen;
}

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

}  // namespace

AuditObserver::Speaker* AuditObserver::speaker(Open& open, const Request& r) {
  const auto key = std::pair(!r.client_id_null, story::clipped(r.client_id));
  const auto at = open.speakers.find(key);
  if (at != open.speakers.end()) return &at->second;
  if (open.speakers.size() >= max_ids_of_a_connection) return nullptr;
  return &open.speakers[key];
}

void AuditObserver::begin_request(const ConversationInfo& c, const Request& r) {
  Open& open = open_[c.number];
  at_ = &open;
  says_ = nullptr;
  open.past_versions = open.past_versions || r.api_key != key_api_versions;
  open.requests = true;
  if (!r.header_whole) {
    ++unseen_.other_requests;
    return;
  }
  says_ = speaker(open, r);
  if (!says_) {
    ++unseen_.calls_left_out;
    return;
  }
  if (between_brokers(r)) open.inter_broker = true;
  if (r.api_key == key_api_versions) says_->asked_versions = true;
  const Stamp at = story::time_of(r.frame);
  Stamp first = r.frame.first;
  first.time_ns = at.time_ns;
  Call call{.api_key = r.api_key,
            .version = r.version,
            .count = 1,
            .first = first,
            .last = first,
            .start_seen = c.syn_seen && !open.lost};
  // What the broker told by the time of the call: answers come before what they lead to.
  const Cluster::Advertised* range = cluster_.advertised(c.server, r.api_key);
  call.brokers_limit = range && r.version >= range->highest;
  add(says_->calls, call, max_calls, unseen_.calls_left_out);
}

void AuditObserver::begin_response(const ConversationInfo& c, const Response&) {
  Open& open = open_[c.number];
  at_ = &open;
  says_ = nullptr;
  open.responses = true;
}

void AuditObserver::on_client_software(const ClientSoftwareSeen& s) {
  if (!says_) return;
  says_->software = story::clipped(s.name);
  says_->software_version = story::clipped(s.version);
}

void AuditObserver::on_error(const ErrorSeen&) {
  if (at_) at_->failed = true;
}

void AuditObserver::on_principal(const PrincipalSeen& p) {
  if (at_ && at_->principal.empty()) at_->principal = story::clipped(p.user);
}

void AuditObserver::on_fetch_asked(const FetchAsked& f) {
  if (at_ && f.replica_id >= 0) at_->inter_broker = true;
}

void AuditObserver::on_sasl(const ConversationInfo& c, const SaslToken& t) {
  at_ = &open_[c.number];
  says_ = nullptr;
  const bool client = t.frame.from == Side::client;
  (client ? at_->requests : at_->responses) = true;
  if (client && !std::exchange(at_->past_versions, true) && c.syn_seen && !at_->lost && !t.frame.data.empty() &&
      t.frame.data[0] == 0x60)
    at_->raw_gssapi = t.frame.first;
}

void AuditObserver::on_gap(const ConversationInfo& c, const Gap& g) {
  unseen_.lost_bytes += g.bytes;
  if (g.from == Side::client) open_[c.number].lost = true;
}

void AuditObserver::merge(const ConversationInfo& c, Open& open) {
  const std::string host(story::host_of(c.proxied.empty() ? c.client : c.proxied));
  if (const std::optional<Stamp>& at = open.raw_gssapi) {
    Speaker& s = open.speakers.empty() ? open.speakers[{}] : open.speakers.begin()->second;
    add(s.calls, {.api_key = key_raw_gssapi, .version = 0, .count = 1, .first = *at, .last = *at}, max_calls,
        unseen_.calls_left_out);
  }
  for (auto& [id, s] : open.speakers) {
    const Identity who{.inter_broker = open.inter_broker, .client_id = id.second, .client_id_null = !id.first,
                       .software = s.software, .software_version = s.software_version, .principal = open.principal};
    auto at = clients_.find({who, host});
    if (at == clients_.end()) {
      if (clients_.size() >= max_clients) {
        ++unseen_.clients_left_out;
        continue;
      }
      at = clients_.emplace(std::pair(who, host), Client{.who = who, .hosts = {host}, .negotiates = false, .calls = {}}).first;
    }
    at->second.negotiates = at->second.negotiates || s.asked_versions;
    at->second.fell_back |= s.asked_versions && !open.past_versions && (open.failed || !open.responses);
    for (const auto& [key, call] : s.calls) add(at->second.calls, call, max_calls, unseen_.calls_left_out);
  }
}

void AuditObserver::on_close(const ConversationInfo& c, Stamp) {
  at_ = nullptr;
  says_ = nullptr;
  if (c.tls && !c.tls->opened()) ++unseen_.tls;
  const auto at = open_.find(c.number);
  if (at == open_.end()) return;
  Open& open = at->second;
  if (open.responses && !open.requests) ++unseen_.answers_only;
  if (open.requests && !open.responses) ++unseen_.requests_only;
  if (open.requests && !c.syn_seen) ++unseen_.begun_before;
  merge(c, open);
  open_.erase(at);
}

void AuditObserver::join(Client& row, const Client& more) {
  for (const std::string& host : more.hosts)
    if (row.hosts.size() < max_hosts) row.hosts.insert(host);
  row.negotiates = row.negotiates || more.negotiates;
  for (const auto& [key, call] : more.calls) add(row.calls, call, max_calls, unseen_.calls_left_out);
}

// What a client didn't tell on some connections is what it told on its others, if these agree.
void AuditObserver::complete_identities() {
  struct Told {
    Client by;  ///< without calls
    bool one_software = true, one_user = true;
  };
  std::map<std::pair<std::string, std::string>, Told> told;  // by host and client id
  for (const auto& [key, c] : clients_) {
    if (!c.negotiates) continue;
    Told& t = told[{key.second, c.who.client_id}];
    const auto agree = [](std::string& so_far, const std::string& more) {
      if (so_far.empty()) so_far = more;
      return more.empty() || so_far == more;
    };
    t.one_software &=
        agree(t.by.who.software, c.who.software) && agree(t.by.who.software_version, c.who.software_version);
    t.one_user &= agree(t.by.who.principal, c.who.principal);
    t.by.fell_back |= c.fell_back;
  }
  for (auto& [key, c] : std::exchange(clients_, {})) {
    const auto at = c.who.software.empty() ? told.find({key.second, c.who.client_id}) : told.end();
    if (at != told.end() && at->second.one_software && may_be_of(c, at->second.by)) {
      const Identity& who = at->second.by.who;
      c.negotiates = true;
      c.who.software = who.software;
      c.who.software_version = who.software_version;
      if (c.who.principal.empty() && at->second.one_user && !start_seen(c)) c.who.principal = who.principal;
    }
    if (const auto [row, first] = clients_.try_emplace({c.who, key.second}, c); !first) join(row->second, c);
  }
}

Seen AuditObserver::finish() {
  complete_identities();
  // Hosts may have a library's default id in common and nothing else.
  std::map<std::pair<Identity, std::vector<Verdict>>, Client> rows;
  for (const auto& [key, client] : clients_) {
    std::vector<Verdict> verdicts;
    for (std::size_t release = 0; release < releases().size(); ++release)
      verdicts.push_back(verdict_of(client, release));
    if (const auto [row, first] = rows.try_emplace({client.who, verdicts}, client); !first) join(row->second, client);
  }
  Seen seen;
  seen.unseen = unseen_;
  for (auto& [who, row] : rows) seen.clients.push_back(std::move(row));
  return seen;
}

}  // namespace kparse::audit
