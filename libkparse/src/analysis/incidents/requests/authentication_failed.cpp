// SPDX-License-Identifier: MIT
#include "analysis/common/failures.h"
#include "analysis/incidents/lines.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis::incidents::authentication_failed {
namespace {

constexpr std::int64_t longest_pause = 60 * second;
constexpr std::size_t max_user_length = 128;  ///< Bounds the memory of a subject.

/// Subject: client_id, host, and the user as name.
struct Rejections {
  std::uint64_t attempts = 0;
  std::int16_t error = -1;
  Labels servers;
  void map(auto as) { as.ranked_counter(attempts).newest(error).labels(servers); }
};
constexpr SignalType<Rejections> rejected{"authentication-rejected", longest_pause, 1};

/// The server closes the connection instead of replying to a token. Subject: client_id, host.
struct Drops {
  std::uint64_t attempts = 0;
  bool bare_token = false;  ///< It was not in SaslAuthenticate, although no SaslHandshake v0 allowed that.
  Labels servers;
  void map(auto as) { as.ranked_counter(attempts).newest(bare_token).labels(servers); }
};
constexpr SignalType<Drops> dropped{"authentication-dropped", longest_pause, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_rejected, &Watcher::on_closed>(this);
  }

 private:
  void on_rejected(const model::LoginRejected& r) {
    if (r.client == nullptr || r.server == nullptr || is_injected(notes_, seen_.first, r.error)) return;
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
    if (!c.login_dropped() || c.login_rejected || (notes_.of_connection(c.number) & model::ProxyEffects::cut) != 0)
      return;
    auto e = log_.extend(dropped, {.client_id = c.client_id, .host = std::string(host_of(c.client()))},
                         c.login->token_at(), c.ended[c.direction_of(Side::server)]);
    ++e.attempts;
    const int version = c.login->handshake_version();
    e.bare_token = c.login->bare() && (version > 0 || (version < 0 && c.info->syn_seen));
    e.servers.add(c.server());
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
};

template <class T>
Participants participants_of(const Facts& facts, const RowList<T>& rows) {
  Participants who(facts, rows);
  for (const std::string& address : distinct(rows, &T::servers)) who.servers.insert(facts.server(address));
  return who;
}

void list(Facts& facts, Lines& lines) {
  const auto key = [](const Row<Rejections>& row) { return std::pair(row.subject->name, row.error); };
  for (const auto& rows : bursts_by(facts.rows(rejected), longest_pause, key)) {
    const auto all = joined(rows);
    const Participants who = participants_of(facts, rows);
    const std::string& user = all.subject->name;
    lines.add(who, true,
              format_text("{} of {}{} got {} from {}.", plural(all.attempts, "SASL login"), who.clients_text(),
                          user.empty() ? "" : " as user " + user, error_text(all.error), who.servers_text()),
              "The first of these responses.");
  }
  for (const auto& rows : bursts_by(facts.rows(dropped), longest_pause, by_time)) {
    const auto all = joined(rows);
    const Participants who = participants_of(facts, rows);
    lines.add(who, true,
              format_text("{} of {} to {} got a close instead of a reply.",
                          plural(all.attempts, all.bare_token ? "bare SASL token" : "SASL token"), who.clients_text(),
                          who.servers_text()),
              "The first of these tokens.");
  }
}

Definition define() {
  return {format_text(
              "A SaslHandshake or SaslAuthenticate response has an error code, or the server closes the connection "
              "instead of replying to a SASL token. Those of one user and code that are at most {} apart are one line.",
              threshold_text(longest_pause)),
          "Always, since a retry does not cure it."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"authentication-failed",
                Basis::statement,
                list,
                define,
                {{{"The password or token is wrong or has expired.",
                   "The code is SASL_AUTHENTICATION_FAILED. The broker's log has the user."},
                  {"The listener does not offer the mechanism.",
                   "The code is UNSUPPORTED_SASL_MECHANISM, and the response lists those that it has."}}}};

}  // namespace kparse::analysis::incidents::authentication_failed
