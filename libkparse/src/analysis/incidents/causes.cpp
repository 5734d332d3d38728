// SPDX-License-Identifier: MIT
#include "analysis/incidents/causes.h"

#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "analysis/common/phrases.h"
#include "analysis/incidents/work/directory.h"
#include "analysis/incidents/work/signals.h"
#include "checks/lint/errors/error_severity.h"
#include "checks/lint/responses/guarantee_tables.h"
#include "kparse/convert.h"
#include "model/error_code.h"

namespace kparse::analysis::incidents {
namespace {

/// Measures that sample at commits can date an effect this much before its cause.
constexpr std::int64_t dating_error = 10 * second;
/// Recovery takes a third as long as the fault, but at least a rebalance and at most a minute.
constexpr double recovery_share = 1.0 / 3, shortest_recovery_s = 5, longest_recovery_s = 60;
/// A little more than the default request.timeout.ms, after which a client has tried again.
constexpr std::int64_t retry_time = 35 * second;
/// This much of an effect must fall within its cause and the recovery. Slow responses need less, since they last into
/// the backlog that follows a fault. Packet loss needs more, since one bad moment of a lossy link explains no other.
constexpr double least_share_of_waits = 0.25, least_share = 0.5, least_share_of_loss = 0.9;
/// Waiting for a broker or the network explains a lag if it fills this share of the lag's time.
constexpr double least_share_of_lag = 0.25;

template <class T>
bool intersect(const std::set<T>& a, const std::set<T>& b) {
  // An incident with thousands of topics or hosts is compared with every finding.
  const std::set<T>&smaller = a.size() < b.size() ? a : b, &larger = a.size() < b.size() ? b : a;
  return std::ranges::any_of(smaller, [&](const T& item) { return larger.contains(item); });
}

/// The conditions that a row of the table can set.
struct Pair {
  const Facts& facts;
  const Candidate &cause, &effect;

  // The party that they share

