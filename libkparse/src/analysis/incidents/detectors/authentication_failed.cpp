// SPDX-License-Identifier: MIT
// authentication-failed: a broker rejects a client's SASL credentials or mechanism.
#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "kparse/enums.h"
#include "lint/common/error_severity.h"
#include "model/error_code.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace authentication_failed_detail {
namespace {

/// Subject: client_id, host, and the user as name. count, total: failures. value: the error code. notes: the servers.
constexpr SignalType rejected{"authentication-rejected", 60 * second, 1};
/// The server closes the connection instead of replying to a token. Subject: client_id, host. count, total: failures.
/// value: 1 if the token was bare although no SaslHandshake v0 allowed that. notes: the servers.
constexpr SignalType dropped{"authentication-dropped", 60 * second, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_rejected, &Watcher::on_closed);
  }

 private:
  void on_rejected(const model::LoginRejected& r) {
    if (r.client == nullptr || r.server == nullptr) return;
    Episode& e = log_.extend(
        rejected, {.client_id = r.client->id, .host = r.client->host, .name = model::clipped(r.connection.user, 128)},
        r.at, r.at);
    e.total = static_cast<std::int64_t>(++e.count);
    e.value = r.error;
    add_note(e, r.server->address);
  }

  // The token may be reported after the FIN, if only the end of the connection shows that it is Kafka.
  void on_closed(const model::Closed& r) {
    const model::Connection& c = r.connection;
    if (!c.login_dropped() || c.login_rejected) return;
    Episode& e = log_.extend(dropped, {.client_id = c.client_id, .host = std::string(host_of(c.client()))},
                             c.login->token_at(), c.ended[c.direction_of(Side::server)]);
    e.total = static_cast<std::int64_t>(++e.count);
    const int version = c.login->handshake_version();
    e.value = c.login->bare() && (version > 0 || (version < 0 && c.info->syn_seen)) ? 1 : 0;
    add_note(e, c.server());
  }
};

std::string advice_for(std::int64_t code) {
  const lint::ErrorAdvice* const known = lint::error_advice(static_cast<std::int16_t>(code));
  return std::string(known != nullptr ? known->advice : "");
}

std::string rejecters_text(const Facts& facts, const Row& row) {
  const std::size_t servers = notes_of({&row}).size();
  if (servers == 1) return facts.name_of(facts.server(row.note), true);
  return (row.clients.cut() ? "Over " : "") + plural(servers, "server");
}

Candidate describe_dropped(Facts& facts, const Row& row) {
  const Subject& who = *row.subject;
  Candidate incident = candidate("authentication-failed", row);
  incident.ongoing = facts.near_end(row.last.time_ns, 2 * second);
  incident.culprit = {.address = who.host, .client_id = who.client_id};
  incident.summary =
      fmt::format("{} rejected {} by {} to authenticate, by closing the connection after {}.",
                  rejecters_text(facts, row), plural(row.count, "attempt"), client_name(who.client_id, who.host),
                  row.value == 1 ? "a bare SASL token without SaslHandshake v0" : "the SASL token");
  incident.affected = {who.client_id.empty() ? who.host : who.client_id};
  incident.evidence.push_back({row.first, "The first token that gets no reply."});
  incident.evidence.push_back({row.last, "The server closes the connection."});
  incident.next = row.value == 1 ? "Make the client send SaslHandshake, and then its tokens in SaslAuthenticate."
                                 : advice_for(error_code::sasl_authentication_failed);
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
        fmt::format("{} rejected {} by {} to authenticate{}: {}.", rejecters_text(facts, *row),
                    plural(row->count, "attempt"), client_name(who.client_id, who.host),
                    who.name.empty() ? "" : " as " + who.name, error_text(static_cast<std::int16_t>(row->value)));
    incident.affected = {who.client_id.empty() ? who.host : who.client_id};
    incident.evidence.push_back({row->first, "The first rejection."});
    if (row->count > 1) incident.evidence.push_back({row->last, "The last one."});
    incident.errors = {static_cast<std::int16_t>(row->value)};
    incident.next = advice_for(row->value);
    found.push_back(std::move(incident));
  }
}

}  // namespace
}  // namespace authentication_failed_detail

const Detector authentication_failed{start<authentication_failed_detail::Watcher>, authentication_failed_detail::judge,
                                     Fault::failed_logins};

}  // namespace kparse::analysis::incidents
