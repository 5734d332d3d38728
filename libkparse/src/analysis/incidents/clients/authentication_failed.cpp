// SPDX-License-Identifier: MIT
// authentication-failed: a broker rejects a client's SASL credentials or mechanism, with an error code or by closing
// the connection. One failure is enough, because a retry does not cure it.
#include "analysis/incidents/detector.h"
#include "checks/lint/errors/error_severity.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::authentication_failed {
namespace {

constexpr std::size_t max_user_length = 128;  ///< Bounds the memory of a subject.

/// Subject: client_id, host, and the user as name.
struct Rejections {
  std::uint64_t attempts = 0;
  std::int16_t error = -1;
  Labels servers;
  void map(auto as) { as.ranked_counter(attempts).newest(error).labels(servers); }
};
constexpr SignalType<Rejections> rejected{"authentication-rejected", 60 * second, 1};

/// The server closes the connection instead of replying to a token. Subject: client_id, host.
struct Drops {
  std::uint64_t attempts = 0;
  bool bare_token = false;  ///< It was not in SaslAuthenticate, although no SaslHandshake v0 allowed that.
  Labels servers;
  void map(auto as) { as.ranked_counter(attempts).newest(bare_token).labels(servers); }
};
constexpr SignalType<Drops> dropped{"authentication-dropped", 60 * second, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_rejected, &Watcher::on_closed>(this);
  }

 private:
  void on_rejected(const model::LoginRejected& r) {
    if (r.client == nullptr || r.server == nullptr) return;
    auto e = log_.extend(
        rejected,
        {.client_id = r.client->id, .host = r.client->host, .name = model::clipped(r.connection.user, max_user_length)},
        r.at, r.at);
    ++e.attempts;
    e.error = r.error;
    e.servers.add(r.server->address);
  }

  // The token may be reported after the FIN, if only the end of the connection shows that it is Kafka.
  void on_closed(const model::Closed& r) {
    const model::Connection& c = r.connection;
    if (!c.login_dropped() || c.login_rejected) return;
    auto e = log_.extend(dropped, {.client_id = c.client_id, .host = std::string(host_of(c.client()))},
                         c.login->token_at(), c.ended[c.direction_of(Side::server)]);
    ++e.attempts;
    const int version = c.login->handshake_version();
    e.bare_token = c.login->bare() && (version > 0 || (version < 0 && c.info->syn_seen));
    e.servers.add(c.server());
  }
};

/// Begins an incident of either kind. Its summary names the attempts, and lacks a verb.
template <class T>
Candidate begin(const Facts& facts, const Row<T>& row) {
  Candidate incident = about_clients(facts, "authentication-failed", {&row});
  incident.ongoing = facts.near_end(row.last.time_ns, same_moment);
  const std::size_t servers = distinct<T>({&row}, &T::servers).size();
  incident.summary =
      fmt::format("{} by {} to authenticate at {}", plural(row.attempts, "attempt"), clients_text(incident),
                  servers == 1 ? facts.name_of(facts.server(row.servers.newest), false)
                               : (row.servers.all.cut() ? "over " : "") + plural(servers, "server"));
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const auto* row : facts.suspects(dropped)) {
    Candidate& incident = found.emplace_back(begin(facts, *row));
    incident.summary += fmt::format(" ended with a close from the server's side, after {}.",
                                    row->bare_token ? "a bare SASL token without SaslHandshake v0" : "the SASL token");
    incident.evidence = {{row->first, "The first token that gets no reply."}, {row->last, "The connection is closed."}};
    incident.prove_if(row->attempts > 1, Proof::count, "A single close need not be a rejection.");
    if (!row->bare_token) continue;
    incident.proof = incident.reason = Proof::contradiction;
    incident.next = "Make the client send SaslHandshake, and then its tokens in SaslAuthenticate.";
  }
  for (const auto* row : facts.suspects(rejected)) {
    Candidate& incident = found.emplace_back(begin(facts, *row));
    const std::string& user = row->subject->name;
    incident.summary += fmt::format("{} failed with {}.", user.empty() ? "" : " as " + user, error_text(row->error));
    incident.proof = incident.reason = Proof::error_code;
    if (const lint::ErrorAdvice* const known = lint::error_advice(row->error)) incident.next = known->advice;
    incident.evidence.push_back({row->first, "The first rejection."});
    if (row->attempts > 1) incident.evidence.push_back({row->last, "The last one."});
    incident.errors = {row->error};
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::failed_logins};

}  // namespace kparse::analysis::incidents::authentication_failed
