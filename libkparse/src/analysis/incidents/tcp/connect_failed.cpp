// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::connect_failed {
namespace {

constexpr std::int64_t longest_pause = 11 * second;  ///< By default, librdkafka reconnects within 10 s.
constexpr int failing_connections = 3;               ///< A client that follows a planned restart tries less often,
constexpr std::int64_t failing_time = 5 * second;    ///< and for a shorter time.
constexpr int many_connections = 15;
constexpr std::uint64_t max_unknown = 1'000;  ///< A port scan must not use up the table.

/// Subject: server, host, and a Reply as number.
struct Attempts {
  enum Reply : std::int32_t { refused, none };
  std::uint64_t connections = 0;

  void map(auto as) { as.ranked_counter(connections); }
};
constexpr SignalType<Attempts> attempts{"connect-failed", longest_pause, failing_connections};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_reply, &Watcher::on_retransmitted>(this);
  }

 private:
  void on_reply(const model::ConnectReplied& r) {
    if (r.side == Side::server && r.refused) add(r, Attempts::refused, r.connection.opened);
  }
  void on_retransmitted(const model::Retransmitted& r) {
    if (r.syn && r.side == Side::client && !r.connection.flow(Side::server).seen && !seen_.defects.filtered.syns)
      add(r, Attempts::none, r.connection.opened);
  }

  void add(const model::Origin& r, Attempts::Reply reply, const Stamp& syn) {
    // Later traffic may still show that the address is Kafka's.
    if (!seen_.brokers().is_kafka(r.connection.server()) && ++unknown_ > max_unknown) return;
    Subject subject = about(r.connection);
    subject.number = reply;
    const bool is_new = !std::exchange(counted_[r.connection], true) || reply == Attempts::refused;
    log_.extend(attempts, std::move(subject), syn, r.at)->connections += is_new ? 1 : 0;
  }

  model::PerConnection<bool> counted_{model_};
  std::uint64_t unknown_ = 0;
};

void list(Facts& facts, Lines& lines) {
  const auto is_kafka = [&](const AnyRow& row) { return facts.counts_as_kafka(row.subject->server); };
  const auto key = [](const AnyRow& row) { return std::pair(row.subject->server, row.subject->number); };
  for (const auto& rows : bursts_by(facts.rows(attempts, is_kafka), longest_pause, key)) {
    const auto all = joined(rows);
    const Participants who(facts, rows);
    const bool repeats = all.connections >= failing_connections || all.subject->number == Attempts::none;
    lines.add(who, all.connections >= many_connections || (repeats && length_ns(all) >= failing_time),
              format_text("{} from {} to {}: the SYN {}.", plural(all.connections, "connection"), who.hosts_text(),
                          who.servers_text(),
                          all.subject->number == Attempts::refused ? "got a reset" : "was repeated without a reply"),
              "The first SYN.");
  }
}

Definition define() {
  return {format_text(
              "A SYN to a Kafka address gets a reset, or is repeated before any reply. Attempts to one address that end"
              " alike and are at most {} apart are one line.",
              threshold_text(longest_pause)),
          format_text("It lasts for {}, with {} connections if they are reset. Or it has {} connections.",
                      threshold_text(failing_time), failing_connections, many_connections)};
}

}  // namespace

const TrackerType tracker{start<Watcher>};
const Kind kind{"connect-failed",
                Basis::timing,
                list,
                define,
                {{{"Nothing listens there, as during a restart.",
                   "The SYN gets a reset at once. Check the process and its listeners."},
                  {"A firewall drops the packets, or the host is down.",
                   "The SYN gets no reply. Try another port of that host from the same client."},
                  {"The cluster advertises an address that this client cannot reach.",
                   "Compare advertised.listeners with the address of the bootstrap server."}}}};

}  // namespace kparse::analysis::incidents::connect_failed
