// SPDX-License-Identifier: MIT
// connections-rejected: connections keep ending without useful work. If nothing listens, the cause is unreachable.
#include <algorithm>
#include <string>
#include <vector>

#include "analysis/common/phrases.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/brokers.h"
#include "model/tcp.h"
#include "model/tls_handshake.h"
#include "render/human.h"

namespace kparse::analysis::incidents {

namespace failed_connections_detail {
namespace {

using signals::Ending;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_no_response, &Watcher::on_closed);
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
    // The server has acknowledged a FIN that the capture lacks, so the client may have closed first.
    if (const model::Flow& sent = c.flow(Side::client);
        by_server && c.end[1 - c.closer] == model::End::open && sent.placed && sent.acknowledged > sent.next)
      return;
    const std::int64_t end_ns = c.ended[c.closer].time_ns;
    const bool young = c.from_syn && !c.served && end_ns - c.opened.time_ns < 5 * second;
    const Unanswered* const request = unanswered_.find(c);
    const std::string api = request != nullptr ? name_or_key(request->api_key) : "";
    if (young && by_server && c.flow(Side::server).segments == 0) return add(c, Ending::closed_at_once, api);
    if (c.info->tls != nullptr && c.info->tls->why() == TlsSealed::plainClient)
      return add(c, Ending::handshake_failed, "the client does not use TLS");
    if (const auto failure = model::handshake_failure(c)) return add(c, Ending::handshake_failed, text_of(*failure));
    // Node does so if it rejects the certificate.
    if (young && !by_server && c.info->tls != nullptr && c.info->tls->version != 0 && c.opening.flight_count == 2)
      return add(c, Ending::handshake_abandoned, "");
    // Without the secrets, a short connection may well have done its work.
    if (young && by_server && (c.kafka || c.opening.flight_count <= 3)) return add(c, Ending::closed_in_setup, api);
    if (request == nullptr) {
      // An idle timeout takes longer.
      if (by_server && c.served && end_ns - c.last_request.time_ns < 5 * second) add(c, Ending::cut_off, "");
      return;
    }
    if (by_server) return add(c, Ending::dropped, api);
    if (c.from_syn && !c.served && end_ns - request->due_ns >= second) add(c, Ending::abandoned, api);
  }

  static std::string text_of(const model::HandshakeFailure& failure) {
    if (failure.server_silent) return "the server sent no TLS response";
    return fmt::format("the {} sent {}", failure.by_server ? "server" : "client",
                       failure.alert.empty() ? "an encrypted alert" : "the alert " + failure.alert);
  }

  void add(const model::Connection& c, Ending ending, std::string_view note) {
    const Stamp& at = c.ended[c.closer];
    Episode& e = log_.extend(signals::failed_connections,
                             {.server = std::string(c.server()),
                              .client_id = c.client_id,
                              .host = std::string(host_of(c.client())),
                              .number = ending},
                             at, at);
    e.total = static_cast<std::int64_t>(++e.count);
    if (!note.empty()) add_note(e, note);
  }

  model::PerConnection<Unanswered> unanswered_{model_};
};

struct Explanation {
  std::string_view what, next;
};

Explanation explanation_of(std::int32_t ending) {
  switch (ending) {
    case Ending::refused:
      return {"were refused",
              "Compare that address with the broker's listeners and advertised.listeners, and check firewalls."};
    case Ending::closed_at_once:
      return {"were closed by the server before it sent anything",
              "Compare the client's security.protocol with the listener's, and check max.connections.per.ip and any "
              "proxy."};
    case Ending::handshake_failed:
      return {"failed in the TLS handshake",
              "Check the certificates' dates and names, both trust stores, and the listener's security protocol."};
    case Ending::handshake_abandoned:
      return {"were closed by the client when it had got the server's certificate",
              "Check the certificate's dates and names, and the client's trust store."};
    case Ending::closed_in_setup:
      return {
          "were closed by the server before any useful work",
          "See the broker's log, and check security.protocol, the SASL settings, and the request's version and size."};
    case Ending::dropped:
      return {"were closed from the server's side in the middle of their work",
              "See the broker's log, check the request's version and size, and look for a proxy or firewall that "
              "resets connections."};
    case Ending::cut_off:
      return {"were closed from the server's side between two requests",
              "See the broker's log: with acks=0, this is how it refuses a write. Also look for a proxy or firewall."};
    default:
      return {"were given up by the client, because no response came",
              "Check that this port is a Kafka listener with the client's security.protocol, and any proxy in front of "
              "it."};
  }
}

