// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::new_connections {
namespace {

constexpr std::int64_t longest_pause = 2 * second;
constexpr int least_connections = 30;             ///< A client that starts opens a few.
constexpr std::int64_t least_time = 10 * second;  ///< The start of many instances is over sooner.
constexpr int failing_rate = 3;                   ///< Each second. Short jobs and health checks open fewer.

/// Subject: host.
struct Opened {
  std::uint64_t connections = 0;
  Names clients;

  void map(auto as) { as.ranked_counter(connections).names(clients); }
};
constexpr SignalType<Opened> opened{"new-connections", longest_pause, least_connections};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_reply, &Watcher::on_request>(this);
  }

 private:
  static Subject subject_of(const model::Connection& c) { return {.host = std::string(host_of(c.info->client))}; }

  void on_reply(const model::ConnectReplied& r) {
    if (r.side == Side::server && !r.refused && seen_.brokers().is_kafka(r.connection.server()))
      ++log_.extend(opened, subject_of(r.connection), r.at, r.at)->connections;
  }

  void on_request(const model::Requested& r) {
    if (r.connection.requests != 1 || !r.connection.any_syn || r.client == nullptr) return;
    const auto track = log_.track(opened, subject_of(r.connection));
    if (track.empty()) return;
    if (auto e = track.newest(); e.first.time_ns - longest_pause <= r.connection.opened.time_ns)
      e.clients.add(r.client->name());
  }
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Opened>& row) {
    return row.connections >= least_connections && length_ns(row) >= least_time;
  };
  for (const Row<Opened>* row : facts.suspects(opened, lasts)) {
    const Participants who(facts, {row});
    lines.add(
        who, static_cast<double>(row->connections) >= failing_rate * row->length(),
        fmt::format("Host {} opened {} in {}{}.", who.hosts_text(), plural(row->connections, "connection"),
                    time_text(length_ns(*row)), row->clients.items().empty() ? "" : ", for " + who.clients_text()),
        "The first of them is accepted.");
  }
}

Definition define() {
  return {fmt::format("Kafka addresses accept {} connections of one host over {}, at most {} apart.", least_connections,
                      threshold_text(least_time), threshold_text(longest_pause)),
          fmt::format("{} connections a second.", failing_rate)};
}

}  // namespace

const TrackerType tracker{start<Watcher>, Scope::server, {opened.name}};
const Kind kind{
    "new-connections",
    Basis::statement,
    list,
    define,
    {{{"The application makes a new producer or consumer for each task.",
       "Each connection does little work, and client ids count up."},
      {"A client retries after its connections are closed.", "Another line shows the closes or the errors."},
      {"The host is a gateway or runs many short jobs.", "The client ids are unrelated."}}}};

}  // namespace kparse::analysis::incidents::new_connections
