// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"
#include "model/network/proxy_notes.h"
#include "model/network/tls_handshake.h"

namespace kparse::analysis::incidents::closed_by_server {
namespace {

constexpr std::int64_t longest_pause = 35 * second;  ///< Clients retry within request.timeout.ms.
constexpr std::int64_t least_idle = 5 * second;      ///< A later close may be an idle timeout.
constexpr int failing_connections = 3;               ///< A broker that shuts down closes its connections once,
constexpr std::int64_t failing_time = 2 * second;    ///< and all within this time.
constexpr int handshake_flights = 3;                 ///< After more, an encrypted client may have sent close_notify.

/// Subject: server, client_id, host, and Server::route() as number.
struct Closes {
  static constexpr bool numbered_by_route = true;
  std::uint64_t connections = 0;
  std::int64_t unanswered = 0;  ///< Those with a request that waited, or without any response.

  void map(auto as) { as.counter(connections).sum(unanswered); }
};
constexpr SignalType<Closes> closes{"closed-by-server", longest_pause, failing_connections};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_no_response, &Watcher::on_closed>(this);
  }

 private:
  void on_no_response(const model::NoResponse& r) {
    if (r.sure) waited_[r.connection] = true;
  }

  [[nodiscard]] bool has_server_closed_first(const model::Connection& c) const {
    if (c.closer != c.direction_of(Side::server) || c.refused || c.may_lack_earlier_close()) return false;
    if (c.lost[0] || c.lost[1] || !c.flow(Side::client).seen) return false;
    if (notes_.any() && (notes_.of_connection(c.number) & model::ProxyEffects::cut) != 0) return false;
    if (!c.tls) return true;
    if (!c.kafka) return c.from_syn && c.opening.flight_count <= handshake_flights && !model::handshake_failure(c);
    const std::int64_t* const request_ns = requested_ns_.find(c);
    return request_ns != nullptr && c.flow(Side::client).sent.time_ns <= *request_ns;
  }

  void on_closed(const model::Closed& r) {
    const model::Connection& c = r.connection;
    if (!has_server_closed_first(c) || !seen_.brokers().is_kafka(c.server())) return;
    const Stamp& at = c.ended[c.closer];
    const bool is_young = c.from_syn && c.responses == 0 && at.time_ns - c.opened.time_ns < least_idle;
    const bool unanswered = is_young || waited_.find(c) != nullptr;
    if (!unanswered && (c.requests == 0 || at.time_ns - c.last_request.time_ns >= least_idle)) return;
    Subject subject = about(c);
    subject.number = c.to != nullptr ? c.to->route() : -1;
    auto e = log_.extend(closes, std::move(subject), at, at);
    ++e.connections;
    e.unanswered += unanswered ? 1 : 0;
  }

  void on_request(const model::Requested& r) {
    if (r.connection.tls) requested_ns_[r.connection] = r.at.time_ns;
  }

  const model::ProxyNotes& notes_ = model_.part<model::ProxyNotes>();
  model::PerConnection<bool> waited_{model_};
  model::PerConnection<std::int64_t> requested_ns_{model_};  ///< Later bytes of the client are its close_notify.
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const AnyRow& row) { return std::pair(row.subject->server, row.subject->number); };
  const auto repeats = [](const Row<Closes>* row) {
    return row->connections >= failing_connections && length_ns(*row) >= failing_time;
  };
  for (const auto& rows : bursts_by(facts.rows(closes), longest_pause, key)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    std::string summary =
        format_text("{} of {} {} closed first from the address of {}.", plural(all.connections, "connection"),
                    who.clients_text(), all.connections == 1 ? "was" : "were", who.servers_text());
    if (all.unanswered > 0)
      summary += format_text(" {} of them ended with a request unanswered, or before any response.", all.unanswered);
    lines.add(who, std::ranges::any_of(rows, repeats), std::move(summary), "The first FIN or RST.");
  }
}

Definition define() {
  return {format_text(
              "The first FIN or RST of a connection comes from the Kafka address: while a request waits, within {} of "
              "the last request, or within {} of the SYN without any response. Closes at one address that are at most "
              "{} apart are one line. These do not count: a reset that both sides ignore, a failed TLS handshake, and a"
              " TLS connection on which the client may have sent close_notify before.",
              threshold_text(least_idle), threshold_text(least_idle), threshold_text(longest_pause)),
          format_text("{} connections of one client over {}.", failing_connections, threshold_text(failing_time))};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"closed-by-server",
                Basis::timing,
                list,
                define,
                {{{"The broker shut down or crashed.", "All its connections close at once."},
                  {"The broker could not accept a request, or has too many connections.",
                   "The same client is closed again and again. See kparse lint, and the log of the broker."},
                  {"A proxy or load balancer closed them.",
                   "A capture on the broker shows the close coming from the other side."}}}};

}  // namespace kparse::analysis::incidents::closed_by_server