  [[nodiscard]] bool cluster() const {
    const std::string& own = cause.servers.empty() ? cause.culprit.address : *cause.servers.begin();
    return (effect.servers.empty() ||
            std::ranges::any_of(effect.servers, [&](const std::string& s) { return facts.same_cluster(own, s); }));
  }
  /// The effect's culprit is the same broker.
  [[nodiscard]] bool broker() const {
    // Without its id, a broker is recognised as the follower that falls silent with it.
    if (!cause.culprit.broker && effect.fault == Fault::slow_follower && !intersect(cause.servers, effect.servers) &&
        std::abs(effect.start_ns - cause.start_ns) <= same_moment &&
        std::abs(effect.end_ns - cause.end_ns) <= same_moment)
      return true;
    return std::ranges::any_of(cause.servers, [&](const std::string& server) {
      return facts.same_broker({.broker = cause.culprit.broker, .address = server}, effect.culprit);
    });
  }
  /// The effect is on connections to or from that broker.
  [[nodiscard]] bool server() const {
    const auto is_own = [&](const std::string& s) {
      return cause.servers.contains(s) || facts.same_broker(cause.culprit, facts.server(s));
    };
    return std::ranges::any_of(effect.servers, is_own) ||
           effect.hosts.contains(std::string(host_of(cause.culprit.address)));
  }
  [[nodiscard]] bool hosts() const {
    return !effect.hosts.empty() && std::ranges::all_of(effect.hosts, [&](const std::string& host) {
      return cause.hosts.contains(host) || host == cause.culprit.address;
    });
  }
  /// Everybody who suffers the effect is a client that the cause is about.
  [[nodiscard]] bool clients() const {
    if (!effect.groups.empty() && std::ranges::includes(cause.groups, effect.groups)) return true;
    // Those who wait for a transaction do not keep it open.
    if (effect.fault == Fault::open_transaction && effect.culprit.client_id.empty()) return false;
    if (effect.fault == Fault::open_transaction && !hosts()) return false;
    if (hosts() && (faults::network | Fault::failed_connections).has(cause.fault | effect.fault)) return true;
    const auto is_affected = [&](const std::string& name) { return std::ranges::count(cause.affected, name) > 0; };
    if (effect.fault == Fault::open_transaction) return is_affected(culprit());
    return (hosts() || effect.hosts.empty() || cause.hosts.empty()) && !effect.affected.empty() &&
           std::ranges::all_of(effect.affected, is_affected);
  }
  [[nodiscard]] std::string culprit() const {
    return model::client_label(effect.culprit.client_id, effect.culprit.address);
  }
  [[nodiscard]] bool topic() const { return intersect(cause.topics, effect.topics); }
  /// Through replication, a broker's fault reaches everybody. But a doubtful one must not hide others' certain harm.
  [[nodiscard]] bool anybody() const {
    return cluster() && (cause.high_confidence() || !effect.high_confidence() || cause.fault == Fault::broker_down ||
                         clients() || topic());
  }
  /// A slow broker or path explains a client's lag only by its waits.
  [[nodiscard]] bool slowed() const {
    return anybody() && (!(Fault::lag | Fault::stopped_consumer).has(effect.fault) || effect.held_up);
  }
  /// The other partitions got few records.
  [[nodiscard]] bool starved() const {
    const bool any_topic =
        cause.topics.empty() && (faults::outage | faults::slow_servers | Fault::slow_follower).has(cause.fault);
    return effect.waited && cluster() && (topic() || any_topic || intersect(cause.hosts, effect.hosts));
  }
  /// A client was held up by the broker, or depended on it.
  [[nodiscard]] bool victim() const {
    if (!cluster()) return false;
    if (effect.waited) return true;
    if (effect.fault == Fault::hot_partition) return false;
    if (faults::stuck_clients.has(effect.fault)) {
      if (cause.fault == Fault::slow_follower) return effect.held_up;
      const bool ends_with_it =
          !cause.ongoing && !effect.ongoing && 2 * cause.period().length() >= effect.period().length();
      if (effect.fault != Fault::stopped_consumer)
        return effect.held_up || (ends_with_it && (server() || faults::outage.has(cause.fault)));
      if (cause.fault == Fault::broker_down && cause.start_ns - effect.start_ns > same_moment) return false;
      return std::ranges::includes(cause.servers, effect.servers) || intersect(cause.servers, effect.coordinators) ||
             (ends_with_it && server() && !effect.high_confidence());
    }
    if (!effect.high_confidence() && cause.high_confidence() && (server() || effect.servers.empty())) return true;
    if (cause.fault == Fault::slow_follower) return false;
    return effect.culprit.address.empty() || std::abs(effect.start_ns - cause.start_ns) <= same_moment ||
           cause.more_affected || clients() || std::ranges::count(cause.affected, culprit()) > 0;
  }
  /// A fault of one client's path leaves the broker's other clients alone.
  [[nodiscard]] bool path() const {
    const bool works = (Fault::packet_loss | Fault::slow_path).has(cause.fault);
    if (works && (faults::stuck_clients | Fault::lag).has(effect.fault) && !effect.waited && !effect.held_up)
      return false;
    if (!(cause.culprit.broker && works) && !facts.any_has_server(cause.hosts)) return clients();
    if (faults::delays.has(effect.fault)) return anybody();
    if (faults::stuck_clients.has(effect.fault)) return effect.waited || effect.held_up || clients();
    if (effect.fault == Fault::load) return clients() || std::abs(effect.start_ns - cause.start_ns) <= same_moment;
    return server() || intersect(cause.hosts, effect.hosts);
  }
  /// A missing topic gives one error by name and another by id.
  [[nodiscard]] bool error() const {
    const std::set<std::int16_t> missing{error_code::unknown_topic_or_partition, error_code::unknown_topic_id};
    if (cause.fault != effect.fault) return intersect(cause.errors, effect.errors);
    return topic() && intersect(cause.errors, missing) && intersect(effect.errors, missing);
  }

  /// A fenced producer gets one error from a leader and another from its coordinator. A leader that adds a partition to
  /// the transaction for it (KIP-890) gets them too.
  [[nodiscard]] bool producer() const {
    const std::set<std::int16_t> old_epoch{error_code::invalid_producer_epoch, error_code::producer_fenced};
    const auto is_broker = [&](const std::string& host) { return !facts.on_host(host).address.empty(); };
    const bool relayed = std::ranges::all_of(effect.hosts, is_broker) && !std::ranges::all_of(cause.hosts, is_broker);
    return intersect(cause.errors, old_epoch) && intersect(effect.errors, old_epoch) && (clients() || relayed);
  }

  // Their times

