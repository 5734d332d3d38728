// SPDX-License-Identifier: MIT
// authentication-failed: a broker rejects a client's SASL credentials or mechanism.
#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "kparse/api_key.h"
#include "kparse/connection_map.h"
#include "kparse/enums.h"
#include "lint/sasl_login.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace authentication_failed_detail {
namespace {

/// Subject: client_id, host, and the user as name. count, total: failures. value: the error code. note: a server.
constexpr SignalType rejected{"authentication-rejected", 60 * second, 1};
/// The server closes the connection instead of replying to a token. Subject: client_id, host. count, total: failures.
/// value: 1 if the token was bare although no SaslHandshake v0 allowed that. note: a server.
constexpr SignalType dropped{"authentication-dropped", 60 * second, 1};
constexpr std::int16_t unsupported_mechanism = 33, illegal_state = 34, wrong_credentials = 58;

class Watcher final : public Tracker {
 public:
  using Tracker::Tracker;

  void on_principal(const PrincipalSeen& principal) override {
    if (seen_.connection == nullptr || principal.user.empty()) return;
    // The response follows at once, so few connections are between the two.
    if (users_.size() >= max_users) users_.erase(users_.begin());
    users_[seen_.connection->number] = clipped(principal.user, 128);
  }
  void on_error(const ErrorSeen& error) override {
    if (client() == nullptr || server() == nullptr || seen_.exchange == nullptr) return;
    if (seen_.exchange->api_key != api_key::sasl_handshake && seen_.exchange->api_key != api_key::sasl_authenticate)
      return;
    if (error.code != unsupported_mechanism && error.code != illegal_state && error.code != wrong_credentials) return;
    if (responding_ != nullptr) responding_->unreliable = true;
    const auto user = users_.find(seen_.connection->number);
    Episode& e = log_.extend(
        rejected, {.client_id = client()->id, .host = client()->host, .name = user != users_.end() ? user->second : ""},
        seen_.now, seen_.now);
    e.total = static_cast<std::int64_t>(++e.count);
    e.value = error.code;
    e.note = server()->address;
  }
  void begin_request(const ConversationInfo& c, const Request& request) override {
    if (Login* const login = lint::SaslLogin::begins_with(request) ? &logins_[c] : logins_.find(c))
      login->exchange.request(request);
  }
  void begin_response(const ConversationInfo& c, const Response& /*response*/) override {
    responding_ = logins_.find(c);
    if (responding_ != nullptr) responding_->exchange.reply();
  }
  void on_sasl(const ConversationInfo& c, const SaslToken& token) override { logins_[c].exchange.token(token); }
  void on_not_a_frame(const ConversationInfo& c, const NotAFrame& bytes) override {
    if (Login* const login = logins_.find(c); login != nullptr && bytes.from == Side::server) login->exchange.reply();
  }
  void on_gap(const ConversationInfo& c, const Gap& /*gap*/) override { logins_[c].unreliable = true; }
  // The token may be reported after the FIN, if only the end of the connection shows that it is Kafka.
  void on_segment(const ConversationInfo& c, const SegmentSeen& s) override {
    if (!s.has(SegmentSeen::fin) && !s.has(SegmentSeen::rst)) return;
    Login& login = logins_[c];
    if (login.closer >= 0) return;
    login.closer = s.direction;
    login.closed = s.at;
  }
  void on_close(const ConversationInfo& c, Stamp /*at*/) override {
    users_.erase(c.number);
    responding_ = nullptr;
    const auto login = logins_.take(c);
    if (!login || login->unreliable || login->closer != 1 - std::max(c.client_direction, 0)) return;
    const lint::SaslLogin& exchange = login->exchange;
    if (!exchange.failed(login->closed)) return;
    const model::Connection* const link = followed();
    const Client* const who = link != nullptr ? client() : nullptr;
    Episode& e = log_.extend(dropped,
                             {.client_id = who != nullptr ? who->id : "",
                              .host = who != nullptr ? who->host : std::string(host_of(c.client))},
                             exchange.token_at(), login->closed);
    e.total = static_cast<std::int64_t>(++e.count);
    const int version = exchange.handshake_version();
    e.value = exchange.bare() && (version > 0 || (version < 0 && c.syn_seen)) ? 1 : 0;
    e.note = c.server;
  }

 private:
  struct Login {
    lint::SaslLogin exchange;
    Stamp closed;
    int closer = -1;          ///< The direction of the first FIN or RST.
    bool unreliable = false;  ///< Bytes are missing, or an error code has already explained the failure.
  };
  ConnectionMap<Login> logins_;
  Login* responding_ = nullptr;  ///< That of the current response.
  static constexpr std::size_t max_users = 4'096;
  std::map<std::uint64_t, std::string> users_;  ///< By connection number.
};

std::string advice_for(std::int64_t code) {
  if (code == unsupported_mechanism)
    return "Compare the client's sasl.mechanism with the listener's sasl.enabled.mechanisms.";
  if (code == illegal_state) return "Compare the client's security.protocol with the listener's: it may not use SASL.";
  return "Check the client's user name, password or token, and the broker's log.";
}

Candidate describe_dropped(Facts& facts, const Row& row) {
  const Subject& who = *row.subject;
  Candidate incident = candidate("authentication-failed", row);
  incident.ongoing = facts.near_end(row.last.time_ns, 2 * second);
  incident.culprit = {.address = who.host, .client_id = who.client_id};
  incident.summary = fmt::format("{} rejected {} by {} to authenticate: it closed the connection after {}.",
                                 facts.name_of(facts.server(row.note), true), plural(row.count, "attempt"),
                                 client_name(who.client_id, who.host),
                                 row.value == 1 ? "a bare SASL token without SaslHandshake v0" : "the SASL token");
  incident.affected = {who.client_id.empty() ? who.host : who.client_id};
  incident.evidence.push_back({row.first, "The first token that gets no reply."});
  incident.evidence.push_back({row.last, "The server closes the connection."});
  incident.next = row.value == 1 ? "Make the client send SaslHandshake, and then its tokens in SaslAuthenticate."
                                 : advice_for(wrong_credentials);
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const Row* row : facts.suspects(dropped, [](const Row& /*row*/) { return true; }))
    found.push_back(describe_dropped(facts, *row));
  for (const Row* row : facts.suspects(rejected, [](const Row& /*row*/) { return true; })) {
    const Subject& who = *row->subject;
    Candidate incident = candidate("authentication-failed", *row);
    incident.ongoing = facts.near_end(row->last.time_ns, 2 * second);
    incident.culprit = {.address = who.host, .client_id = who.client_id};
    incident.summary =
        fmt::format("{} rejected {} by {} to authenticate{}: {}.", facts.name_of(facts.server(row->note), true),
                    plural(row->count, "attempt"), client_name(who.client_id, who.host),
                    who.name.empty() ? "" : " as " + who.name, error_text(static_cast<std::int16_t>(row->value)));
    incident.affected = {who.client_id.empty() ? who.host : who.client_id};
    incident.evidence.push_back({row->first, "The first rejection."});
    if (row->count > 1) incident.evidence.push_back({row->last, "The last one."});
    incident.next = advice_for(row->value);
    found.push_back(std::move(incident));
  }
}

}  // namespace
}  // namespace authentication_failed_detail

const Detector authentication_failed{start<authentication_failed_detail::Watcher>, authentication_failed_detail::judge};

}  // namespace kparse::analysis::incidents
