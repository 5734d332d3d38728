// SPDX-License-Identifier: MIT
// broker-down: a server refuses connections, or acknowledges nothing any more.
#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "model/brokers.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace broker_down_detail {
namespace {

/// Subject: server. first: where it closed its connections, if it did. peak_at: the first refusal. peak: ns from there
/// to the last one. count, total: refusals. value: closed connections. clients: those of the closed connections.
constexpr SignalType refusing{"refusing", 0, 2};
/// A server has closed connections, and has sent nothing since. Subject: server. count: connections. total: ns.
constexpr SignalType gone{"gone", 0, 60 * second};
constexpr std::int64_t least_absence = 5 * second;
/// Addresses that have not spoken Kafka may be a port scan's, and must not use up the table.
constexpr std::size_t max_unknown = 1'000;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_reached, &Watcher::on_side_closed, &Watcher::on_reply);
  }

  void add_unfinished(Log& copy) const override {
    for (const auto& [address, state] : states_) {
      if (state.refusals.count > 0) copy.add(refusing, {.server = address}, until_now(state.refusals, true));
      add_absence(copy, address, state, true);
    }
  }

 private:
  struct State {
    Episode closes, refusals;
  };
  using Entry = std::pair<const std::string, State>;

  [[nodiscard]] Episode until_now(Episode episode, bool open) const {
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
    if (r.data) end_refusals(*entry);
    if (entry->second.closes.count + entry->second.refusals.count == 0) states_.erase(states_.find(entry->first));
  }

  // Only the side that closes first has decided to.
  void on_side_closed(const model::SideClosed& r) {
    Entry* const entry =
        r.side == Side::server && r.first && r.server != nullptr ? state_of(r.connection.server(), true) : nullptr;
    if (entry == nullptr) return;
    Episode& closes = entry->second.closes;
    if (closes.count++ == 0) closes.first = r.at;
    if (r.client != nullptr && r.connection.purpose == Purpose::application) closes.clients.add(r.client->name());
  }

  void on_reply(const model::ConnectReplied& r) {
    Entry* const entry = r.side == Side::server ? state_of(r.connection.server(), r.refused) : nullptr;
    if (entry == nullptr) return;
    if (!r.refused) return end_refusals(*entry);
    State& state = entry->second;
    if (state.refusals.count == 0) {
      state.refusals.first = state.closes.count > 0 ? state.closes.first : seen_.now;
      state.refusals.peak_at = seen_.now;
    }
    state.refusals.value = static_cast<std::int64_t>(state.closes.count);
    state.refusals.clients = state.closes.clients;
    state.refusals.peak = seen_.now.time_ns - state.refusals.peak_at.time_ns;
    state.refusals.total = static_cast<std::int64_t>(++state.refusals.count);
  }

  void add_absence(Log& log, const std::string& address, const State& state, bool open) const {
    if (state.closes.count == 0 || state.refusals.count > 0) return;
    Episode absence = until_now(state.closes, open);
    absence.total = absence.last.time_ns - absence.first.time_ns;
    if (absence.total >= least_absence) log.add(gone, {.server = address}, absence);
  }

  void end_refusals(Entry& entry) {
    State& state = entry.second;
    if (state.refusals.count > 0) log_.add(refusing, {.server = entry.first}, until_now(state.refusals, false));
    add_absence(log_, entry.first, state, false);
    // A broker that shuts down may still respond on some connections while it closes others.
    const bool alive = state.closes.count > 0 && seen_.now.time_ns - state.closes.first.time_ns > second;
    if (state.refusals.count > 0 || alive) state.refusals = state.closes = {};
  }

  std::map<std::string, State, std::less<>> states_;
};

/// A client that resolves "localhost" tries ::1 and 127.0.0.1 in turn, and only one of them needs to work.
bool is_other_address_of_localhost(Facts& facts, const Row& outage) {
  const std::string_view address = outage.subject->server, port = address.substr(address.rfind(':') + 1);
  if (!is_loopback(host_of(address)) || facts.is_kafka(outage.subject->server)) return false;
  return std::ranges::any_of(facts.rows(signals::responding), [&](const Row* row) {
    return is_loopback(host_of(row->subject->server)) && row->subject->server.ends_with(fmt::format(":{}", port));
  });
}

/// The fetches of the broker behind this listener.
RowList fetches_of(Facts& facts, const Culprit& server) {
  return facts.rows(signals::following, [&](const Row& row) {
    return row.subject->host == host_of(server.address) && facts.same_cluster(row.subject->server, server.address) &&
           (server.broker ? row.subject->number == server.broker : !is_loopback(row.subject->host));
  });
}

