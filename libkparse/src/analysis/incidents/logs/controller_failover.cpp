// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "kparse/api_key.h"

namespace kparse::analysis::incidents::controller_failover {
namespace {

/// The first heartbeat that the new address accepts. Subject: that address as server, and the broker's host.
struct Move {
  std::string previous;  ///< The address that accepted the one before.

  void map(auto as) { as.label(previous); }
};
constexpr std::int64_t longest_pause = 10 * second;  ///< All brokers find a new controller sooner.
constexpr SignalType<Move> moves{"controller-failover", longest_pause};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen<&Watcher::on_response>(this); }

 private:
  void on_response(const model::Responded& r) {
    if (r.api_key != api_key::broker_heartbeat || r.error != 0 || !r.decoded || r.server == nullptr ||
        r.client == nullptr)
      return;
    const std::string previous = std::exchange(controllers_[*r.client], r.server->address);
    if (!previous.empty() && previous != r.server->address)
      log_.extend(moves, {.server = r.server->address, .host = r.client->host}, r.at, r.at)->previous = previous;
  }

  model::Slot<Client, std::string> controllers_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto key = [](const Row<Move>& row) { return std::pair(row.subject->server, row.previous); };
  for (const auto& rows : bursts_by(facts.rows(moves), longest_pause, key)) {
    const Participants who(facts, rows);
    lines.add(who, false,
              format_text("The heartbeats of {} were accepted by {}, and before that by {}.", who.hosts_text(),
                          who.servers_text(), facts.name_of(facts.server(rows.front()->previous))),
              "The first heartbeat that the new address accepts.");
  }
}

Definition define() {
  return {format_text(
              "A broker's BrokerHeartbeat succeeds at another address than the one before. Only the active controller "
              "accepts it. Moves between the same addresses that are at most {} apart are one line.",
              threshold_text(longest_pause)),
          "Never."};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {moves.name}};
const Kind kind{
    "controller-failover",
    Basis::statement,
    list,
    define,
    {{{"The active controller was restarted, or has crashed.", "Its connections close, and new ones are refused."},
      {"It has lost contact with the other voters.",
       "It keeps its connections. Check kafka-metadata-quorum describe --status."}}}};

}  // namespace kparse::analysis::incidents::controller_failover
