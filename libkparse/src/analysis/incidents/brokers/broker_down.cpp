// SPDX-License-Identifier: MIT
// broker-down: a server refuses connections; or its host acknowledges nothing any more; or it closes its connections
// and stops fetching as a follower; or a proxy in front of it closes every connection without a response.
#include "analysis/incidents/detector.h"
#include "analysis/incidents/network/addresses.h"
#include "model/cluster/brokers.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::broker_down {
namespace {

constexpr std::int64_t least_absence = 5 * second;     ///< A running broker responds or fetches more often.
constexpr std::int64_t longest_backoff = 10 * second;  ///< By default, librdkafka reconnects within this time.
constexpr double least_proxied_outage_s = 3;           ///< A shorter run of closes may be a reload of the proxy.
constexpr double longest_start_s = 10;      ///< A broker that was never seen up may be starting for this long.
constexpr double least_others_share = 0.7;  ///< Unless other hosts respond this much, the capture may have paused.
constexpr std::size_t max_unknown = 1'000;  ///< Addresses of a port scan must not use up the table.

/// A server replies to SYN with RST. It begins where the server closed its connections, if it did. Subject: server.
struct Refusals {
  std::uint64_t attempts = 0;
  Stamp first_refusal;
  std::int64_t tried_ns = 0;  ///< From the first refusal to the last.
  std::int64_t closed = 0;    ///< The connections that it closed before.
  Names clients;              ///< Of those connections.
  void map(auto as) {
    as.ranked_counter(attempts).packet(first_refusal).maximum(tried_ns).newest(closed).names(clients);
  }
};
constexpr SignalType<Refusals> refusing{"refusing", 0, 2};

/// A server has closed connections, and has sent nothing since. Subject: server.
struct Absence {
  std::uint64_t connections = 0;
  std::int64_t length_ns = 0;
  Names clients;
  void map(auto as) { as.counter(connections).sum(length_ns).names(clients); }
};
constexpr SignalType<Absence> gone{"gone", 0, 60 * second};
using signals::Timeouts;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_reached, &Watcher::on_side_closed, &Watcher::on_reply>(this);
  }

  void add_unfinished(Log& copy) const override {
    for (const auto& [address, state] : states_) {
      if (state.refusals.attempts > 0) copy.add(refusing, {.server = address}, until_now(state.refusals, true));
      add_absence(copy, address, state, true);
    }
  }

 private:
  struct State {
    Row<Absence> closes;
    Row<Refusals> refusals;
  };
  using Entry = std::pair<const std::string, State>;

  template <class T>
  [[nodiscard]] Row<T> until_now(Row<T> episode, bool open) const {
    episode.last = seen_.now;
    episode.open = open;
    return episode;
  }

  Entry* state_of(std::string_view address, bool add) {
    if (const auto known = states_.find(address); known != states_.end()) return &*known;
    if (!add) return nullptr;
    const std::size_t room = seen_.brokers().is_kafka(address) ? 2 * max_unknown : max_unknown;
    if (!seen_.brokers().has_traffic(address) && states_.size() >= room) return nullptr;
    return &*states_.emplace(address, State()).first;
  }

  void on_reached(const model::ServerReached& r) {
    Entry* const entry = state_of(r.connection.server(), false);
    if (entry == nullptr) return;
    // An older connection does not show that new ones are accepted.
    const Row<Refusals>& refusals = entry->second.refusals;
    const bool newer = r.connection.any_syn && r.connection.opened.time_ns >= refusals.first_refusal.time_ns;
    if (r.data && (refusals.attempts == 0 || newer)) end_refusals(*entry);
    if (entry->second.closes.connections + entry->second.refusals.attempts == 0)
      states_.erase(states_.find(entry->first));
  }

  // Count a close only if the server closes first. Otherwise it just follows the client.
  void on_side_closed(const model::SideClosed& r) {
    Entry* const entry =
        r.side == Side::server && r.first && r.server != nullptr ? state_of(r.connection.server(), true) : nullptr;
    if (entry == nullptr) return;
    Row<Absence>& closes = entry->second.closes;
    if (closes.connections++ == 0) closes.first = r.at;
    if (r.client != nullptr && r.connection.purpose == Purpose::application) closes.clients.add(r.client->name());
  }

  void on_reply(const model::ConnectReplied& r) {
    Entry* const entry = r.side == Side::server ? state_of(r.connection.server(), r.refused) : nullptr;
    if (entry == nullptr) return;
    if (!r.refused) return end_refusals(*entry);
    State& state = entry->second;
    if (state.refusals.attempts == 0) {
      state.refusals.first = state.closes.connections > 0 ? state.closes.first : seen_.now;
      state.refusals.first_refusal = seen_.now;
    }
    state.refusals.closed = static_cast<std::int64_t>(state.closes.connections);
    state.refusals.clients = state.closes.clients;
    state.refusals.tried_ns = seen_.now.time_ns - state.refusals.first_refusal.time_ns;
    ++state.refusals.attempts;
  }

  void add_absence(Log& log, const std::string& address, const State& state, bool open) const {
    if (state.closes.connections == 0 || state.refusals.attempts > 0) return;
    Row<Absence> absence = until_now(state.closes, open);
    absence.length_ns = absence.last.time_ns - absence.first.time_ns;
    if (absence.length_ns >= least_absence) log.add(gone, {.server = address}, absence);
  }

  void end_refusals(Entry& entry) {
    State& state = entry.second;
    if (state.refusals.attempts > 0) log_.add(refusing, {.server = entry.first}, until_now(state.refusals, false));
    add_absence(log_, entry.first, state, false);
    // A broker that shuts down may still respond on some connections while it closes others.
    const bool alive = state.closes.connections > 0 && seen_.now.time_ns - state.closes.first.time_ns > one_poll;
    if (state.refusals.attempts > 0 || alive) state = {};
  }

  std::map<std::string, State, std::less<>> states_;
};

