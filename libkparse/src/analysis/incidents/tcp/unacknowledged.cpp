// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::unacknowledged {
namespace {

constexpr std::int64_t least_wait = 2 * second;      ///< TCP repairs ordinary loss sooner.
constexpr std::int64_t longest_pause = 15 * second;  ///< The sender doubles its timeout with each attempt.

/// Subject: server, client_id, host, and the sender's Side as number.
struct Streams {
  std::uint64_t connections = 0;
  Peak longest_ns;

  void map(auto as) { as.ranked_counter(connections).maximum(longest_ns); }
};
/// The second signal is for a capture behind the place of the loss, which has no retransmissions.
constexpr SignalType<Streams> repeated{"unacknowledged", longest_pause, 1}, stuck{"stuck-behind-gap", longest_pause, 1};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_retransmitted, &Watcher::on_closed>(this);
  }

  void add_unfinished(Log& copy) const override {
    seen_.open().each([&](const model::Connection& open) { add_stuck(copy, open); });
  }

 private:
  static Subject subject_of(const model::Connection& c, Side sender) {
    Subject subject = about(c);
    subject.number = static_cast<std::int32_t>(sender);
    return subject;
  }

  void on_retransmitted(const model::Retransmitted& r) {
    const model::Connection& c = r.connection;
    const bool by_client = r.side == Side::client;
    const std::int64_t waited_ns = r.at.time_ns - r.first.time_ns;
    const bool window_closed = c.flow(by_client ? Side::server : Side::client).window_closed;
    if (r.syn || waited_ns < least_wait || window_closed || !seen_.brokers().is_kafka(c.server())) return;
    auto e = log_.extend(repeated, subject_of(c, r.side), r.first, r.at);
    e.connections += std::exchange(counted_[c][by_client ? 0 : 1], r.first) != r.first ? 1 : 0;
    e.longest_ns.raise(waited_ns, r.at);
  }

  void on_closed(const model::Closed& closed) { add_stuck(log_, closed.connection); }

  void add_stuck(Log& log, const model::Connection& c) const {
    const Stamp& last = c.closer >= 0 ? c.ended[c.closer] : seen_.now;
    for (const Side side : {Side::client, Side::server}) {
      const model::Flow& flow = c.flow(side);
      if (!c.followed || flow.stuck_ns(last.time_ns) == 0) continue;
      const std::int64_t waited_ns = last.time_ns - flow.stall->first.time_ns;
      if (waited_ns < model::Stall::lasting_ns) continue;
      auto e = log.extend(stuck, subject_of(c, side), flow.stall->first, last);
      ++e.connections;
      e.longest_ns.raise(waited_ns, flow.stall->first);
      e.open = !c.is_ended();
    }
  }

  model::PerConnection<std::array<Stamp, 2>> counted_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const AnyRow& row) { return std::pair(row.subject->server, row.subject->number); };
  for (const auto* signal : {&repeated, &stuck}) {
    for (const auto& rows : bursts_by(facts.rows(*signal), longest_pause, key)) {
      const auto all = joined(rows);
      const Participants who(facts, rows);
      std::string sender = who.hosts_text(), receiver = who.servers_text();
      if (all.subject->number == static_cast<std::int32_t>(Side::server)) std::swap(sender, receiver);
      const bool is_stuck = signal == &stuck;
      lines.add(who, true,
                format_text("Bytes from {} to {} {} for up to {}, on {}.", sender, receiver,
                            is_stuck ? "were missing here and unacknowledged" : "were retransmitted again and again",
                            time_text(all.longest_ns), plural(all.connections, "connection")),
                is_stuck ? "This packet shows that bytes are missing." : "The first retransmission.");
    }
  }
}

Definition define() {
  return {format_text(
              "TCP retransmits bytes {} after the first retransmission of a series, with the window open. A series ends"
              " when something new is sent or acknowledged. Or the capture lacks bytes, and the receiver sends packets "
              "but has not acknowledged them after {}, when the connection or the capture ends. Those of one server and"
              " direction that are at most {} apart are one line.",
              threshold_text(least_wait), threshold_text(model::Stall::lasting_ns), threshold_text(longest_pause)),
          "Always."};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"unacknowledged",
                Basis::timing,
                list,
                define,
                {{{"The receiving host is down, or the path to it is cut.",
                   "All its connections stop at once, and it sends nothing."},
                  {"A link drops large packets, and the ICMP message about its MTU does not arrive.",
                   "Small segments still get through. Try ping -M do -s 1472."},
                  {"A firewall or NAT gateway has forgotten an idle connection.",
                   "New connections between the same hosts work."}}}};

}  // namespace kparse::analysis::incidents::unacknowledged
