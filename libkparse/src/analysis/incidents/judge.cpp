// SPDX-License-Identifier: MIT
// Runs the judges of all detectors, and puts their incidents in order.

#include "analysis/incidents/advice.h"
#include "analysis/incidents/causes.h"
#include "analysis/incidents/context/injected_faults.h"
#include "analysis/incidents/culprits.h"
#include "analysis/incidents/detector.h"
#include "analysis/incidents/incidents_out.h"
#include "analysis/incidents/network/addresses.h"
#include "analysis/incidents/order.h"
#include "analysis/incidents/selected_incidents.h"
#include "analysis/incidents/work/work.h"
#include "analysis/pipeline/not_seen.h"
#include "analysis/render/guard.h"
#include "base/support/extract_inputs.h"
#include "model/consumers/offsets.h"
#include "model/error_code.h"

namespace kparse::analysis {
namespace incidents {
namespace {

constexpr std::size_t most_with_findings = 20;       ///< Each of these incidents is compared with every finding.
constexpr std::int64_t shutdown_time = 30 * second;  ///< A broker hands over its partitions before it stops.

/// A controlled shutdown is an operation, and an incident only if clients suffered more than the usual retry.
void excuse_restarts(Facts& facts, std::vector<Candidate>& all) {
  for (const auto* request : facts.suspects(signals::maybe_shutting_down))
    for (Candidate& c : all)
      if (c.fault == Fault::broker_down && host_of(c.culprit.address) == request->subject->host && c.tolerable)
        c.leave_open("The capture lacks the bytes that show whether this broker asked for a controlled shutdown.");
  for (const auto* request : facts.suspects(signals::shutting_down)) {
    const Culprit broker = facts.broker(request->subject->number, request->subject->host);
    Operation restart{"graceful-restart", request->first, request->last.time_ns,
                      facts.name_of(broker, true) + " asked for a controlled shutdown."};
    Period soon = request->period().widened(same_moment, shutdown_time);
    const auto follows = [&](const Candidate& c) {
      const bool same = c.culprit.broker
                            ? c.culprit.broker == broker.broker && facts.same_cluster(c.culprit.address, broker.address)
                            : facts.same_broker(c.culprit, broker);
      return same && (c.fault == Fault::broker_down || c.fault == Fault::controller_failover) &&
             soon.contains(c.start_ns);
    };
    // A second outage needs a request of its own.
    for (const Candidate& c : all)
      if (follows(c) && c.fault == Fault::broker_down && !c.ongoing) soon.to = std::min(soon.to, c.end_ns);
    bool harmless = true;
    for (Candidate& c : all) {
      if (!follows(c) || c.fault != Fault::broker_down) continue;
      harmless = harmless && c.tolerable;
      c.summary += fmt::format(" Broker {} had asked for a controlled shutdown.", request->subject->number);
      c.reason = Proof::exclusion;
      c.next = "Check whether that shutdown was planned, and whether the broker is back.";
      c.evidence.push_back({request->first, "It asks for a controlled shutdown."});
      if (c.end_ns <= restart.end_ns) continue;
      restart.end_ns = c.end_ns;
      restart.summary =
          fmt::format("{} asked for a controlled shutdown, and was {} {}.", facts.name_of(c.culprit, true),
                      c.ongoing ? "not seen again for" : "back after", duration_text(c.period().length()));
    }
    if (!harmless) continue;
    std::erase_if(all, follows);
    facts.operations.push_back(std::move(restart));
  }
}

void explain_findings(const Facts& facts, const std::vector<Candidate>& all, const Findings& found, Verdict& verdict) {
  for (const Finding& finding : found.findings) {
    if (!may_belong_to_incident(finding)) continue;
    for (std::size_t i = 0; i < std::min(all.size(), most_with_findings); ++i) {
      const std::string_view cluster = facts.nodes().cluster_of(finding.server);
      if (!cluster.empty() && !all[i].cluster_id.empty() && cluster != all[i].cluster_id) continue;
      if (!explains(facts, all[i], finding) || (all[i].cause == injected_faults::cause && !finding.injected)) continue;
      verdict.findings[i].push_back(&finding);
      if (i < shown_in_full) verdict.explained.insert(&finding);
      break;
    }
  }
}

void mark_if_estimated(Facts& facts, const Summary& summary, Candidate& c) {
  if (!(faults::waits | Fault::broker_stall | Fault::stopped_consumer | Fault::load).has(c.fault)) return;
  // A client with an id was decrypted.
  const bool estimated =
      c.culprit.client_id.empty() && std::ranges::any_of(facts.rows(signals::estimated), [&](const auto* row) {
        return row->period().touches(c.period().widened(usual_retry, 0)) &&
               (c.hosts.empty() ? c.servers.contains(row->subject->server) : c.hosts.contains(row->subject->host));
      });
  if (!estimated) return;
  c.summary += summary.run.connections.kafka == 0 ? " This is estimated from encrypted traffic."
                                                  : " Estimates from encrypted traffic are part of this.";
}

/// A client's trouble matters by what it does to its work, even if the lag alone is no incident yet.
void add_lag(Facts& facts, Candidate& c) {
  if (!c.ongoing || !(faults::network | faults::rebalances | Fault::throttled).has(c.fault)) return;
  const std::string group = facts.group_of({.client_id = c.culprit.client_id, .host = c.culprit.address});
  const auto state = std::ranges::find(facts.readers, group, [](const ReaderState& s) { return s.who.group; });
  if (group.empty() || state == facts.readers.end() || state->lag.value_or(0) == 0 || state->reaches_end ||
      state->lag_uncertain)
    return;
  c.summary += fmt::format(" At the end, group {} was {}{} behind.", group, state->partial ? "at least " : "",
                           plural(static_cast<std::uint64_t>(state->lag.value_or(0)), "offset"));
}

/// A selection by `kparse extract` shows neither the network, nor what was absent, nor whether a client recovered.
void keep_what_responses_prove(Facts& facts, std::vector<Candidate>& all) {
  constexpr Faults proven = Fault::throttled | Fault::failed_logins | Fault::too_few_replicas | Fault::truncated_log;
  std::erase_if(all, [&](const Candidate& c) { return !proven.has(c.fault); });
  for (Candidate& c : all)
    c.leave_open("The capture is a selection by kparse extract, which may hide a deeper cause or the recovery.");
  facts.operations.clear();
  facts.readers.clear();
}

/// The client ids that were seen on each host.
using ClientsByHost = std::map<std::string_view, std::set<std::string_view>>;

ClientsByHost clients_by_host(const Summary& summary) {
  ClientsByHost all;
  if (!summary.traffic) return all;
  for (const auto& [key, client] : summary.traffic->clients.by_key)
    for (const std::string& host : client.hosts.items()) all[host].insert(client.identity.name.id);
  return all;
}

/// Network faults know only hosts, and others know client ids. This lists each client once, and names first.
void list_once(std::vector<std::string>& affected, const ClientsByHost& clients) {
  std::set<std::string, std::less<>> all(affected.begin(), affected.end());
  // A broker uses its number as a client id, which says less than its host.
  for (const std::string& host : affected) {
    const auto ids = clients.find(host);
    if (ids == clients.end()) continue;
    for (const std::string_view id : ids->second)
      if (id.find_first_not_of("0123456789") == std::string_view::npos) all.erase(std::string(id));
  }
  affected.assign(all.begin(), all.end());
  std::erase_if(affected, [&](const std::string& host) {
    const auto ids = clients.find(host);
    return ids != clients.end() && !ids->second.contains("") &&
           std::ranges::any_of(ids->second, [&](std::string_view id) { return id != host && all.contains(id); });
  });
  sort_rows(affected, {}, is_host);
}

void tidy(Incident& incident, const ClientsByHost& clients) {
  // The summary tells the groups of two clusters apart, but programs need the real name.
  std::string& group = incident.culprit.group;
  group.resize(model::name_in_label(group).size());
  for (std::string& name : incident.affected) name.resize(model::id_in_label(name).size());
  list_once(incident.affected, clients);
  std::ranges::sort(incident.symptoms);
  sort_rows(incident.evidence, earlier, &Evidence::packet);
  // The first occurrence may also be the last.
  if (auto& e = incident.evidence; e.size() > 1 && e[1].sentence.starts_with("The last ") &&
                                   e[0].packet.packet == e[1].packet.packet && e[0].packet.file == e[1].packet.file)
    e.erase(e.begin() + 1);
}

/// The incidents of the cluster that `facts` has selected.
std::vector<Candidate> judge_cluster(Facts& facts, const Summary& summary, const Detector* disabled) {
  std::vector<Candidate> all;
  for (const Detector* detector : detectors) {
    std::vector<Candidate> found;
    if (detector->judge != nullptr && detector != disabled) detector->judge(facts, found);
    for (Candidate& c : found)
      if (c.fault == Fault::none) c.fault = detector->fault;
    sort_rows(found, std::greater(), [](const Candidate& c) { return c.period().length(); });
    std::ranges::move(found, std::back_inserter(all));
  }
  wrong_addresses::explain(facts, all);
  misrouting::explain(facts, all);
  work::add_wasted_work(facts, all);
  for (Candidate& c : all) {
    mark_if_estimated(facts, summary, c);
    // A selection hides nothing that could disprove an error code or a throttle time.
    const bool stated = c.reason == Proof::error_code || c.reason == Proof::throttle_time;
    if (clocks_differ_much(summary.run.tcp) && !stated)
      c.leave_open("Segments are acknowledged before they are captured, so the capture's times and order are wrong.");
    if (summary.observations.value().filtered && !stated)
      c.leave_open(summary.run.merged.parts > 0
                       ? "The saved summaries have only a selection of the messages, or lack shards or events."
                       : "Only the selected messages were analysed.");
  }
  if (extract_mark::of_inputs(summary.run).selected) keep_what_responses_prove(facts, all);
  absorb_symptoms(facts, all, summary.run);
  for (Candidate& c : all) add_lag(facts, c);
  clear_victims(facts, all);
  excuse_restarts(facts, all);
  injected_faults::attribute(facts, all);
  std::erase_if(facts.operations, [&](const Operation& o) {
    if (o.group.empty() && o.kind != "leader-election") return false;
    return std::ranges::any_of(all, [&](const Candidate& c) {
      const bool stale = o.kind == "leader-election" && faults::errors.has(c.fault) &&
                         c.errors.contains(error_code::not_leader_or_follower);
      return (stale || c.groups.contains(o.group)) && c.period().touches({o.first.time_ns, o.end_ns});
    });
  });
  return all;
}

void add_applications(Facts& facts, std::string_view cluster, std::vector<Application>& all) {
  std::vector<Application> added = work::applications(facts);
  for (Application& application : added) application.cluster_id = cluster;
  added.insert(added.begin(), std::move_iterator(all.begin()), std::move_iterator(all.end()));
  all = std::move(added);
  sort_rows(all, {}, [](const Application& a) { return std::pair(a.rank, -a.delay_ns.value_or(0)); });
}

/// `parties` gets an entry for each incident, unless it is null.
Verdict judge_all(const Summary& summary, std::int64_t max_lag_ns, const Detector* disabled,
                  std::vector<std::vector<Parties>>* parties) {
  Facts facts(summary, max_lag_ns);
  Verdict incidents;
  incidents.several_clusters = facts.clusters().size() > 1;
  std::vector<Candidate> all;
  std::vector<ReaderState> readers;
  const auto all_have = [&](const char* count) {
    return !extract_mark::of_inputs(summary.run).selected &&
           coverage_count(summary, count) >= std::max<std::uint64_t>(summary.run.merged.parts, 1);
  };
  if (all_have("summaries with work")) incidents.applications.emplace();
  std::map<std::pair<std::int64_t, std::string>, std::size_t> known;
  for (const std::string_view cluster : facts.clusters()) {
    facts.select(cluster);
    const std::size_t earlier_clusters = all.size();
    for (Candidate& c : judge_cluster(facts, summary, disabled)) {
      // The trouble of a client that uses two clusters may show in both.
      const Stamp at = c.evidence.empty() ? Stamp() : c.evidence.front().packet;
      const std::string key = fmt::format("{} {} {} {}", at.file, at.packet, c.cause, c.summary);
      const std::size_t first = known.try_emplace({c.start_ns, key}, all.size()).first->second;
      if (first < earlier_clusters) {
        all[first].cluster_id.clear();
        continue;
      }
      c.cluster_id = cluster;
      all.push_back(std::move(c));
    }
    if (incidents.applications) add_applications(facts, cluster, *incidents.applications);
    std::ranges::move(std::exchange(facts.operations, {}), std::back_inserter(incidents.operations));
    for (ReaderState& reader : std::exchange(facts.readers, {})) {
      reader.who.group = facts.label_of_group(reader.who.group);
      if (!cluster.empty()) reader.cluster_id = cluster;
      readers.push_back(std::move(reader));
    }
  }
  sort_rows(readers, std::greater(),
            [](const ReaderState& s) { return std::tuple(s.behind_ns.value_or(0), s.lag, s.sent_again); });
  put_in_order(all);
  if (all_have("summaries with readers")) incidents.readers = std::move(readers);
  sort_rows(incidents.operations, earlier, &Operation::first);
  incidents.findings.resize(all.size());
  if (summary.shards.size() == 1)
    if (const auto& found = summary.shards.front().findings) explain_findings(facts, all, *found, incidents);
  for (std::size_t i = 0; i < all.size(); ++i) adopt_finding(all[i], incidents.findings[i]);
  complete_advice(all, summary);
  if (parties != nullptr)
    for (Candidate& c : all) parties->emplace_back(std::move(c.of_symptoms)).push_back(parties_of(c));
  const ClientsByHost clients = all.empty() ? ClientsByHost() : clients_by_host(summary);
  for (Candidate& c : all) tidy(incidents.list.emplace_back(std::move(c).publish()), clients);
  incidents.limits = facts.limits();
  return incidents;
}

}  // namespace

Verdict judge(const Summary& summary, const Detector* disabled) {
  const std::int64_t max_lag_ns = summary.observations.value().max_lag_ns;
  // The tables of applications and readers count only the selected messages.
  Verdict verdict = judge_all(summary, max_lag_ns, disabled, nullptr);
  if (const Summary& judged = judged_summary(summary); &judged != &summary) {
    std::vector<std::vector<Parties>> parties;
    Verdict all = judge_all(judged, max_lag_ns, disabled, &parties);
    select_incidents(summary, std::move(all), parties, verdict);
  }
  return verdict;
}

}  // namespace incidents

Status find_incidents(const Summary& summary, Incidents& incidents) noexcept {
  return guarded([&]() -> Status {
    if (!summary.observations)
      return {Failure::bad_argument, "the summary was made without AnalyzerOptions::incidents"};
    incidents = incidents::judge(summary);
    return {};
  });
}

}  // namespace kparse::analysis