/// A client that resolves "localhost" tries ::1 and 127.0.0.1 in turn, and only one of them needs to work.
bool is_other_address_of_localhost(Facts& facts, const Row<Refusals>& outage) {
  const std::string_view address = outage.subject->server, port = address.substr(address.rfind(':') + 1);
  if (!is_loopback(host_of(address)) || facts.is_kafka(outage.subject->server)) return false;
  return std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
    return is_loopback(host_of(row->subject->server)) && row->subject->server.ends_with(fmt::format(":{}", port));
  });
}

/// The fetches of the broker behind this listener.
AnyRows fetches_of(Facts& facts, const Culprit& server) {
  return facts.rows(signals::following, [&](const auto& row) {
    return row.subject->host == host_of(server.address) && facts.same_cluster(row.subject->server, server.address) &&
           (server.broker ? row.subject->number == server.broker : !is_loopback(row.subject->host));
  });
}

/// Ends the incident at the first sign that the process is back. Nobody may connect to a broker that leads nothing.
void find_end(Facts& facts, const AnyRows& outages, const Period& refused, Candidate& incident) {
  const AnyRow* back = nullptr;
  for (const auto* row : outages)
    if (!row->open && (back == nullptr || row->last.time_ns > back->last.time_ns)) back = row;
  std::optional<Evidence> end;
  if (back != nullptr) end = {back->last, "It accepts a connection, or sends data again."};
  const Period outage{std::max(incident.period().widened(-same_moment, 0).from, refused.to),
                      end ? end->packet.time_ns : incident.end_ns};
  for (const auto* row : fetches_of(facts, incident.culprit))
    if (outage.contains(row->first.time_ns) && (!end || row->first.time_ns < end->packet.time_ns))
      end = {row->first, "It fetches as a follower again."};
  if (!end) return;
  incident.ongoing = false;
  incident.end_ns = std::max(incident.start_ns, end->packet.time_ns);
  incident.evidence.push_back(*end);
}

