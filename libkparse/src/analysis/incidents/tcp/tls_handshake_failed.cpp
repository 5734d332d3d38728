// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"
#include "model/network/tls_handshake.h"

namespace kparse::analysis::incidents::tls_handshake_failed {
namespace {

constexpr std::int64_t longest_pause = 35 * second;
constexpr int failing_connections = 3;  ///< A scanner or a health check tries less often.

/// Subject: server, host, and the ending as name.
struct Handshakes {
  std::uint64_t connections = 0;

  void map(auto as) { as.ranked_counter(connections); }
};
constexpr SignalType<Handshakes> handshakes{"tls-handshake-failed", longest_pause, failing_connections};

/// Empty if the handshake has not failed.
std::string ending_of(const model::Connection& c) {
  if (c.info->tls == nullptr) return "";
  if (c.info->tls->why() == TlsSealed::plainClient) return "the client sent no TLS";
  if (const auto failure = model::handshake_failure(c)) {
    if (failure->server_silent) return "the server sent no TLS";
    return format_text("the {} sent {}", failure->by_server ? "server" : "client",
                       failure->alert.empty() ? "a record of the size of an alert" : "the alert " + failure->alert);
  }
  const bool abandoned = c.from_syn && c.closer == c.direction_of(Side::client) && c.opening.flight_count == 2;
  return abandoned && c.info->tls->version != 0 ? "the client closed after the server's hello" : "";
}

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_closed>(this); }

 private:
  void on_closed(const model::Closed& r) {
    const model::Connection& c = r.connection;
    if (c.closer < 0 || c.lost[0] || c.lost[1]) return;
    const std::string ending = ending_of(c);
    if (ending.empty() || !seen_.brokers().is_kafka(c.server())) return;
    Subject subject = about(c);
    subject.name = ending;
    ++log_.extend(handshakes, std::move(subject), c.opened, c.ended[c.closer])->connections;
  }
};

void list(Facts& facts, Lines& lines) {
  for (const auto& rows : bursts_by(facts.rows(handshakes), longest_pause, by_name)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    lines.add(who, all.connections >= failing_connections,
              format_text("{} from {} to {} ended in the TLS handshake: {}.", plural(all.connections, "connection"),
                          who.hosts_text(), who.servers_text(), all.subject->name),
              "The first of these connections.");
  }
}

Definition define() {
  return {format_text(
              "A connection to a Kafka address ends in its TLS handshake: after an alert, because only one side speaks "
              "TLS, or because the client closes after the server's first flight. Those that end alike and are at most "
              "{} apart are one line.",
              threshold_text(longest_pause)),
          format_text("{} connections.", failing_connections)};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"tls-handshake-failed",
                Basis::timing,
                list,
                define,
                {{{"One side does not trust the other's certificate.",
                   "The alert names a certificate or an unknown CA. Check names, dates and trust stores with openssl "
                   "s_client."},
                  {"The security protocol of the client is not that of the listener.", "One side sends no TLS."}}}};

}  // namespace kparse::analysis::incidents::tls_handshake_failed
