// SPDX-License-Identifier: MIT
// mtu-black-hole: the path between a client and a server delivers small segments, and drops large ones. One stalled
// connection is enough. The test and its thresholds are in model/network/black_holes.h and flow.h, which lint uses too.
#include "analysis/incidents/detector.h"
#include "model/network/black_holes.h"

namespace kparse::analysis::incidents::mtu_black_hole {
namespace {

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_closed>(this); }

  void on_closed(const model::Closed& closed) { left_out_ += add(holes_, closed.connection); }

  void add_unfinished(Log& copy) const override {
    Holes holes = holes_;
    Quota quota(Holes::max_suspects);
    quota.leave_out(left_out_);
    seen_.open().each([&](const model::Connection& open) { quota.leave_out(add(holes, open)); });
    holes.each([&copy](const model::Stall& stall, const Context& context, bool certain) {
      Row<signals::StuckConnections> e;
      e.first = stall.first;
      e.last = stall.recovered ? stall.last : context.last;
      e.open = !stall.recovered && context.open;
      e.connections = 1;
      e.certain = certain ? 1 : 0;
      e.stuck_bytes = {static_cast<std::int64_t>(stall.size), stall.first};
      e.clients.add(context.client);
      copy.add(signals::black_hole, context.subject, e);
    });
    merge_limits(copy.observations.limits, {limit_of("stalled connections", quota)});
  }

 private:
  struct Context {
    Subject subject;
    std::string client;
    Stamp last;
    bool open = false;
  };
  using Holes = model::BlackHoles<Context>;

  /// Returns the number of stalls for which there was no room.
  std::uint64_t add(Holes& holes, const model::Connection& connection) const {
    const ConversationInfo& c = *connection.info;
    const bool open = !connection.is_ended();
    const Stamp& last = open ? seen_.now : std::max(connection.ended[0], connection.ended[1], earlier);
    std::uint64_t left_out = 0;
    for (const int direction : {0, 1}) {
      const bool client = direction == std::max(c.client_direction, 0);
      const auto context = [&] {
        const std::string host(host_of(c.client));
        return Context{{.server = std::string(c.server),
                        .host = host,
                        .name = client ? signals::from_client : signals::from_server},
                       connection.from != nullptr ? connection.from->name() : host,
                       last,
                       open};
      };
      if (!holes.add(connection.flows[direction], client ? c.client : c.server, client ? c.server : c.client,
                     last.time_ns, context))
        ++left_out;
    }
    return left_out;
  }

  Holes holes_;
  std::uint64_t left_out_ = 0;
};

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto is_kafka = [&](const auto& row) { return facts.counts_as_kafka(row.subject->server); };
  for (const auto* row : facts.suspects(signals::black_hole, is_kafka)) {
    const Subject& path = *row->subject;
    Candidate incident = candidate(facts, "mtu-black-hole", {row});
    incident.culprit.address = path.host;
    incident.servers = {path.server};
    incident.hosts = {path.host};
    const std::string server = facts.name_of(facts.server(path.server), false);
    const bool from_client = path.name == signals::from_client;
    incident.summary = fmt::format(
        "From {} to {}, small segments were acknowledged and large segments were not: {} stalled.",
        from_client ? path.host : server, from_client ? server : path.host, plural(row->connections, "connection"));
    incident.evidence.push_back(
        {row->stuck_bytes.at, fmt::format("{} bytes that get no acknowledgement.",
                                          human_count(static_cast<std::uint64_t>(row->stuck_bytes)))});
    incident.prove_if(row->certain > 0, Proof::exclusion,
                      "The receiver may have become unreachable just as the first large segment was sent.");
    incident.reason = incident.proof;
    if (incident.high_confidence())
      incident.next =
          "Compare the MTU of both hosts with that of the tunnels and links between them, and check that firewalls "
          "let ICMP through.";
    found.push_back(std::move(incident));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::black_hole};

}  // namespace kparse::analysis::incidents::mtu_black_hole
