// SPDX-License-Identifier: MIT
#include "analysis/incidents/root_causes.h"

#include <algorithm>
#include <numeric>

#include "analysis/common/phrases.h"
#include "analysis/incidents/claims.h"
#include "kparse/convert.h"

namespace kparse::analysis::incidents {
namespace {

bool is_outage(const Candidate& c) { return c.cause == "broker-down" || c.cause == "broker-stall"; }

bool is_measured(const Candidate& c) { return (c.kind & harm::measured) != 0; }

bool same_node(const Facts& facts, const Candidate& root, const Candidate& other) {
  return std::ranges::any_of(root.servers, [&](const std::string& server) {
    return facts.same_broker({.broker = root.culprit.broker, .address = server}, other.culprit);
  });
}

/// Whether all the servers of `other` are in another cluster than the broker that `root` blames.
bool in_other_cluster(const Facts& facts, const Candidate& root, const Candidate& other) {
  return (is_outage(root) || root.cause == "slow-replication" || root.cause == "controller-failover") &&
         !other.servers.empty() && std::ranges::none_of(other.servers, [&](const std::string& server) {
           return facts.same_cluster(root.culprit.address, server);
         });
}

bool same_client(const Candidate& root, const Candidate& other) {
  return root.culprit.client_id == other.culprit.client_id && root.hosts.contains(other.culprit.address);
}

bool on_lossy_host(const Candidate& loss, const Candidate& other) {
  const std::string& host = *loss.hosts.begin();
  if (other.hosts.size() == 1 && other.hosts.contains(host)) return true;
  if (other.cause == "slow-replication")
    return std::ranges::all_of(other.servers, [&](const std::string& leader) { return host_of(leader) == host; });
  return is_outage(other) && host_of(other.culprit.address) == host;
}

/// A consumer stops for a broker's sake if it has no other, or if it blocks on a commit or on its coordinator.
bool held_up_by(const Candidate& root, const Candidate& consumer) {
  if (consumer.waited) return true;
  return is_outage(root) && (std::ranges::includes(root.servers, consumer.servers) ||
                             std::ranges::find_first_of(root.servers, consumer.coordinators) != root.servers.end());
}

/// Whether the client that `other` blames was itself a victim of the outage. The capture may lack its connection to
/// that broker, so it also counts if both begin together.
bool was_hit_by(const Candidate& outage, const Candidate& other) {
  const Culprit& who = other.culprit;
  return who.address.empty() ||
         Period{outage.start_ns, outage.start_ns}.widened(2 * second, 2 * second).contains(other.start_ns) ||
         outage.more_affected ||
         std::ranges::count(outage.affected, who.client_id.empty() ? who.address : who.client_id) > 0;
}

/// Whether `root` can cause `other`, if their times fit.
bool can_cause(const Facts& facts, const Candidate& root, const Candidate& other) {
  const bool client_side =
      other.cause == "consumer-stopped" || other.cause == "open-transaction" || other.cause == "rebalance-storm";
  if (other.cause == "consumer-stopped" && (is_outage(root) || root.cause == "slow-replication"))
    return held_up_by(root, other);
  if (is_outage(root)) {
    if (other.cause == "broker-stall") return root.cause == "broker-down" && same_node(facts, root, other);
    if (other.cause == "slow-replication" || other.cause == "packet-loss") return same_node(facts, root, other);
    return client_side && was_hit_by(root, other);
  }
  if (root.cause == "packet-loss")
    return other.cause != "packet-loss" && other.cause != "throttled" && other.cause != "authentication-failed" &&
           on_lossy_host(root, other);
  if (root.cause == "slow-replication") return client_side && other.waited;
  if (root.cause == "throttled") {
    if (other.cause == "hot-partition") return root.culprit.topic == other.culprit.topic;
    return client_side && same_client(root, other);
  }
  return root.cause == "rebalance-storm" && other.cause == "consumer-stopped" &&
         root.culprit.group == other.culprit.group;
}

/// A symptom begins while its cause lasts, and ends soon after it.
bool happens_during(const Candidate& root, const Candidate& other) {
  const Period period = root.period();
  const auto recovery = static_cast<std::int64_t>(std::clamp(period.length() / 3, 5.0, 60.0) * 1e9);
  if (!period.widened(5 * second, 2 * second).contains(other.start_ns)) return false;
  if (root.ongoing || period.widened(5 * second, recovery).contains(other.end_ns)) return true;
  // A broker that comes back leads no partitions at first, so its consumers and followers stay away for longer.
  if (!is_outage(root)) return false;
  return other.cause == "consumer-stopped" && std::ranges::includes(root.servers, other.servers);
}

/// A black hole looks like a slow or silent server, but only to the clients behind it.
bool is_behind(const Candidate& black_hole, const Candidate& other) {
  if (!black_hole.period().widened(second, second).touches(other.period())) return false;
  if (other.cause == "packet-loss") return other.hosts == black_hole.hosts;
  if (other.cause == "consumer-stopped") return black_hole.hosts.contains(other.culprit.address);
  if (other.cause != "broker-stall" || !black_hole.servers.contains(other.culprit.address)) return false;
  return std::ranges::all_of(
      other.affected, [&](const std::string& name) { return std::ranges::count(black_hole.affected, name) > 0; });
}

bool explains(const Facts& facts, const Candidate& root, const Candidate& other) {
  if (&root == &other) return false;
  if (is_measured(root) || is_measured(other)) return claims(facts, root, other);
  if (!root.causes_others) return false;
  if (root.cause == "mtu-black-hole") return is_behind(root, other);
  if (other.cause == "mtu-black-hole") return false;
  // A client may use both clusters, so only it can carry a fault from one to the other.
  if (other.culprit.client_id.empty() && in_other_cluster(facts, root, other)) return false;
  if (other.cause == "not-enough-replicas" && !other.high_confidence())
    return is_outage(root) && root.period().widened(3 * second, 10 * second).touches(other.period());
  return can_cause(facts, root, other) && happens_during(root, other);
}

/// These effects have their own remedy, so they stay in the list.
bool leads_to(const Facts& facts, const Candidate& root, const Candidate& other) {
  if (in_other_cluster(facts, root, other) || !root.period().widened(3 * second, 5 * second).touches(other.period()))
    return false;
  if (other.cause == "controller-failover") return is_outage(root) && same_node(facts, root, other);
  if (other.cause == "records-lost") return is_outage(root) && other.culprit.partition;
  return other.cause == "not-enough-replicas" && root.high_confidence() &&
         (is_outage(root) || ((root.kind | root.claimed) & harm::stuck_broker) != 0);
}

std::string first_sentence(const std::string& text) {
  const std::size_t end = text.find(". ");
  return end == std::string::npos ? text : text.substr(0, end + 1);
}

void absorb(Candidate& root, Candidate& symptom, const RunStats& run) {
  root.affected.insert(root.affected.end(), symptom.affected.begin(), symptom.affected.end());
  root.more_affected = root.more_affected || symptom.more_affected;
  root.symptoms.insert(root.symptoms.end(), symptom.symptoms.begin(), symptom.symptoms.end());
  const bool same_error = !symptom.errors.empty() && root.errors.contains(*symptom.errors.begin());
  root.errors.insert(symptom.errors.begin(), symptom.errors.end());
  root.claimed |= symptom.kind | symptom.claimed;
  root.tolerable = root.tolerable && (symptom.tolerable || symptom.kind == harm::stuck_broker);
  if (root.detail.empty() && !symptom.detail.empty()) {
    root.detail = symptom.detail;
    root.summary += ' ' + root.detail;
  }
  // The root's own summary already covers late requests, failed connections, and what else its server failed to do.
  // Skew under a quota only comes from the larger batches, and retransmissions on a slow or dead path are no loss.
  const bool restates =
      same_error || (symptom.kind & (harm::waits | harm::connections | harm::dead_path | harm::lost_packets)) != 0 ||
      (symptom.kind == harm::lag && root.cause == "consumer-stopped");
  if (!restates && (!symptom.culprit.broker || !symptom.errors.empty()) && !is_outage(symptom) &&
      symptom.cause != "hot-partition")
    root.symptoms.push_back(time_of_day(symptom.start_ns, run) + ": " + first_sentence(symptom.summary));
}

/// Their indexes. A group's own fault explains its lag better than a broker's at the same time.
std::vector<std::size_t> possible_roots(const std::vector<Candidate>& candidates, const Candidate& symptom) {
  std::vector<std::size_t> roots(candidates.size());
  std::iota(roots.begin(), roots.end(), 0);
  if (symptom.kind == harm::lag && !symptom.culprit.group.empty())
    std::stable_partition(roots.begin(), roots.end(),
                          [&](std::size_t r) { return candidates[r].culprit.group == symptom.culprit.group; });
  return roots;
}

}  // namespace

void absorb_symptoms(const Facts& facts, std::vector<Candidate>& candidates, const RunStats& run) {
  std::vector<bool> absorbed(candidates.size());
  // Packet loss and an outage can each explain the other. The one with high confidence, or else the longer one, wins.
  // A slow or dead path causes retransmissions, so it comes first.
  const auto strength = [](const Candidate& c) {
    return std::tuple((c.claims & harm::lost_packets) != 0, c.high_confidence(), c.period().length());
  };
  for (std::size_t s = candidates.size(); s-- > 0;) {
    for (const std::size_t r : possible_roots(candidates, candidates[s])) {
      Candidate &root = candidates[r], &symptom = candidates[s];
      if (absorbed[r] || !explains(facts, root, symptom)) continue;
      if (explains(facts, symptom, root) && strength(symptom) > strength(root)) continue;
      if (!root.high_confidence() && symptom.high_confidence() && !is_outage(root) && !is_measured(symptom) &&
          (root.claims & harm::lost_packets) == 0) {
        symptom.doubt = "It may be an effect of the " + root.cause + " at the same time. " + root.doubt;
        continue;
      }
      absorb(root, symptom, run);
      absorbed[s] = true;
      break;
    }
  }
  std::vector<Candidate> roots;
  for (std::size_t i = 0; i < candidates.size(); ++i)
    if (!absorbed[i]) roots.push_back(std::move(candidates[i]));
  for (Candidate& effect : roots) {
    const auto root = std::ranges::find_if(roots, [&](const Candidate& c) { return leads_to(facts, c, effect); });
    if (root == roots.end()) continue;
    effect.caused_by = root->cause;
    root->tolerable = root->tolerable && effect.cause == "controller-failover";
  }
  candidates = std::move(roots);
}

}  // namespace kparse::analysis::incidents
