// SPDX-License-Identifier: MIT
// Records the clues to the cluster and the broker behind each address, for report::Nodes.
#include "analysis/incidents/context/identities.h"

#include "analysis/incidents/facts.h"
#include "analysis/incidents/tracker.h"
#include "model/cluster/node_facts.h"
#include "model/cluster/routing.h"
#include "model/network/referrals.h"

namespace kparse::analysis::incidents::identities {
namespace {

constexpr std::size_t max_identities = 8;  ///< Enough to show that an address has several.

// These have the subject server, and if known the cluster id as name and the broker id as number.
constexpr SignalType<Presence> identity{"identity", 3'600 * second};  ///< By Metadata, or by what is served there.
constexpr SignalType<Presence> confirmed{"identity-confirmed", INT64_MAX}, denied{"identity-denied", INT64_MAX};
constexpr SignalType<Presence> only_broker{"only-broker", INT64_MAX};
/// Subject: server, a Purpose as number, and the cluster for which the model has counted it.
constexpr SignalType<Presence> serving{"serving", INT64_MAX};
/// Subject: an advertised address as server, its cluster id as name, and its broker id as number.
constexpr SignalType<Presence> listed{"listed", INT64_MAX};
/// Subject: the rack as name, and either an advertised address as server, or a consumer's client_id and host.
constexpr SignalType<Presence> racks{"racks", INT64_MAX};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.part<model::Routing>();
    model.listen<&Watcher::on_identified, &Watcher::on_checked>(this);
  }

  void add_unfinished(Log& copy) const override {
    const model::Brokers& brokers = seen_.brokers();
    for (const auto& [first, last] : brokers.given_ports()) {
      auto range = copy.extend(signals::given_ports, {.number = first}, seen_.now, seen_.now);
      range.last_port = std::max<std::int64_t>(range.last_port, last);
    }
    const auto add = [&](const SignalType<Presence>& type, Subject subject) {
      copy.extend(type, std::move(subject), seen_.now, seen_.now);
    };
    clues_.each([&](const Server& server, const std::vector<Clue>& all) {
      for (const auto& [type, cluster, broker] : all)
        add(*type, {.server = server.address, .name = cluster, .number = broker});
    });
    referrals_.each_only_broker([&](const Server& server, std::int32_t broker) {
      add(only_broker, {.server = server.address, .number = broker});
    });
    const auto add_listed = [&](const model::Listing& listing, std::uint32_t cluster, std::int32_t broker) {
      add(listed, {.server = listing.key, .name = brokers.id_of(cluster), .number = broker});
    };
    referrals_.each_use(add_listed);
    brokers.servers().each([&](const Server& server) {
      if (server.was_misplaced()) add(signals::placed_late, {.server = server.address});
      if (server.serves_clients)
        add(serving, {.server = server.address,
                      .number = static_cast<std::int32_t>(Purpose::application),
                      .cluster = in_cluster(server.cluster)});
      if (server.serves_replication)
        add(serving, {.server = server.address,
                      .number = static_cast<std::int32_t>(Purpose::replication),
                      .cluster = in_cluster(server.cluster)});
    });
    brokers.listings().each([&](const model::Listing& listing) {
      if (listing.cluster_known) add_listed(listing, listing.cluster, listing.broker);
      if (const std::string_view rack = nodes_.rack_of(listing); !rack.empty())
        add(racks, {.server = listing.key, .name = std::string(rack)});
    });
    model_.part<model::Routing>().racks().each([&](const Client& client, const std::string& rack) {
      add(racks, {.client_id = client.id, .host = client.host, .name = rack});
    });
  }

 private:
  using Clue = std::tuple<const SignalType<Presence>*, std::string, std::int32_t>;

  void on_identified(const model::ServerIdentified& r) {
    add_clue(r.server, {&identity, std::string(r.cluster_id), r.broker});
  }

  void on_checked(const model::NodeChecked& r) {
    if (r.server != nullptr)
      add_clue(*r.server, {r.confirmed ? &confirmed : &denied, std::string(r.cluster_id), r.node});
  }

  void add_clue(const Server& server, Clue clue) {
    if (std::vector<Clue>& all = clues_[server]; all.size() < max_identities && std::ranges::count(all, clue) == 0)
      all.push_back(std::move(clue));
  }

  const model::Referrals& referrals_ = model_.part<model::Referrals>();
  const model::NodeFacts& nodes_ = model_.part<model::NodeFacts>();
  model::Slot<Server, std::vector<Clue>> clues_{model_};
};

std::vector<const Subject*> subjects(const Summary& summary, std::string_view signal) {
  std::vector<const Subject*> all;
  if (const Signal* const found = signal_of(summary, signal))
    for (const auto& entry : found->tracks) all.push_back(&entry.first);
  return all;
}

}  // namespace

report::NodeClues clues(const Summary& summary) {
  using OfServer = report::NodeClues::OfServer;
  report::NodeClues all;
  const std::pair<std::string_view, report::NodeClues::Ids OfServer::*> sources[] = {
      {identity.name, &OfServer::served},
      {confirmed.name, &OfServer::confirmed},
      {denied.name, &OfServer::denied},
      {only_broker.name, &OfServer::only}};
  for (const auto& [signal, ids] : sources) {
    for (const Subject* clue : subjects(summary, signal)) {
      if (clue->number >= 0) (all.servers[clue->server].*ids).insert(clue->number);
      if (!clue->name.empty() && signal != denied.name) all.servers[clue->server].clusters.insert(clue->name);
    }
  }
  for (const Subject* clue : subjects(summary, signals::responding.name)) all.servers[clue->server];
  for (const Subject* clue : subjects(summary, serving.name)) {
    OfServer& server = all.servers[clue->server];
    (clue->number == static_cast<std::int32_t>(Purpose::replication) ? server.replication : server.clients) = true;
  }
  for (const Subject* follower : subjects(summary, signals::following.name)) {
    all.followers[follower->host].insert(follower->number);
    all.servers[follower->server].denied.insert(follower->number);
    all.servers[follower->server].replication = true;
  }
  for (const Subject* clue : subjects(summary, listed.name))
    all.endpoints[clue->server].brokers.emplace(clue->number, clue->name);
  for (const Subject* clue : subjects(summary, racks.name)) all.endpoints[clue->server].rack = clue->name;
  return all;
}

std::vector<report::ConsumerRack> consumer_racks(const Summary& summary) {
  std::vector<report::ConsumerRack> all;
  for (const Subject* clue : subjects(summary, racks.name))
    if (clue->server.empty()) all.push_back({clue->client_id, clue->host, clue->name});
  return all;
}

// The other signals come from bodies, which a merge does not have, and need only one connection.
const TrackerType tracker{
    start<Watcher>, Scope::server, {identity.name, only_broker.name, listed.name, signals::placed_late.name}};

}  // namespace kparse::analysis::incidents::identities
