// SPDX-License-Identifier: MIT
// connections-rejected: connections keep ending without useful work. If nothing listens, the cause is unreachable.
// Each kind of close is judged separately, and must repeat on one host. Failed attempts add up over hosts.
// If a client closes its connection during a long poll, that counts as a failure only if its correlation ids continue
// on the next connection, because a job that exits looks the same.
#include "analysis/common/phrases.h"
#include "analysis/incidents/clients/failure_samples.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/links.h"
#include "analysis/incidents/network/addresses.h"
#include "model/cluster/brokers.h"
#include "model/core/failures.h"
#include "model/network/tcp.h"
#include "model/network/tls_handshake.h"

namespace kparse::analysis::incidents::failed_connections {
namespace {

constexpr std::int64_t longest_setup = 5 * second;       ///< TLS, SASL and the first request take less.
constexpr std::int64_t least_idle_timeout = 5 * second;  ///< A close sooner after a request is no idle timeout.
constexpr int handshake_flights = 3;  ///< After more TLS flights, a connection may have carried requests.
constexpr int many_failures = 10;     ///< This many failed attempts count even if no host repeats them.
constexpr int certain_failures = 5;   ///< Fewer may be a scanner's, so the confidence is low.
constexpr std::int64_t longest_pause = 130 * second;  ///< Failures add up also for a job that runs every two minutes.
constexpr double longest_restart_s = 120;  ///< A planned restart does not explain failures that go on for longer.

using signals::Ending, signals::FailedConnections;

/// The client's side closes while a request waits. That is a failure only if the facts show a timeout.
constexpr SignalType<FailedConnections> client_closes{"client-closes", longest_pause};
constexpr SignalType<FailureSample> close_facts{"close-facts", signals::failed_connections.join_ns};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_no_response, &Watcher::on_closed>(this);
  }

 private:
  struct Unanswered {
    std::int16_t api_key = -1;
    std::int64_t due_ns = 0;
  };

  void on_no_response(const model::NoResponse& r) {
    if (r.sure && unanswered_.find(r.connection) == nullptr)
      unanswered_[r.connection] = {r.exchange.api_key, r.connection.due_ns(r.exchange)};
  }

  void on_closed(const model::Closed& r) {
    const model::Connection& c = r.connection;
    if (c.closer < 0 || c.lost[0] || c.lost[1] || !seen_.brokers().is_kafka(c.server())) return;
    if (c.refused) return add(c, Ending::refused, "");
    const bool by_server = c.closer == c.direction_of(Side::server);
    if (by_server && c.may_lack_earlier_close()) return;
    const std::int64_t end_ns = c.ended[c.closer].time_ns;
    const bool young = c.from_syn && !c.served && end_ns - c.opened.time_ns < longest_setup;
    const Unanswered* const request = unanswered_.find(c);
    const std::string api = request != nullptr ? name_or_key(request->api_key) : "";
    if (young && by_server && c.flow(Side::server).segments == 0) return add(c, Ending::closed_at_once, api);
    if (c.info->tls != nullptr && c.info->tls->why() == TlsSealed::plainClient)
      return add(c, Ending::handshake_failed, "the client does not use TLS");
    if (const auto failure = model::handshake_failure(c)) return add(c, Ending::handshake_failed, text_of(*failure));
    // A client that closes right after the server's first flight likely rejects the certificate, as Node.js does.
    if (young && !by_server && c.info->tls != nullptr && c.info->tls->version != 0 && c.opening.flight_count == 2)
      return add(c, Ending::handshake_abandoned, "");
    if (young && by_server && (c.kafka || c.opening.flight_count <= handshake_flights))
      return add(c, Ending::closed_in_setup, api);
    if (!by_server) return add_client_close(c, request);
    if (request != nullptr) return add(c, Ending::dropped, api);
    if (c.served && end_ns - c.last_request.time_ns < least_idle_timeout) add(c, Ending::cut_off, "");
  }

  void add_client_close(const model::Connection& c, const Unanswered* request) {
    if (request != nullptr && c.from_syn && !c.served && c.ended[c.closer].time_ns - request->due_ns >= one_poll)
      return add(c, Ending::abandoned, name_or_key(request->api_key));
    if (const auto failure = failures_.of_close(c))
      add(c, Ending::given_up, name_or_key(static_cast<std::int16_t>((*failure)[model::Fact::api])));
  }

