// SPDX-License-Identifier: MIT
#include "analysis/incidents/claims.h"

#include <algorithm>

#include "kparse/convert.h"
#include "lint/common/error_severity.h"
#include "model/error_code.h"

namespace kparse::analysis::incidents {
namespace {

template <class T>
bool intersect(const std::set<T>& a, const std::set<T>& b) {
  return std::ranges::any_of(a, [&](const T& item) { return b.contains(item); });
}

bool blames_server(const Candidate& c) {
  const std::string& address = c.culprit.address;
  return c.culprit.broker || c.servers.contains(address) ||
         (!address.empty() && c.hosts.contains(std::string(host_of(address))) && !c.hosts.contains(address));
}

bool shares_topic(const Candidate& root, const Candidate& effect) {
  const std::string& topic = root.culprit.topic;
  return intersect(root.topics, effect.topics) || root.topics.contains(effect.culprit.topic) ||
         effect.topics.contains(topic) || (!topic.empty() && topic == effect.culprit.topic);
}

bool lacks_topic(const Candidate& c) {
  return intersect(c.errors, {error_code::unknown_topic_or_partition, error_code::unknown_topic_id});
}

/// Whether everybody who suffers `effect` is a client that `root` is about.
bool shares_clients(const Candidate& root, const Candidate& effect) {
  if (!root.culprit.group.empty() && root.culprit.group == effect.culprit.group) return true;
  const auto on_host = [&](const std::string& host) {
    return root.hosts.contains(host) || host == root.culprit.address;
  };
  const bool same_hosts = !effect.hosts.empty() && std::ranges::all_of(effect.hosts, on_host);
  constexpr harm::Kinds of_hosts = harm::dead_path | harm::slow_path | harm::lost_packets | harm::connections;
  if (same_hosts && ((root.kind | effect.kind) & of_hosts) != 0) return true;
  const auto is_affected = [&](const std::string& name) { return std::ranges::count(root.affected, name) > 0; };
  return (same_hosts || effect.hosts.empty() || root.hosts.empty()) && !effect.affected.empty() &&
         std::ranges::all_of(effect.affected, is_affected);
}

bool reaches(const Facts& facts, const Candidate& root, const Candidate& effect) {
  const bool of_network =
      (root.kind & (harm::dead_path | harm::slow_path | harm::lost_packets | harm::connections)) != 0;
  // A fault of one client's path or connections leaves the broker's other clients alone.
  const bool of_broker = root.kind == harm::waits
                             ? root.hosts.empty()
                             : blames_server(root) && (root.kind & (harm::dead_path | harm::connections)) == 0;
  const bool between_brokers = of_network && std::ranges::any_of(root.hosts, [&](const std::string& host) {
                                 return !is_loopback(host) && !facts.on_host(host).address.empty();
                               });
  if (!of_broker && !between_brokers) {
    // These two hold up everybody who reads the topic.
    const bool of_topic =
        root.cause == "open-transaction" || root.cause == "hot-partition" || root.culprit.address.empty();
    // A stuck client makes only its own group wait.
    if (effect.kind == harm::waits && effect.hosts.empty() && (root.kind & (harm::stuck_client | harm::repeats)) != 0)
      return false;
    return shares_clients(root, effect) || (of_topic && shares_topic(root, effect));
  }
  if ((effect.kind & harm::of_delay) != 0 && root.causes_others) {
    if (effect.kind == harm::load && !shares_clients(root, effect) &&
        std::abs(effect.start_ns - root.start_ns) > 5 * second)
      return false;
    // Through replication, a broker reaches the whole cluster.
    const std::string& own = root.servers.empty() ? root.culprit.address : *root.servers.begin();
    return effect.servers.empty() ||
           std::ranges::any_of(effect.servers, [&](const std::string& s) { return facts.same_cluster(own, s); });
  }
  if (effect.kind == harm::stuck_client)
    return effect.waited || shares_clients(root, effect) || std::abs(effect.start_ns - root.start_ns) <= 2 * second;
  const auto is_own = [&](const std::string& s) {
    return root.servers.contains(s) || facts.same_broker(root.culprit, facts.server(s));
  };
  return std::ranges::any_of(effect.servers, is_own) ||
         effect.hosts.contains(std::string(host_of(root.culprit.address))) ||
         (of_network && intersect(root.hosts, effect.hosts));
}

bool coincides(const Facts& facts, const Candidate& root, const Candidate& effect) {
  Period reach = root.period().widened(
      10 * second, static_cast<std::int64_t>(std::clamp(root.period().length() / 3, 5.0, 60.0) * 1e9));
  if (root.ongoing) reach.to = std::max(reach.to, facts.captured_around(root.start_ns).to);
  // Failed connections of several outages in a row are one series.
  if (effect.kind == harm::connections && root.cause == "broker-down") return reach.touches(effect.period());
  // One bad moment of a lossy link does not explain the rest.
  const double least_share = effect.kind == harm::lost_packets ? 0.9 : effect.kind == harm::waits ? 0.25 : 0.5;
  if (effect.kind == harm::lost_packets && root.period().length() < effect.period().length() / 2) return false;
  return (effect.kind == harm::waits ? reach.touches(effect.period()) : reach.contains(effect.start_ns)) &&
         reach.overlap(effect.period()) >= least_share * effect.period().length();
}

/// The rules that report a single occurrence of what an incident sums up, by kind of harm or by cause.
struct Echo {
  std::string_view rule;
  harm::Kinds kinds;
  std::string_view cause = {};
};
constexpr Echo echoes[] = {
    {"KP-ADVERTISED", harm::dead_path | harm::connections},
    {"KP-APIV-NOREPLY", harm::connections},
    {"KP-COMMIT-RATE", harm::load},
    {"KP-CONN-CHURN", harm::load},
    {"KP-COORD-LOOP", harm::retries},
    {"KP-FETCH-SPIN", harm::load},
    {"KP-FETCH-STUCK", harm::repeats},
    {"KP-HB-LATE", harm::waits},
    {"KP-HOT-PARTITION", 0, "hot-partition"},
    {"KP-IDLE-DROP", harm::dead_path},
    {"KP-LSO-STUCK", 0, "open-transaction"},
    {"KP-META-STORM", harm::load},
    {"KP-MTU", 0, "mtu-black-hole"},
    {"KP-NO-RESPONSE", harm::waits},
    {"KP-NOTLEADER-LOOP", harm::retries},
    {"KP-OFFSET-RESET", harm::lost_records},
    {"KP-REBAL-STORM", 0, "rebalance-storm"},
    {"KP-RETRANS", harm::lost_packets | harm::dead_path},
    {"KP-SASL-CLOSED", 0, "authentication-failed"},
    {"KP-SLOW", harm::waits},
    {"KP-THROTTLE", 0, "throttled"},
    {"KP-TLS-ALERT", 0, "connections-rejected"},
    {"KP-TLS-CLOSED", harm::connections},
    {"KP-ZEROWIN", harm::lag},
};

}  // namespace

bool claims(const Facts& facts, const Candidate& root, const Candidate& effect) {
  const bool same_error = (effect.kind & (harm::retries | harm::rejections)) != 0 && root.kind != effect.kind &&
                          intersect(root.errors, effect.errors);
  if (same_error && root.period().widened(35 * second, 35 * second).touches(effect.period())) return true;
  // A missing topic gives several errors.
  if (root.kind == harm::rejections && effect.kind == root.kind)
    return shares_topic(root, effect) && lacks_topic(root) && lacks_topic(effect) && coincides(facts, root, effect);
  if (effect.kind == harm::stuck_client &&
      (root.kind == harm::retries || (root.kind == harm::repeats && (effect.claims & harm::repeats) != 0)))
    return false;
  // A doubtful cause must not hide the certain harm of other clients.
  if (!root.high_confidence() && effect.high_confidence() && (effect.kind & harm::of_delay) != 0 &&
      root.cause != "broker-down" && !shares_clients(root, effect) && !shares_topic(root, effect))
    return false;
  return (root.claims & effect.kind) != 0 && coincides(facts, root, effect) && reaches(facts, root, effect);
}

bool claims(const Facts& facts, const Candidate& root, const Finding& finding) {
  const harm::Kinds explained = root.kind | root.claims | root.claimed;
  const auto* const echo = std::ranges::find(echoes, finding.rule->id, &Echo::rule);
  const lint::ErrorAdvice* const error =
      finding.rule->id.starts_with("KP-ERR-") ? lint::error_advice(finding.error_code) : nullptr;
  const bool transient = error != nullptr && (error->kind == "self-healing" || error->kind == "capacity");
  const bool same_error = std::ranges::any_of(root.errors, [&](std::int16_t code) {
    const lint::ErrorAdvice* const own = lint::error_advice(code);
    return code == finding.error_code || (own != nullptr && std::ranges::count(own->instead, finding.rule->id) > 0);
  });
  if (!same_error && !(transient && (explained & harm::retries) != 0) &&
      (echo == std::end(echoes) || ((echo->kinds & explained) == 0 && echo->cause != root.cause)))
    return false;
  const Period period = root.period().widened(10 * second, root.ongoing ? INT64_MAX : 10 * second);
  if (!std::ranges::all_of(finding.places, [&](const Stamp& at) { return period.contains(at.time_ns); })) return false;
  const std::string host(host_of(finding.proxied.empty() ? finding.client : finding.proxied));
  if (!finding.in_conversation ||
      std::ranges::count(root.affected, finding.client_id.empty() ? host : finding.client_id) > 0)
    return true;
  Candidate effect;
  effect.kind = harm::retries;
  effect.culprit = {.group = finding.group, .topic = finding.topic};
  effect.servers = {finding.server};
  effect.hosts = {host};
  return reaches(facts, root, effect);
}

}  // namespace kparse::analysis::incidents