/// Begins an incident about the listener at `address`, which refused connections during `refused`, if at all.
Candidate begin(Facts& facts, const AnyRows& outages, const std::string& address, const Period& refused = {}) {
  Candidate incident = candidate(facts, "broker-down", outages);
  incident.culprit = facts.server(address);
  for (const auto* row : outages) incident.servers.insert(row->subject->server);
  const std::string host(host_of(address));
  const Culprit neighbour = facts.is_kafka(address) || is_loopback(host) ? Culprit() : facts.on_host(host);
  // If another listener on that host works meanwhile, clients may just have the wrong port.
  const auto working =
      facts.rows(signals::responding, [&](const auto& row) { return row.subject->server == neighbour.address; });
  if (!neighbour.address.empty() && covered(working, instant(refused.from).widened(0, one_poll)) == 0) {
    incident.culprit = neighbour;
    incident.servers.insert(neighbour.address);
  } else {
    incident.causes_others = facts.is_kafka(address);
  }
  find_end(facts, outages, refused, incident);
  return incident;
}

Candidate describe_refusals(Facts& facts, const RowList<Refusals>& outages) {
  const auto all = joined(outages);
  // Name the listener that applications use, or else the one with the most attempts.
  const auto& main = largest(outages, [&](const auto* row) {
    return std::tuple(facts.is_kafka(row->subject->server), row->clients.items().size(), row->attempts);
  });
  Period refused = instant(outages.front()->first_refusal.time_ns);
  for (const auto* row : outages) {
    refused.from = std::min(refused.from, row->first_refusal.time_ns);
    refused.to = std::max(refused.to, instant(row->first_refusal.time_ns).widened(0, row->tried_ns).to);
  }
  Candidate incident = begin(facts, outages, main.subject->server, refused);
  std::uint64_t closed = 0;
  for (const auto* row : outages) closed += static_cast<std::uint64_t>(std::max<std::int64_t>(row->closed, 0));
  const std::set<std::string>& listeners = incident.refusing = distinct(outages, &Subject::server);
  // A broker that shuts down first finishes its responses.
  const Period meanwhile = refused.widened(-one_poll, 0);
  const bool still_sends =
      meanwhile.length() > 0 && std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
        return listeners.contains(row->subject->server) && row->period().touches(meanwhile);
      });
  incident.summary = fmt::format(
      "{} to {}{} {} refused{}.", plural(all.attempts, "connection"), facts.name_of(incident.culprit, false),
      listeners.contains(incident.culprit.address) ? "" : " at " + names_text(listeners, "listener"),
      all.attempts == 1 ? "was" : "were", all.attempts == 1 ? "" : " in " + duration_text(refused.length()));
  if (closed > 0)
    incident.summary += fmt::format(" At least {} been closed from that address.",
                                    plural(closed, "open connection had", "open connections had"));
  if (still_sends) incident.summary += " Responses still came from that address meanwhile.";
  if (incident.ongoing && !facts.near_end(refused.to, longest_backoff)) {
    incident.summary += " No later attempt was captured.";
    incident.ongoing = !still_sends;
    if (still_sends) incident.end_ns = refused.to;
  }
  if (closed > 0) incident.evidence.push_back({all.first, "The first connection is closed."});
  incident.evidence.push_back({outages.front()->first_refusal, "The first refusal (RST in reply to SYN)."});
  add_waiting_clients(facts, incident);
  const bool was_up =
      closed > 0 || std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
        return incident.servers.contains(row->subject->server) && row->first.time_ns < incident.start_ns;
      });
  incident.next = "Check whether a broker was listening at that address at this time.";
  incident.prove_if(incident.causes_others && !still_sends && (was_up || incident.period().length() >= longest_start_s),
                    Proof::count,
                    incident.causes_others ? "The capture does not show that the broker itself stopped."
                                           : "Nothing in the capture shows that this address was ever a broker.");
  return incident;
}