/// Ends the incident at the first sign that the process is back. Nobody may connect to a broker that leads nothing.
void find_end(Facts& facts, const RowList& outages, Candidate& incident) {
  const Row* back = nullptr;
  for (const Row* row : outages)
    if (!row->open && (back == nullptr || row->last.time_ns > back->last.time_ns)) back = row;
  std::optional<Evidence> end;
  if (back != nullptr) end = {back->last, "It is reachable again."};
  const Period outage{incident.period().widened(-2 * second, 0).from, end ? end->packet.time_ns : incident.end_ns};
  for (const Row* row : fetches_of(facts, incident.culprit))
    if (outage.contains(row->first.time_ns) && (!end || row->first.time_ns < end->packet.time_ns))
      end = {row->first, "It fetches as a follower again."};
  if (!end) return;
  incident.ongoing = false;
  incident.end_ns = std::max(incident.start_ns, end->packet.time_ns);
  incident.evidence.push_back(*end);
}

/// Begins an incident about the listener that applications use, or else the one with the most attempts.
Candidate begin(Facts& facts, const RowList& outages) {
  const std::string& address =
      (*std::ranges::max_element(outages, {}, [&](const Row* row) {
        return std::tuple(facts.is_kafka(row->subject->server), row->clients.items().size(), row->count);
      }))->subject->server;
  Candidate incident = candidate("broker-down", joined(outages));
  incident.culprit = facts.server(address);
  for (const Row* row : outages) incident.servers.insert(row->subject->server);
  const std::string host(host_of(address));
  const Culprit neighbour = facts.is_kafka(address) || is_loopback(host) ? Culprit() : facts.on_host(host);
  // If another listener on that host works meanwhile, clients may just have the wrong port.
  const Period refused = Period{outages.front()->peak_at.time_ns, joined(outages).peak_at.time_ns}.widened(0, second);
  const RowList working =
      facts.rows(signals::responding, [&](const Row& row) { return row.subject->server == neighbour.address; });
  if (!neighbour.address.empty() && covered(working, refused) == 0) {
    incident.culprit = neighbour;
    incident.servers.insert(neighbour.address);
  } else if (!facts.is_kafka(address)) {
    incident.causes_others = false;
    incident.doubt =
        "Nothing in the capture shows that this address was ever a broker. A capture with a Metadata response would "
        "settle it.";
  }
  find_end(facts, outages, incident);
  return incident;
}

constexpr std::string_view why_it_ended =
    "Find out why its process ended: its log, the kernel's OOM killer, a restart or a deployment.";

Candidate describe_refusals(Facts& facts, const RowList& outages) {
  const Row all = joined(outages);
  Candidate incident = begin(facts, outages);
  std::uint64_t closed = 0;
  for (const Row* row : outages) closed += static_cast<std::uint64_t>(std::max<std::int64_t>(row->value, 0));
  // Without its beginning or its end, only the attempts to connect show how long it was down.
  const double tried = Period{incident.start_ns, all.peak_at.time_ns}.length() + seconds(all.peak);
  const std::set<std::string> listeners = distinct(outages, &Subject::server);
  const std::string elsewhere =
      listeners.contains(incident.culprit.address) ? "" : " at " + names_text(listeners, "listener");
  incident.summary =
      fmt::format("{} was down for {}{}: it {}refused {} to connect{}.", facts.name_of(incident.culprit, true),
                  incident.ongoing || closed == 0 ? "at least " : "",
                  duration_text(incident.ongoing ? tried : incident.period().length()),
                  closed > 0 ? fmt::format("closed {} and then ", plural(closed, "connection")) : "",
                  plural(all.count, "attempt"), elsewhere);
  if (incident.ongoing) incident.summary += " It was not seen again.";
  if (closed > 0) incident.evidence.push_back({all.first, "It closes the first connection."});
  incident.evidence.push_back({outages.front()->peak_at, "It refuses a connection (RST in reply to SYN)."});
  add_affected(incident, all.clients);
  add_waiting_clients(facts, incident);
  const bool was_up =
      closed > 0 || std::ranges::any_of(facts.rows(signals::responding), [&](const Row* row) {
        return incident.servers.contains(row->subject->server) && row->first.time_ns < incident.start_ns;
      });
  incident.next = was_up || incident.culprit.broker
                      ? why_it_ended
                      : "Check that a broker should listen there, and the clients' bootstrap.servers.";
  if (!was_up && incident.period().length() < 10 && incident.doubt.empty())
    incident.doubt = "It may just have been starting. A capture that begins earlier would settle it.";
  return incident;
}