  static std::string text_of(const model::HandshakeFailure& failure) {
    if (failure.server_silent) return "the server sent no TLS response";
    return fmt::format("the {} sent {}", failure.by_server ? "server" : "client",
                       failure.alert.empty() ? "an encrypted alert" : "the alert " + failure.alert);
  }

  void add(const model::Connection& c, Ending ending, std::string_view detail) {
    const Stamp& at = c.ended[c.closer];
    const Subject subject{.server = std::string(c.server()),
                          .client_id = c.client_id,
                          .host = std::string(host_of(c.client())),
                          .number = ending};
    if (const auto failure = failures_.of_close(c))
      log_.extend(close_facts, subject, at, at)->encoded.add(failure->encode());
    auto e = log_.extend(ending == Ending::given_up ? client_closes : signals::failed_connections, subject, at, at);
    ++e.connections;
    if (!detail.empty()) e.details.add(detail);
  }

  const model::Failures& failures_ = model_.part<model::Failures>();
  model::PerConnection<Unanswered> unanswered_{model_};
};

/// What happened to the connections, for each Ending.
constexpr std::array<std::string_view, Ending::given_up + 1> ending_texts = {
    "were refused",
    "were closed from the server's side before any data came from there",
    "failed in the TLS handshake",
    "were closed from the server's side before any useful work",
    "were closed from the server's side in the middle of their work",
    "were closed from the client's side before any response came",
    "were closed from the server's side between two requests",
    "were closed from the client's side right after the server's certificate",
    "were closed from the client's side while a request was waiting"};

/// Adds what the closes have in common. A pattern that fits them all rules out a scanner or a health check.
void explain_closes(Facts& facts, const RowList<FailedConnections>& rows, Candidate& incident) {
  const std::int32_t ending = rows.front()->subject->number;
  // Correlation ids show a client's timeout only within the connections to one server.
  const auto sample =
      sample_of(facts, close_facts,
                ending == Ending::given_up ? AnyRows{&largest(rows, &FailedConnections::connections)} : AnyRows(rows));
  model::Explanation why = model::explain(sample, joined(rows).connections);
  const bool admitted =
      std::ranges::all_of(sample, [](const model::Failure& f) { return f.has(model::Fact::admitted); });
  if (ending == Ending::abandoned && !admitted) why.cause = {};  // It may be no Kafka listener at all.
  add_explanation(incident, why);
  if (!why.cause.empty() && why.count == sample.size() && ending != Ending::cut_off) incident.proof = Proof::exclusion;
}

Candidate describe(Facts& facts, const RowList<FailedConnections>& rows) {
  const auto all = joined(rows);
  const auto& main = largest(rows, &FailedConnections::connections);
  const std::int32_t ending = rows.front()->subject->number;
  Candidate incident = about_clients(facts, ending == Ending::refused ? "unreachable" : "connections-rejected", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, usual_retry);
  incident.summary = fmt::format("{} from {} to {} {}", plural(all.connections, "connection"), clients_text(incident),
                                 servers_text(facts, incident.servers),
                                 ending_texts[std::min(static_cast<std::size_t>(ending), ending_texts.size() - 1)]);
  std::set<std::string> details = distinct(rows, &FailedConnections::details);
  // Bytes that are no request have a number in place of an API.
  std::erase_if(details, [](const std::string& detail) { return detail.empty() || detail.front() < 'A'; });
  if (ending == Ending::handshake_failed) {
    incident.summary += (details.size() > 1 ? ", for example: " : ": ") + main.details.newest;
  } else if (!details.empty()) {
    incident.summary += fmt::format("; {} got no response", names_text(details, "API"));
  }
  incident.summary += '.';
  if (ending == Ending::refused) incident.summary.insert(0, broken_link_text(facts, incident));
  incident.evidence = {{all.first, "The first of them ends."}, {all.last, "The last one ends."}};
  if (ending == Ending::handshake_failed || ending == Ending::handshake_abandoned)
    incident.next = "Check the certificates' dates and names, both trust stores, and the listener's security protocol.";
  incident.tolerable = !incident.ongoing || all.length() < longest_restart_s;
  const std::string server = only(incident.servers);
  if (!server.empty() && (ending == Ending::refused || incident.hosts.size() > 1))
    incident.culprit = facts.server(server);
  if (ending == Ending::cut_off) {
    incident.leave_open("No request was waiting for a response, so the capture does not show that clients suffered.");
  } else if (ending != Ending::refused) {
    const bool of_clients = ending == Ending::handshake_failed || !incident.client_ids.empty();
    incident.prove_if(all.connections >= certain_failures && of_clients, Proof::count,
                      "They are too few, or too short, to rule out a scanner or a health check.");
  } else {
    incident.prove_if(wrong_addresses::is_wrong(facts, server, all.period()), Proof::exclusion,
                      "The capture does not show whether the broker was running.");
    if (incident.high_confidence()) incident.summary += " The broker responded at another address.";
    incident.next = "Compare that address with the broker's listeners and advertised.listeners.";
  }
  // A client that gives up is usually the victim of a delay, and not its cause.
  incident.causes_others = incident.high_confidence() && ending != Ending::given_up;
  explain_closes(facts, rows, incident);
  return incident;
}

