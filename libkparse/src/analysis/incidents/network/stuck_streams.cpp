// SPDX-License-Identifier: MIT
// packet-loss: a stream stays stuck behind bytes that never reached the receiver. A capture behind the place of the
// loss has no retransmissions, so the other measures of the network see nothing.
#include "analysis/incidents/network/stuck_streams.h"

#include "analysis/incidents/detector.h"

namespace kparse::analysis::incidents::stuck_streams {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_closed>(this); }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& open) { add(copy, open); });
  }

 private:
  void on_closed(const model::Closed& closed) { add(log_, closed.connection); }

  void add(Log& log, const model::Connection& c) const {
    const Stamp& last = c.closer >= 0 ? c.ended[c.closer] : seen_.now;
    for (const Side side : {Side::client, Side::server}) {
      const model::Flow& flow = c.flow(side);
      // A hole that only the FIN shows may be moments old.
      if (!c.followed || flow.stuck_ns(last.time_ns) == 0 ||
          last.time_ns - flow.stall->first.time_ns < model::Stall::lasting_ns)
        continue;
      const std::string host(host_of(c.info->client));
      Row<signals::StuckConnections> e;
      e.first = flow.stall->first;
      e.last = last;
      e.open = !c.is_ended();
      e.connections = 1;
      e.stuck_bytes = {static_cast<std::int64_t>(flow.stall->size), e.first};
      e.clients.add(c.from != nullptr ? c.from->name() : host);
      const char* const sender = side == Side::client ? signals::from_client : signals::from_server;
      log.add(stuck, {.server = std::string(c.server()), .host = host, .name = sender}, e);
    }
  }
};

void judge(Facts& facts, std::vector<Candidate>& found) {
  for (const auto* row : facts.suspects(stuck)) {
    const Subject& path = *row->subject;
    const auto same_path = [&](const auto& other) {
      return other.subject->host == path.host && other.subject->server == path.server;
    };
    if (any_touches(facts.rows(signals::black_hole, same_path), row->period())) continue;
    Candidate incident = candidate(facts, "packet-loss", {row});
    incident.culprit.address = path.host;
    incident.servers = {path.server};
    incident.hosts = {path.host};
    const std::string server = facts.name_of(facts.server(path.server), false);
    const bool from_client = path.name == signals::from_client;
    incident.summary = fmt::format("From {} to {}, bytes were missing and no retransmission arrived: {} stalled.",
                                   from_client ? path.host : server, from_client ? server : path.host,
                                   plural(row->connections, "connection"));
    incident.evidence.push_back(
        {row->stuck_bytes.at, fmt::format("It follows {} missing bytes, and the acknowledgements stay before them.",
                                          human_count(static_cast<std::uint64_t>(row->stuck_bytes)))});
    incident.leave_open("The capture does not show whether the sender still retransmitted them.");
    found.push_back(std::move(incident));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::packet_loss};

}  // namespace kparse::analysis::incidents::stuck_streams