/// After an orderly shutdown, clients may have no reason to try the broker again.
void judge_absence(Facts& facts, const Row& absence, std::vector<Candidate>& found) {
  Candidate incident = begin(facts, {&absence});
  const Period period = incident.period(), before = Period{period.from, period.from}.widened(5 * second, 0);
  const std::string_view host = host_of(incident.culprit.address);
  const bool known = std::ranges::any_of(found, [&](const Candidate& c) {
    return c.cause == incident.cause && host_of(c.culprit.address) == host && c.period().touches(period);
  });
  const RowList fetches = fetches_of(facts, incident.culprit);
  const bool stopped_following = covered(fetches, before) > 0 && covered(fetches, period) < period.length() / 4;
  const RowList others =
      facts.rows(signals::responding, [&](const Row& row) { return host_of(row.subject->server) != host; });
  if (known || !stopped_following || period.length() < seconds(least_absence) ||
      covered(others, period) < 0.7 * period.length())
    return;
  incident.summary = fmt::format("{} was down for {}: it closed {}, and stopped fetching as a follower.",
                                 facts.name_of(incident.culprit, true), duration_text(period.length()),
                                 plural(absence.count, "connection"));
  incident.evidence.push_back({absence.first, "It closes the first connection."});
  add_affected(incident, absence.clients);
  add_waiting_clients(facts, incident);
  incident.next = why_it_ended;
  if (absence.count < 2)
    incident.doubt = "No client tried to connect to it meanwhile. A capture on that broker would settle it.";
  found.push_back(std::move(incident));
}

std::string_view silent_host(const Row& timeouts) {
  return timeouts.subject->name == "server" ? timeouts.subject->host : host_of(timeouts.subject->server);
}

std::set<std::string> senders_of(const RowList& timeouts) {
  std::set<std::string> hosts;
  for (const Row* row : timeouts) {
    if (row->subject->name == "server") {
      hosts.emplace(host_of(row->subject->server));
    } else {
      hosts.insert(row->clients.items().begin(), row->clients.items().end());
    }
  }
  return hosts;
}

/// Whether this is the only host that retransmits, and its own link or its MTU explains that.
bool is_senders_fault(Facts& facts, const std::string& sender, const Row& timeouts, const RowList& all_timeouts) {
  const auto meanwhile = [&](const Row* row) { return row->period().touches(timeouts.period()); };
  return std::ranges::any_of(
             facts.rows(signals::black_hole),
             [&](const Row* row) { return meanwhile(row) && row->subject->server == timeouts.subject->server; }) ||
         std::ranges::any_of(all_timeouts, [&](const Row* row) {
           return meanwhile(row) && silent_host(*row) != silent_host(timeouts) && senders_of({row}).contains(sender);
         });
}

/// A broker's host that worked before acknowledges nothing, from anybody.
void judge_timeouts(Facts& facts, const RowList& timeouts, const RowList& all_timeouts, std::vector<Candidate>& found) {
  const Row all = joined(timeouts);
  const std::string host(silent_host(all));
  const std::set<std::string> senders = senders_of(timeouts);
  const RowList life = signs_of_life(facts, host);
  Candidate incident = candidate("broker-down", all);
  incident.culprit = all.subject->name == "server" ? facts.on_host(host) : facts.server(all.subject->server);
  const bool was_up = std::ranges::any_of(life, [&](const Row* row) { return row->first.time_ns < all.first.time_ns; });
  const bool sends = std::ranges::any_of(timeouts, [](const Row* row) { return row->value == 1; }) ||
                     covered(life, all.period()) > all.period().length() / 4;
  if (incident.culprit.address.empty() || all.count < 3 || !was_up || sends ||
      is_senders_fault(facts, only(senders), all, all_timeouts))
    return;
  incident.servers = {incident.culprit.address};
  for (const Row* row : timeouts)
    if (row->subject->name != "server") incident.servers.insert(row->subject->server);
  incident.hosts = senders;
  incident.evidence.push_back({all.first, "The first retransmission that gets no acknowledgement."});
  const Row* back = nullptr;
  for (const Row* row : life)
    if (row->last.time_ns > all.last.time_ns && (back == nullptr || earlier(row->first, back->first))) back = row;
  incident.ongoing = back == nullptr;
  if (back != nullptr) {
    incident.end_ns = std::max(back->first.time_ns, incident.end_ns);
    incident.evidence.push_back({back->first, "It is reachable again."});
  }
  incident.summary = fmt::format("{} was unreachable for {}{}: its host acknowledged none of {} from {}.",
                                 facts.name_of(incident.culprit, true), incident.ongoing ? "at least " : "",
                                 duration_text(incident.period().length()), plural(all.count, "retransmission"),
                                 plural(senders.size(), "host"));
  add_waiting_clients(facts, incident);
  if (incident.affected.empty()) incident.affected.assign(senders.begin(), senders.end());
  incident.next = "Check whether its machine was running, and the links and firewalls on the way to it.";
  if (senders.size() < 2)
    incident.doubt =
        "The broker, or the network on the way to it, may be at fault. A capture on the broker would settle it.";
  found.push_back(std::move(incident));
}

