// SPDX-License-Identifier: MIT
#include "analysis/incidents/lines.h"
#include "model/cluster/brokers.h"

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

class Watcher final : public Tracker, public Observer {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request>(this);
    model.events().add(*this);
  }

  void on_other(const ConversationInfo& c, Side /*from*/, std::string_view /*what*/, Stamp /*at*/) override {
    if (const model::Connection* const on = seen_.find(c.number); on != nullptr && on->tls) add(*on);
  }

 private:
  void on_request(const model::Requested& r) {
    if (r.connection.requests == 1) add(r.connection);
  }

  void add(const model::Connection& c) {
    if (!c.any_syn || !seen_.brokers().is_kafka(c.server())) return;
    auto e = log_.extend(opened, {.host = std::string(host_of(c.info->client))}, c.opened, c.opened);
    e.connections += std::exchange(counted_[c], true) ? 0 : 1;
    if (c.from != nullptr) e.clients.add(c.from->name());
  }

  model::PerConnection<bool> counted_{model_};
};

void list(Facts& facts, Lines& lines) {
  const auto lasts = [](const Row<Opened>& row) {
    return row.connections >= least_connections && length_ns(row) >= least_time;
  };
  for (const Row<Opened>* row : facts.rows(opened, lasts)) {
    const Participants who(facts, {row});
    lines.add(
        who, static_cast<double>(row->connections) >= failing_rate * row->length(),
        format_text("Host {} opened {} in {}{}.", who.hosts_text(), plural(row->connections, "connection"),
                    time_text(length_ns(*row)), row->clients.items().empty() ? "" : ", for " + who.clients_text()),
        "The first SYN.");
  }
}

Definition define() {
  return {format_text(
              "One host opens {} connections to Kafka addresses over {}, at most {} apart. They count if they carry a "
              "request or TLS.",
              least_connections, threshold_text(least_time), threshold_text(longest_pause)),
          format_text("{} connections a second.", failing_rate)};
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