/// Whether the failures repeat. A broker that stops drops many connections at once, but each of them only once.
bool keeps_failing(const RowList<FailedConnections>& rows) {
  const std::int32_t ending = rows.front()->subject->number;
  const bool established = ending == Ending::dropped || ending == Ending::cut_off;
  std::map<std::string_view, RowList<FailedConnections>> by_host;
  for (const auto* row : rows) by_host[row->subject->host].push_back(row);
  for (const auto& [host, own] : by_host) {
    const bool again = established ? largest(own, &AnyRow::length).length() >= seconds(usual_retry)
                                   : joined(own).length() >= seconds(one_poll);
    if (again && joined(own).connections >= least_repeats) return true;
  }
  return !established && joined(rows).connections >= many_failures;
}

/// A request that gets its connection closed is sometimes the first on that connection. Adds those to `dropped`.
void add_first_requests(const RowList<FailedConnections>& too_few, RowList<FailedConnections>& dropped) {
  const Period period = joined(dropped).period().widened(usual_retry, usual_retry);
  std::set<Subject> subjects;
  for (const auto* row : dropped) subjects.insert(*row->subject);
  for (const auto* row : too_few) {
    Subject same = *row->subject;
    same.number = Ending::dropped;
    if (!row->details.newest.empty() && row->period().touches(period) && subjects.contains(same))
      dropped.push_back(row);
  }
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // Refusals count only at known brokers: for "localhost", a client tries ::1 and 127.0.0.1, and only one must work.
  const auto failed = facts.rows(signals::failed_connections, [&](const auto& row) {
    return row.subject->number != Ending::refused || facts.is_kafka(row.subject->server);
  });
  auto series = bursts_by(failed, longest_pause, [](const auto& row) {
    return std::pair(row.subject->number, row.subject->number == Ending::refused ? row.subject->server : "");
  });
  RowList<FailedConnections> in_setup;
  for (const auto& rows : series) {
    const std::int32_t ending = rows.front()->subject->number;
    if ((ending == Ending::closed_at_once || ending == Ending::closed_in_setup) && !keeps_failing(rows))
      in_setup.insert(in_setup.end(), rows.begin(), rows.end());
  }
  std::erase_if(series, std::not_fn(keeps_failing));
  facts.keep_largest(series, [](const auto& rows) { return rows.size(); });
  for (RowList<FailedConnections>& rows : series) {
    if (rows.front()->subject->number == Ending::dropped) add_first_requests(in_setup, rows);
    found.push_back(describe(facts, rows));
  }
  auto timeouts = facts.suspects(client_closes, [](const auto& row) { return row.connections >= least_repeats; });
  std::erase_if(timeouts,
                [&](const auto* row) { return model::explain(sample_of(facts, close_facts, {row})).cause.empty(); });
  for (const auto& rows : bursts_by(timeouts, longest_pause, [](const auto& row) { return id_or_host(*row.subject); }))
    found.push_back(describe(facts, rows));
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::failed_connections};

}  // namespace kparse::analysis::incidents::failed_connections