Candidate describe(Facts& facts, const RowList& rows) {
  const Row all = joined(rows);
  const Row& main = **std::ranges::max_element(rows, {}, &Row::count);
  const std::int32_t ending = rows.front()->subject->number;
  const Explanation text = explanation_of(ending);
  Candidate incident = about_clients(ending == Ending::refused ? "unreachable" : "connections-rejected", rows);
  incident.ongoing = facts.near_end(all.last.time_ns, 5 * second);
  incident.summary = fmt::format("{} from {} to {} {}", plural(all.count, "connection"), clients_text(incident),
                                 servers_text(facts, incident.servers), text.what);
  std::set<std::string> notes = notes_of(rows);
  // Bytes that are no request have a number in place of an API.
  std::erase_if(notes, [](const std::string& note) { return note.empty() || note.front() < 'A'; });
  if (ending == Ending::handshake_failed) {
    incident.summary += (notes.size() > 1 ? ", for example because " : ": ") + main.note;
  } else if (!notes.empty()) {
    incident.summary += fmt::format("; {} got no response", names_text(notes, "API"));
  }
  incident.summary += '.';
  incident.evidence = {{all.first, "The first of them ends."}, {all.last, "The last one ends."}};
  incident.next = text.next;
  incident.tolerable = !incident.ongoing || all.period().length() < 120;
  const std::string server = only(incident.servers);
  if (!server.empty() && (ending == Ending::refused || incident.hosts.size() > 1))
    incident.culprit = facts.server(server);
  if (ending == Ending::cut_off) {
    incident.doubt = "No request was pending, so the clients may not have suffered. Their logs would settle it.";
  } else if (ending != Ending::refused) {
    if (all.count < 5 || (ending != Ending::handshake_failed && distinct(rows, &Subject::client_id).empty()))
      incident.doubt =
          "They may be a scanner's or a health check's, or too few to matter. The client's log would settle it.";
  } else if (is_wrong_address(facts, server, all.period())) {
    incident.summary += " Metadata advertises that address, but the broker was running elsewhere.";
  } else {
    incident.doubt = "The broker may be down, or the address may be wrong. A capture on that broker would settle it.";
  }
  incident.causes_others = incident.high_confidence();
  return incident;
}

/// A broker that stops drops many connections at once, but each of them only once.
bool keeps_failing(const RowList& rows) {
  const std::int32_t ending = rows.front()->subject->number;
  const bool established = ending == Ending::dropped || ending == Ending::cut_off;
  std::map<std::string_view, RowList> by_host;
  for (const Row* row : rows) by_host[row->subject->host].push_back(row);
  return std::ranges::any_of(by_host,
                             [&](const auto& host) {
                               const bool again = std::ranges::any_of(
                                   host.second, [&](const Row* row) { return row->period().length() >= 5; });
                               return (established ? again : joined(host.second).period().length() >= 1) &&
                                      joined(host.second).count >= 3;
                             }) ||
         (!established && joined(rows).count >= 10);
}

/// A request that gets its connection closed is sometimes the first on that connection. Adds those to `dropped`.
void add_first_requests(const RowList& too_few, RowList& dropped) {
  const Period period = joined(dropped).period().widened(5 * second, 5 * second);
  std::set<Subject> subjects;
  for (const Row* row : dropped) subjects.insert(*row->subject);
  for (const Row* row : too_few) {
    Subject same = *row->subject;
    same.number = Ending::dropped;
    if (!row->note.empty() && row->period().touches(period) && subjects.contains(same)) dropped.push_back(row);
  }
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // A client that resolves "localhost" tries ::1 and 127.0.0.1 in turn, and only one of them needs to work.
  const RowList failed = facts.rows(signals::failed_connections, [&](const Row& row) {
    return row.subject->number != Ending::refused || facts.is_kafka(row.subject->server);
  });
  std::vector<RowList> series = bursts_by(failed, 130 * second, [](const Row& row) {
    return std::pair(row.subject->number, row.subject->number == Ending::refused ? row.subject->server : "");
  });
  RowList in_setup;
  for (const RowList& rows : series) {
    const std::int32_t ending = rows.front()->subject->number;
    if ((ending == Ending::closed_at_once || ending == Ending::closed_in_setup) && !keeps_failing(rows))
      in_setup.insert(in_setup.end(), rows.begin(), rows.end());
  }
  std::erase_if(series, std::not_fn(keeps_failing));
  facts.keep_largest(series, [](const RowList& rows) { return rows.size(); });
  for (RowList& rows : series) {
    if (rows.front()->subject->number == Ending::dropped) add_first_requests(in_setup, rows);
    found.push_back(describe(facts, rows));
  }
}

}  // namespace
}  // namespace failed_connections_detail

const Detector failed_connections{start<failed_connections_detail::Watcher>, failed_connections_detail::judge,
                                  Fault::failed_connections};

}  // namespace kparse::analysis::incidents