/// After an orderly shutdown, clients may have no reason to try the broker again.
void judge_absence(Facts& facts, const Row<Absence>& absence, std::vector<Candidate>& found) {
  Candidate incident = begin(facts, {&absence}, absence.subject->server);
  const Period period = incident.period(), before = instant(period.from).widened(least_absence, 0);
  const std::string_view host = host_of(incident.culprit.address);
  const bool known = std::ranges::any_of(found, [&](const Candidate& c) {
    return c.cause == incident.cause && host_of(c.culprit.address) == host && c.period().touches(period);
  });
  const auto fetches = fetches_of(facts, incident.culprit);
  const bool stopped_following = covered(fetches, before) > 0 && covered(fetches, period) < little * period.length();
  const auto others =
      facts.rows(signals::responding, [&](const auto& row) { return host_of(row.subject->server) != host; });
  if (known || !stopped_following || period.length() < seconds(least_absence) ||
      covered(others, period) < least_others_share * period.length())
    return;
  incident.summary = fmt::format("{} {} closed from the address of {}, which then did not fetch as a follower for {}.",
                                 plural(absence.connections, "connection"), absence.connections == 1 ? "was" : "were",
                                 facts.name_of(incident.culprit, false), duration_text(period.length()));
  incident.evidence.push_back({absence.first, "The first connection is closed."});
  add_waiting_clients(facts, incident);
  incident.prove_if(absence.connections >= least_witnesses, Proof::exclusion,
                    "Only one connection shows it, and no attempt to connect was captured.");
  found.push_back(std::move(incident));
}

std::string_view silent_host(const Row<Timeouts>& timeouts) {
  return timeouts.subject->name == signals::from_server ? timeouts.subject->host : host_of(timeouts.subject->server);
}

std::set<std::string> senders_of(const RowList<Timeouts>& timeouts) {
  std::set<std::string> hosts;
  for (const auto* row : timeouts) {
    if (row->subject->name == signals::from_server) {
      hosts.emplace(host_of(row->subject->server));
    } else {
      hosts.insert(row->client_hosts.items().begin(), row->client_hosts.items().end());
    }
  }
  return hosts;
}

/// Whether this is the only host that retransmits, and its own link or its MTU explains that.
bool is_senders_fault(Facts& facts, const std::string& sender, const Row<Timeouts>& timeouts,
                      const RowList<Timeouts>& all_timeouts) {
  const auto meanwhile = [&](const auto* row) { return row->period().touches(timeouts.period()); };
  return std::ranges::any_of(
             facts.rows(signals::black_hole),
             [&](const auto* row) { return meanwhile(row) && row->subject->server == timeouts.subject->server; }) ||
         std::ranges::any_of(all_timeouts, [&](const auto* row) {
           return meanwhile(row) && silent_host(*row) != silent_host(timeouts) && senders_of({row}).contains(sender);
         });
}

/// A broker's host that worked before acknowledges nothing, from anybody.
void judge_timeouts(Facts& facts, const RowList<Timeouts>& timeouts, const RowList<Timeouts>& all_timeouts,
                    std::vector<Candidate>& found) {
  const auto all = joined(timeouts);
  const std::string host(silent_host(all));
  const std::set<std::string> senders = senders_of(timeouts);
  const auto life = signs_of_life(facts, host);
  Candidate incident = candidate(facts, "broker-down", timeouts);
  incident.culprit =
      all.subject->name == signals::from_server ? facts.on_host(host) : facts.server(all.subject->server);
  const bool was_up =
      std::ranges::any_of(life, [&](const auto* row) { return row->first.time_ns < all.first.time_ns; });
  const bool sends =
      std::ranges::any_of(timeouts, &Timeouts::receiver_sends) || covered(life, all.period()) > little * all.length();
  if (incident.culprit.address.empty() || all.retransmissions < least_repeats || !was_up || sends ||
      is_senders_fault(facts, only(senders), all, all_timeouts))
    return;
  incident.servers = {incident.culprit.address};
  for (const auto* row : timeouts)
    if (row->subject->name != signals::from_server) incident.servers.insert(row->subject->server);
  incident.hosts = senders;
  incident.evidence.push_back({all.first, "The first retransmission that gets no acknowledgement."});
  const AnyRow* back = nullptr;
  for (const auto* row : life)
    if (row->last.time_ns > all.last.time_ns && (back == nullptr || earlier(row->first, back->first))) back = row;
  incident.ongoing = back == nullptr;
  if (back != nullptr) {
    incident.end_ns = std::max(back->first.time_ns, incident.end_ns);
    incident.evidence.push_back({back->first, "Packets come from that host again."});
  }
  incident.summary = fmt::format("For {}, {} from {} to the host of {} got no acknowledgement.",
                                 duration_text(all.length()), plural(all.retransmissions, "retransmission"),
                                 names_text(senders, "host"), facts.name_of(incident.culprit, false));
  add_waiting_clients(facts, incident);
  if (incident.affected.empty()) incident.affected.assign(senders.begin(), senders.end());
  incident.next = "Check whether that host was running and reachable at this time.";
  incident.prove_if(senders.size() >= least_witnesses, Proof::exclusion,
                    "Only one host shows it, so the broker or the path from that host may be at fault.");
  found.push_back(std::move(incident));
}

