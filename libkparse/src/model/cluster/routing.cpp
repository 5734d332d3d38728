// SPDX-License-Identifier: MIT
#include "model/cluster/routing.h"
#include "model/cluster/brokers.h"
#include "model/error_code.h"

namespace kparse::model {
namespace {

// Leaders move, and the capture may lack the response that says so. So only recent responses are evidence.
constexpr std::int64_t own_response_ns = 10'000'000'000, other_response_ns = 2'000'000'000;

bool needs_route(const Connection& on) noexcept {
  return on.listener != nullptr && !on.listener->advertised && on.purpose == Purpose::application;
}

}  // namespace

Routing::Routing(Model& model)
    : traffic_(model.part<Connections>()),
      leader_seen_ns_(model),
      coordinators_(model),
      moved_(model),
      racks_(model),
      has_rack_(model) {
  model.listen<&Routing::on_leader_seen, &Routing::on_appended, &Routing::on_fetched>(this);
}

void Routing::on_fetch_asked(const FetchAsked& fetch) {
  const Connection& on = *traffic_.connection;
  if (!fetch.rack.empty() && !std::exchange(has_rack_[on], true) && on.from != nullptr)
    racks_[*on.from] = clipped(fetch.rack);
}

void Routing::on_leader_seen(const LeaderSeen& seen) {
  if (seen.moved) moved_[seen.partition] = true;
  if (seen.leader >= 0 && seen.leader == seen.partition.leader) leader_seen_ns_[seen.partition] = seen.at.time_ns;
}

void Routing::on_appended(const Appended& appended) {
  if (needs_route(appended.connection) && appended.error == 0) served(appended, appended.partition);
}

void Routing::on_fetched(const Fetched& fetched) {
  if (needs_route(fetched.connection) && fetched.result.error == 0 && has_rack_.find(fetched.connection) == nullptr &&
      moved_.find(fetched.partition) == nullptr)
    served(fetched, fetched.partition);
}

void Routing::served(const Origin& origin, const Partition& partition) {
  const std::int64_t* const seen_ns =
      partition.leader != origin.connection.broker ? leader_seen_ns_.find(partition) : nullptr;
  const Exchange* const request = traffic_.exchange;
  if (seen_ns == nullptr || request == nullptr || !request->whole || request->sent_ns < *seen_ns) return;
  const bool own = origin.client != nullptr && *seen_ns >= origin.client->metadata_ns &&
                   request->sent_ns - origin.client->metadata_ns <= own_response_ns;
  // A new connection may be the reaction to a newer leader.
  const bool other = origin.connection.responses > 10 && request->sent_ns - *seen_ns <= other_response_ns;
  // Saved events of version 1 list no brokers, and do not show who may fetch from a follower.
  if ((own || other) && traffic_.brokers().listing_of(traffic_.cluster(), partition.leader) != nullptr)
    traffic_.set_broker(partition.leader);
}

void Routing::on_coordinator(const CoordinatorTold& coordinator) {
  const Client* const client = traffic_.connection->from;
  if (client == nullptr || coordinator.of != CoordinatorTold::Of::group || coordinator.error != 0 ||
      coordinator.node < 0)
    return;
  Coordinator& known = coordinators_[*client];
  if (known.broker != coordinator.node || known.group != kept_name(coordinator.key))
    known = {std::string(kept_name(coordinator.key)), coordinator.node};
  known.seen_ns = traffic_.now.time_ns;
}

void Routing::on_group_answer(const GroupCall& call, const GroupAnswer& answer) {
  const Connection& on = *traffic_.connection;
  const Coordinator* const known = on.from != nullptr ? coordinators_.find(*on.from) : nullptr;
  if (known == nullptr || known->group != call.group || on.from->several_clusters) return;
  const std::int64_t age_ns = call.first.time_ns - known->seen_ns;
  if (age_ns < 0 || age_ns > own_response_ns) return;
  if (answer.error == 0 && needs_route(on)) traffic_.set_broker(known->broker);
}

}  // namespace kparse::model