  [[nodiscard]] Period reach() const {
    const double recovery =
        std::clamp(cause.period().length() * recovery_share, shortest_recovery_s, longest_recovery_s);
    Period period = cause.period().widened(dating_error, static_cast<std::int64_t>(recovery * 1e9));
    if (cause.ongoing) period.to = std::max(period.to, facts.captured_around(cause.start_ns).to);
    return period;
  }
  [[nodiscard]] bool near() const { return cause.period().widened(retry_time, retry_time).touches(effect.period()); }
  [[nodiscard]] bool touching() const { return reach().touches(effect.period()); }
  [[nodiscard]] bool mostly_during() const {
    const double length = effect.period().length(), inside = reach().overlap(effect.period());
    if (faults::waits.has(effect.fault)) return touching() && inside >= least_share_of_waits * length;
    if (effect.fault == Fault::packet_loss)
      return touching() && inside >= least_share_of_loss * length && cause.period().length() >= least_share * length;
    return reach().contains(effect.start_ns) && inside >= least_share * length;
  }
  /// It begins while the cause lasts, and ends with it unless its end is doubtful.
  [[nodiscard]] bool during() const {
    if (!cause.period().widened(dating_error / 2, same_moment).contains(effect.start_ns)) return false;
    // A broker that comes back leads no partitions at first, so its consumers stay away for longer.
    const bool stays_away = effect.fault == Fault::stopped_consumer && faults::outage.has(cause.fault) &&
                            std::ranges::includes(cause.servers, effect.servers);
    return reach().contains(effect.end_ns) || stays_away;
  }
};

struct Link {
  Faults causes, effects;
  bool (Pair::*party)() const;
  bool (Pair::*time)() const;
  bool listed = false;  ///< The effect has a remedy of its own, so it stays in the list and names its cause.
};

namespace table {

using enum Fault;
using namespace faults;
constexpr Faults of_broker = outage | broker_errors | slow_follower;

/// Earlier rows win, so a client's own fault explains its lag before a broker's does.
// clang-format off
constexpr Link links[] = {
    {failed_logins | too_few_replicas | throttled | rejections, errors, &Pair::error, &Pair::near},
    {wrong_address | misrouted, delays | old_lag | load | stuck_clients, &Pair::clients, &Pair::mostly_during},
    {outage | broker_errors | controller_failover, misrouted, &Pair::server, &Pair::mostly_during},
    {fenced, fenced, &Pair::producer, &Pair::near},
    {stuck_clients | repeats | offset_reset | long_waits, lag | old_lag, &Pair::clients, &Pair::mostly_during},
    {rebalances | stopped_consumer | repeats, long_waits | load, &Pair::clients, &Pair::mostly_during},
    {rebalances | open_transaction, stopped_consumer | aborts | retries | fenced, &Pair::clients, &Pair::during},
    {slow_polls, repeats, &Pair::clients, &Pair::mostly_during},
    {repeats, rebalance_storm | stopped_consumer, &Pair::clients, &Pair::mostly_during},
    {throttled | failed_connections, delays | old_lag | load | failed_connections | stuck_clients, &Pair::clients, &Pair::mostly_during},
    {failed_logins, failed_connections | load | lag, &Pair::clients, &Pair::mostly_during},
    {rejections | fenced, stuck_clients, &Pair::clients, &Pair::mostly_during},
    {rejections | fenced | retries | too_few_replicas | load, retries | lag | load, &Pair::clients, &Pair::mostly_during},
    {open_transaction | hot_partition | too_few_replicas | held_watermark | retries, lag | old_lag | held_watermark, &Pair::topic, &Pair::mostly_during},
    {throttled, hot_partition, &Pair::topic, &Pair::during},
    {truncated_log, offset_reset | truncated_log, &Pair::topic, &Pair::mostly_during},

    {outage, failed_connections, &Pair::server, &Pair::touching},
    {broker_down, dead_path, &Pair::server, &Pair::mostly_during},
    {broker_down, broker_stall, &Pair::broker, &Pair::during},
    {outage | broker_errors, slow_follower | packet_loss, &Pair::broker, &Pair::during},
    {broker_errors, late_replication | retries | lag | held_watermark, &Pair::slowed, &Pair::mostly_during},
    {outage, delays, &Pair::anybody, &Pair::mostly_during},
    {slow_follower, delays, &Pair::slowed, &Pair::mostly_during},
    {of_broker, stuck_clients | fenced | hot_partition | load, &Pair::victim, &Pair::during},
    {controller_failover, waits | retries, &Pair::anybody, &Pair::mostly_during},

    {network | failed_connections, delays | load | failed_connections | stuck_clients, &Pair::path, &Pair::mostly_during},
    {network, broker_stall | slow_follower, &Pair::path, &Pair::mostly_during},
    {black_hole | dead_path | slow_path, packet_loss, &Pair::path, &Pair::mostly_during},
    {black_hole | packet_loss, dead_path | slow_path, &Pair::path, &Pair::mostly_during},

    {slow_broker | late_replication, waits, &Pair::anybody, &Pair::mostly_during},
    {slow_servers, retries | lag | stopped_consumer | held_watermark, &Pair::slowed, &Pair::mostly_during},
    {of_broker | slow_servers | network | held_watermark | too_few_replicas | errors | wrong_address, hot_partition, &Pair::starved, &Pair::mostly_during},

    {outage, controller_failover, &Pair::broker, &Pair::touching, true},
    {of_broker | dead_path, too_few_replicas | truncated_log, &Pair::cluster, &Pair::touching, true},
};
// clang-format on

}  // namespace table

bool fits(const Link& link, const Pair& pair) {
  return link.causes.has(pair.cause.fault) && link.effects.has(pair.effect.fault) && &pair.cause != &pair.effect &&
         (pair.*link.time)() && (pair.*link.party)();
}

bool holds(const Link& link, const Pair& pair) {
  if (!pair.cause.causes_others && !(Fault::failed_connections | Fault::dead_path).has(pair.effect.fault) &&
      (pair.cause.fault != Fault::broker_down || !pair.clients()))
    return false;
  return fits(link, pair);
}

/// If each of two can explain the other, the more certain one wins, or else the longer one. But a slow or dead path
/// always causes retransmissions.
bool is_reversed(const Pair& pair) {
  const auto strength = [](const Candidate& c) {
    return std::tuple(c.fault == Fault::black_hole, (Fault::dead_path | Fault::slow_path).has(c.fault),
                      c.high_confidence(), c.period().length());
  };
  return strength(pair.effect) > strength(pair.cause) && std::ranges::any_of(table::links, [&](const Link& link) {
           return !link.listed && holds(link, {pair.facts, pair.effect, pair.cause});
         });
}

/// Sets Candidate::held_up. A client that is stuck must have had a long wait, and one that lags many. The clients of
/// one application on one host count together, since a thread that waits for its producer does not poll.
void measure_waits(Facts& facts, std::vector<Candidate>& candidates) {
  std::map<std::string, std::multimap<std::string, WaitSums>> by_application;
  const auto add = [&](const std::string& id, const std::string& host, Waiting reason, const WaitSums& sums) {
    if (reason == Waiting::broker || reason == Waiting::network || reason == Waiting::unanswered)
      by_application[work::application_name(model::client_label(id, host))].emplace(host, sums);
  };
  for (const auto* row : facts.rows(work::waited))
    add(row->subject->client_id, row->subject->host, static_cast<Waiting>(row->subject->number),
        {0, static_cast<double>(row->busy_us) / work::SavedWaits::scale,
         static_cast<double>(row->longest_us.amount) / work::SavedWaits::scale, row->last.time_ns,
         row->longest_us.at.time_ns});
  for (const KnownWait& wait : facts.waits) add(wait.who.client_id, wait.who.address, wait.reason, wait.sums);
  for (Candidate& c : candidates) {
    const bool has_culprit = !c.culprit.client_id.empty() || c.fault == Fault::open_transaction;
    const double length = c.period().length(), least_s = std::min(length / 2, seconds(usual_retry));
    const auto explains = [&](const WaitSums& waits) {
      if (waits.until_ns < c.start_ns) return false;
      const auto longest_ns = static_cast<std::int64_t>(std::clamp(waits.longest_s, 0.0, 1e9) * 1e9);
      const bool meanwhile = instant(waits.longest_until_ns).widened(longest_ns, dating_error).touches(c.period());
      // Only the longest wait has a time.
      return (waits.longest_s >= least_s && (meanwhile || waits.busy_s - waits.longest_s >= least_s)) ||
             (c.fault == Fault::lag && waits.busy_s >= least_share_of_lag * length);
    };
    for (const std::string& label :
         has_culprit ? std::vector{model::client_label(c.culprit.client_id, c.culprit.address)} : c.affected) {
      const auto known = by_application.find(work::application_name(label));
      if (known == by_application.end()) continue;
      for (const auto& [host, waits] : known->second)
        c.held_up = c.held_up || ((c.hosts.empty() || c.hosts.contains(host)) && explains(waits));
    }
  }
}

std::string first_sentence(const std::string& text) {
  const std::size_t end = text.find(". ");
  return end == std::string::npos ? text : text.substr(0, end + 1);
}

void absorb(Candidate& root, Candidate& symptom, const RunStats& run) {
  root.of_symptoms.push_back(parties_of(symptom));
  std::ranges::move(symptom.of_symptoms, std::back_inserter(root.of_symptoms));
  root.affected.insert(root.affected.end(), symptom.affected.begin(), symptom.affected.end());
  root.more_affected = root.more_affected || symptom.more_affected;
  root.symptoms.insert(root.symptoms.end(), symptom.symptoms.begin(), symptom.symptoms.end());
  const bool same_error = !symptom.errors.empty() && root.errors.contains(*symptom.errors.begin());
  root.errors.insert(symptom.errors.begin(), symptom.errors.end());
  root.absorbed = root.absorbed | symptom.fault | symptom.absorbed;
  root.tolerable =
      root.tolerable && (symptom.tolerable || (Fault::broker_stall | Fault::slow_follower).has(symptom.fault));
  if (root.detail.empty() && !symptom.detail.empty()) {
    root.detail = symptom.detail;
    root.summary += ' ' + root.detail;
  }
  // The root's own summary already covers late requests, failed connections, and what else its server failed to do.
  // Skew under a quota only comes from the larger batches, and retransmissions on a slow or dead path are no loss.
  constexpr Faults covered =
      faults::waits | faults::outage | faults::network | Fault::failed_connections | Fault::hot_partition;
  const bool restates = same_error || covered.has(symptom.fault) ||
                        (symptom.fault == Fault::lag && (Fault::stopped_consumer | Fault::repeats).has(root.fault));
  if (restates || (symptom.culprit.broker && symptom.errors.empty())) return;
  root.symptoms.push_back(time_of_day(symptom.start_ns, run) + ": " + first_sentence(symptom.summary));
  // A client's trouble begins with its first symptom. The packets themselves date these faults.
  if (!(faults::of_brokers | faults::network | Fault::failed_connections | Fault::failed_logins).has(root.fault))
    root.start_ns = std::min(root.start_ns, symptom.start_ns);
}

/// The rules that report a single occurrence of what an incident sums up.
struct Echo {
  std::string_view rule;
  Faults faults;
};
constexpr Echo echoes[] = {
    {"KP-ADVERTISED", Fault::dead_path | Fault::wrong_address | Fault::failed_connections},
    {"KP-APIV-NOREPLY", Fault::failed_connections},
    {"KP-COMMIT-RATE", Fault::load},
    {"KP-COMMIT-SHORT", Fault::repeats},
    {"KP-CONN-CHURN", Fault::load},
    {"KP-CONN-CLOSED", Fault::failed_connections},
    {"KP-COORD-LOOP", Fault::retries},
    {"KP-FETCH-SPIN", Fault::load},
    {"KP-FETCH-STUCK", Fault::repeats},
    {"KP-HB-LATE", faults::waits},
    {"KP-HOT-PARTITION", Fault::hot_partition},
    {"KP-IDLE-DROP", Fault::dead_path},
    {"KP-LEADER-DENIES", Fault::misrouted},
    {"KP-LSO-STUCK", Fault::open_transaction},
    {"KP-META-STORM", Fault::load},
    {"KP-MTU", Fault::black_hole},
    {"KP-NO-RESPONSE", faults::waits},
    {"KP-NOTLEADER-LOOP", Fault::retries},
    {"KP-OFFSET-RESET", Fault::offset_reset | Fault::truncated_log},
    {"KP-REBAL-STORM", faults::rebalances},
    {"KP-RECORDS-LOST", Fault::truncated_log},
    {"KP-RETRANS", Fault::packet_loss | Fault::dead_path},
    {"KP-SASL-CLOSED", Fault::failed_logins},
    {"KP-SLOW", faults::waits},
    {"KP-THROTTLE", Fault::throttled},
    {"KP-TLS-ALERT", Fault::failed_connections},
    {"KP-TLS-CLOSED", Fault::failed_connections},
    {"KP-VER-DROPPED", Fault::failed_connections},
    {"KP-ZEROWIN", Fault::lag},
};

}  // namespace

void absorb_symptoms(Facts& facts, std::vector<Candidate>& candidates, const RunStats& run) {
  measure_waits(facts, candidates);
  for (auto effect = candidates.rbegin(); effect != candidates.rend(); ++effect) {
    for (const Link& link : table::links) {
      if (link.listed || !link.effects.has(effect->fault)) continue;
      const auto cause = std::ranges::find_if(candidates, [&](const Candidate& c) {
        return holds(link, {facts, c, *effect}) && !is_reversed({facts, c, *effect});
      });
      if (cause == candidates.end()) continue;
      constexpr Faults strong = faults::outage | Fault::dead_path | Fault::slow_path;
      if (!cause->high_confidence() && effect->high_confidence() && !strong.has(cause->fault) &&
          (faults::stuck_clients | Fault::broker_stall | Fault::slow_follower).has(effect->fault)) {
        effect->leave_open("The capture does not show whether the " + cause->cause + " at that time explains it.");
        break;
      }
      absorb(*cause, *effect, run);
      effect->fault = Fault::none;
    }
  }
  std::erase_if(candidates, [](const Candidate& c) { return c.fault == Fault::none; });

  for (Candidate& effect : candidates) {
    const auto cause = std::ranges::find_if(candidates, [&](const Candidate& c) {
      return std::ranges::any_of(table::links, [&](const Link& link) {
        return link.listed && holds(link, {facts, c, effect});
      });
    });
    if (cause == candidates.end() || (effect.fault != Fault::controller_failover && !cause->high_confidence()))
      continue;
    effect.caused_by = cause->cause;
    cause->tolerable = cause->tolerable && effect.fault == Fault::controller_failover;
  }
}

bool explains(const Facts& facts, const Candidate& root, const Finding& finding) {
  // A finding about another cause is explained only if its incident was.
  Faults explained = root.absorbed | root.fault;
  for (const Link& link : table::links) {
    for (const Fault harm : {Fault::late_responses, Fault::long_waits, Fault::retries, Fault::lag, Fault::load,
                             Fault::failed_connections, Fault::dead_path, Fault::packet_loss})
      if (link.causes.has(root.fault) && link.effects.has(harm)) explained = explained | harm;
  }
  const auto* const echo = std::ranges::find(echoes, finding.rule->id, &Echo::rule);
  const lint::ErrorAdvice* const error =
      finding.rule->id.starts_with("KP-ERR-") ? lint::error_advice(finding.error_code) : nullptr;
  const bool transient = error != nullptr && (error->kind == "self-healing" || error->kind == "capacity");
  const bool same_error = std::ranges::any_of(root.errors, [&](std::int16_t code) {
    const lint::ErrorAdvice* const own = lint::error_advice(code);
    return code == finding.error_code || (own != nullptr && std::ranges::count(own->instead, finding.rule->id) > 0);
  });
  if (!same_error && !(transient && explained.has(Fault::retries)) &&
      (echo == std::end(echoes) || !explained.has(echo->faults)))
    return false;

  const Period period = root.period().widened(dating_error, root.ongoing ? INT64_MAX : dating_error);
  // The packet that a finding contradicts can be much older than the incident.
  const auto fits = [&](const Stamp& at) { return period.contains(at.time_ns) || &at == lint::evidence_of(finding); };
  if (!std::ranges::all_of(finding.places, fits)) return false;
  const std::string host(host_of(finding.proxied.empty() ? finding.client : finding.proxied));
  if (!finding.in_conversation || std::ranges::count(root.affected, model::client_label(finding.client_id, host)) > 0)
    return true;
  Candidate effect;
  effect.fault = Fault::retries;
  if (!finding.group.empty()) effect.groups = {finding.group};
  if (!finding.topic.empty()) effect.topics = {finding.topic};
  effect.servers = {finding.server};
  effect.hosts = {host};
  const Pair pair{facts, root, effect};
  if ((table::of_broker | faults::slow_servers | Fault::controller_failover).has(root.fault)) return pair.cluster();
  if ((faults::network | Fault::failed_connections).has(root.fault)) return pair.path();
  return pair.clients() || (pair.topic() && (root.culprit.address.empty() ||
                                             (Fault::open_transaction | Fault::hot_partition).has(root.fault)));
}

}  // namespace kparse::analysis::incidents