/// A TCP proxy accepts a connection before it finds that its broker is gone.
void judge_proxied(Facts& facts, const RowList<signals::FailedConnections>& closes, std::vector<Candidate>& found) {
  const auto all = joined(closes);
  const Culprit server = facts.server(all.subject->server);
  const auto responses = facts.rows(
      signals::responding, [&](const auto& row) { return facts.same_broker(server, facts.server(*row.subject)); });
  const bool known = std::ranges::any_of(found, [&](const Candidate& c) {
    return facts.same_broker(c.culprit, server) && c.period().touches(all.period());
  });
  if (known || all.connections < least_repeats || all.length() < least_proxied_outage_s ||
      any_touches(responses, all.period().widened(-one_poll, -one_poll)) ||
      !any_touches(responses, all.period().widened(longest_backoff, 0)))
    return;
  Candidate incident = about_clients(facts, "broker-down", closes);
  incident.culprit = server;
  incident.ongoing = facts.near_end(all.last.time_ns, usual_retry);
  incident.summary =
      fmt::format("For {}, {} to {} were accepted, and closed from that address without a response.",
                  duration_text(all.length()), plural(all.connections, "connection"), facts.name_of(server, false));
  incident.evidence = {{all.first, "The first of them is closed."}, {all.last, "The last one."}};
  incident.prove_if(incident.hosts.size() >= least_witnesses, Proof::exclusion,
                    "Only one host shows it, so the broker may be serving others.");
  found.push_back(std::move(incident));
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto related = [&](const auto& a, const auto& b) {
    return facts.same_broker(facts.server(*a.subject), facts.server(*b.subject));
  };
  auto refusals = facts.suspects(refusing, [&](const auto& row) { return facts.counts_as_kafka(row.subject->server); });
  std::erase_if(refusals, [&](const auto* row) {
    const Period tried = instant(row->first_refusal.time_ns).widened(0, row->tried_ns);
    return is_other_address_of_localhost(facts, *row) ||
           (row->attempts >= least_repeats && tried.length() >= seconds(one_poll) &&
            wrong_addresses::is_wrong(facts, row->subject->server, tried));
  });
  for (const auto& outages : bursts(refusals, one_poll, related)) {
    const auto all = joined(outages);
    if (all.attempts >= least_witnesses || all.closed > 0) found.push_back(describe_refusals(facts, outages));
  }
  const auto timeouts = facts.suspects(signals::unreachable, signals::outlasts_loss);
  for (const auto& rows : bursts_by(timeouts, signals::unreachable.join_ns, silent_host))
    judge_timeouts(facts, rows, timeouts, found);
  for (const auto* absence : facts.suspects(gone)) judge_absence(facts, *absence, found);
  const auto closes = facts.suspects(signals::failed_connections,
                                     [](const auto& row) { return row.subject->number == signals::closed_at_once; });
  for (const auto& rows : bursts_by(closes, longest_backoff, [](const auto& row) { return row.subject->server; }))
    judge_proxied(facts, rows, found);
  // An outage can pass as a planned restart only if another broker served the clients meanwhile.
  for (Candidate& outage : found) {
    outage.tolerable = std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
      return row->period().touches(outage.period()) && !facts.same_broker(outage.culprit, facts.server(*row->subject));
    });
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::broker_down, Scope::server, {refusing.name, gone.name}};

}  // namespace kparse::analysis::incidents::broker_down