/// A TCP proxy accepts a connection before it finds that its broker is gone.
void judge_proxied(Facts& facts, const RowList& closes, std::vector<Candidate>& found) {
  const Row all = joined(closes);
  const Culprit server = facts.server(all.subject->server);
  const RowList responses = facts.rows(
      signals::responding, [&](const Row& row) { return facts.same_broker(server, facts.server(*row.subject)); });
  const auto during = [&](const Period& period) {
    return std::ranges::any_of(responses, [&](const Row* row) { return row->period().touches(period); });
  };
  const bool known = std::ranges::any_of(found, [&](const Candidate& c) {
    return facts.same_broker(c.culprit, server) && c.period().touches(all.period());
  });
  if (known || all.count < 3 || all.period().length() < 3 || during(all.period().widened(-second, -second)) ||
      !during(all.period().widened(10 * second, 0)))
    return;
  Candidate incident = about_clients("broker-down", closes);
  incident.culprit = server;
  incident.ongoing = facts.near_end(all.last.time_ns, 5 * second);
  incident.summary = fmt::format(
      "{} was down for at least {}: its address accepted {} and closed each without a response, as a proxy does "
      "without its broker.",
      facts.name_of(server, true), duration_text(all.period().length()), plural(all.count, "connection"));
  incident.evidence = {{all.first, "The first of them is closed."}, {all.last, "The last one."}};
  incident.next = why_it_ended;
  if (incident.hosts.size() < 2)
    incident.doubt = "The broker may be rejecting only this host. A capture on the broker would settle it.";
  found.push_back(std::move(incident));
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto related = [&](const Row& a, const Row& b) {
    return facts.same_broker(facts.server(*a.subject), facts.server(*b.subject));
  };
  RowList refusals =
      facts.suspects(refusing, [&](const Row& row) { return facts.counts_as_kafka(row.subject->server); });
  std::erase_if(refusals, [&](const Row* row) {
    const Period tried = Period{row->peak_at.time_ns, row->peak_at.time_ns}.widened(0, row->peak);
    return is_other_address_of_localhost(facts, *row) ||
           (row->count >= 3 && tried.length() >= 1 && is_wrong_address(facts, row->subject->server, tried));
  });
  for (const RowList& outages : bursts(refusals, second, related)) {
    const Row all = joined(outages);
    if (all.count >= 2 || all.value > 0) found.push_back(describe_refusals(facts, outages));
  }
  const RowList timeouts = facts.suspects(
      signals::unreachable, [](const Row& row) { return row.count >= 2 && row.period().length() >= 2.5; });
  for (const RowList& rows : bursts_by(timeouts, signals::unreachable.join_ns, silent_host))
    judge_timeouts(facts, rows, timeouts, found);
  for (const Row* absence : facts.suspects(gone, [](const Row& /*row*/) { return true; }))
    judge_absence(facts, *absence, found);
  const RowList closes = facts.suspects(signals::failed_connections,
                                        [](const Row& row) { return row.subject->number == signals::closed_at_once; });
  for (const RowList& rows : bursts_by(closes, 10 * second, [](const Row& row) { return row.subject->server; }))
    judge_proxied(facts, rows, found);
  // Clients can move only if another broker serves them.
  for (Candidate& outage : found) {
    outage.tolerable = std::ranges::any_of(facts.rows(signals::responding), [&](const Row* row) {
      return row->period().touches(outage.period()) && !facts.same_broker(outage.culprit, facts.server(*row->subject));
    });
  }
}

}  // namespace
}  // namespace broker_down_detail

const Detector broker_down{start<broker_down_detail::Watcher>,
                           broker_down_detail::judge,
                           Fault::broker_down,
                           Detector::Scope::server,
                           {broker_down_detail::refusing.name, broker_down_detail::gone.name}};

}  // namespace kparse::analysis::incidents
