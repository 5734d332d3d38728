// SPDX-License-Identifier: MIT
#include "analysis/incidents/culprits.h"

#include <fmt/format.h>

#include "checks/lint/errors/error_severity.h"

namespace kparse::analysis::incidents {
namespace {

/// Clients may need this long to recover from a fault, and a stop is dated up to this long before its cause.
constexpr std::int64_t victim_margin = 10 * second;

constexpr Faults wrong_routes = Fault::wrong_address | Fault::misrouted;

/// These only delay requests. So they cannot explain the trouble of a client that was not waiting for any.
constexpr Faults delaying = faults::slow_servers | Fault::slow_follower | Fault::packet_loss | Fault::slow_path;

bool blames_client(const Candidate& c) {
  const Culprit& who = c.culprit;
  return !(faults::of_brokers | faults::network).has(c.fault) && !who.broker &&
         !(who.client_id.empty() && who.group.empty() && who.transactional_id.empty() &&
           !c.hosts.contains(who.address));
}

/// Whether the packets prove that the client's trouble is its own, although there was this fault.
bool is_own_fault(const Candidate& c, const Candidate& fault) {
  if (c.fault == Fault::retries) return false;  // These errors come from the cluster.
  if (c.reason != Proof::none) return true;
  const bool mild = delaying.has(fault.fault) || !fault.causes_others;
  const bool sent_too_much = (Fault::hot_partition | Fault::load).has(c.fault);
  return c.high_confidence() && (sent_too_much || (mild && !c.waited && !c.held_up));
}

/// Whether `fault` is one of the brokers or of the network that the clients of `c` depend on.
bool reaches(const Facts& facts, const Candidate& fault, const Candidate& c) {
  const auto in_cluster = [&](const std::string& server) {
    return fault.servers.empty() || facts.same_cluster(*fault.servers.begin(), server);
  };
  if (!c.servers.empty() && std::ranges::none_of(c.servers, in_cluster)) return false;
  if (fault.fault == Fault::truncated_log) return fault.high_confidence();  // Otherwise it may be a new topic.
  if (faults::of_brokers.has(fault.fault) || is_reported_by_broker(fault)) return true;
  const bool same_host = c.hosts.empty() || std::ranges::any_of(c.hosts, [&](const std::string& host) {
                           return fault.hosts.contains(host);
                         });
  if (faults::network.has(fault.fault)) return same_host || fault.culprit.broker || facts.any_has_server(fault.hosts);
  if (!same_host || (wrong_routes | Fault::failed_connections).has(c.fault)) return false;
  // A connection that fails early has no client id.
  const bool same_client = std::ranges::any_of(fault.affected, is_host) ||
                           std::ranges::find_first_of(c.affected, fault.affected) != c.affected.end();
  return wrong_routes.has(fault.fault) || (fault.fault == Fault::failed_connections && same_client);
}

}  // namespace

bool is_reported_by_broker(const Candidate& incident) {
  if (!(Fault::broker_errors | Fault::too_few_replicas | Fault::retries).has(incident.fault)) return false;
  return std::ranges::any_of(incident.errors, [](std::int16_t code) {
    const lint::ErrorAdvice* const error = lint::error_advice(code);
    // These two only tell an administrator that an election was not possible.
    return error != nullptr && (error->kind == "cluster" || error->kind == "fault") &&
           error->name != "PREFERRED_LEADER_NOT_AVAILABLE" && error->name != "ELIGIBLE_LEADERS_NOT_AVAILABLE";
  });
}

void clear_victims(const Facts& facts, std::vector<Candidate>& all) {
  for (Candidate& c : all) {
    // Only a proved fault of one host's own link points to the client there.
    if (c.fault == Fault::dead_path || (faults::network.has(c.fault) && !c.high_confidence()))
      c.culprit.client_id.clear();
    if (!blames_client(c)) continue;
    const auto fault = std::ranges::find_if(all, [&](const Candidate& other) {
      const Period near = other.period().widened(victim_margin, other.ongoing ? INT64_MAX : victim_margin);
      return &other != &c && near.contains(c.start_ns) && reaches(facts, other, c) && !is_own_fault(c, other);
    });
    if (fault == all.end()) continue;
    const std::string client = model::client_label(c.culprit.client_id, c.culprit.address);
    if (!c.culprit.client_id.empty() || c.hosts.contains(client)) c.affected.push_back(client);
    c.culprit = {.topic = c.culprit.topic, .partition = c.culprit.partition};
    if (c.reason == Proof::none)
      c.leave_open(fmt::format("A broker or the network had a fault at about that time ({}), so no client is blamed.",
                               fault->cause));
  }
}

}  // namespace kparse::analysis::incidents
