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
    model.listen(this, &Watcher::on_retransmitted, &Watcher::on_reached, &Watcher::on_side_closed, &Watcher::on_reply);
  }

  void add_unfinished(Log& copy) const override {
    for (const auto& [address, state] : states_) {
      if (state.refusals.count > 0) copy.add(refusing, {.server = address}, until_now(state.refusals, true));
      add_absence(copy, address, state, true);
      // After the last retransmission, nothing shows whether it is still unreachable.
      Episode timeouts = state.timeouts;
      timeouts.open = true;
      if (timeouts.count > 1) copy.add(signals::unreachable, {.server = address}, timeouts);
    }
  }

 private:
  struct State {
    Episode closes, refusals, timeouts;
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

  void on_retransmitted(const model::Retransmitted& r) {
    if (r.side != Side::client || !(r.syn || (r.server != nullptr && r.connection.server_seen))) return;
    if (Entry* const entry = state_of(r.connection.server(), true)) count_timeout(entry->second, *r.connection.info);
  }

  void on_reached(const model::ServerReached& r) {
    Entry* const entry = state_of(r.connection.server(), false);
    if (entry == nullptr) return;
    end_timeouts(*entry);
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
    end_timeouts(*entry);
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

  void count_timeout(State& state, const ConversationInfo& c) const {
    Episode& e = state.timeouts;
    if (e.count == 0) e.first = e.peak_at = seen_.now;
    e.last = seen_.now;
    e.total = static_cast<std::int64_t>(++e.count);
    e.clients.add(std::string(host_of(c.client)));
  }

  void end_timeouts(Entry& entry) {
    Episode& e = entry.second.timeouts;
    if (e.count == 0) return;
    if (e.count > 1) log_.add(signals::unreachable, {.server = entry.first}, until_now(e, false));
    e = {};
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
  incident.summary = fmt::format(
      "{} was down for {}{}: it {}refused {} to connect.", facts.name_of(incident.culprit, true),
      incident.ongoing || closed == 0 ? "at least " : "",
      duration_text(incident.ongoing ? tried : incident.period().length()),
      closed > 0 ? fmt::format("closed {} and then ", plural(closed, "connection")) : "", plural(all.count, "attempt"));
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

Candidate describe_timeouts(Facts& facts, const RowList& outages) {
  const Row all = joined(outages);
  Candidate incident = begin(facts, outages);
  incident.hosts = all.clients.items();
  incident.summary = fmt::format("{} was unreachable for {}: it acknowledged none of {} from {}.",
                                 facts.name_of(incident.culprit, true), duration_text(incident.period().length()),
                                 plural(all.count, "retransmission"), plural(incident.hosts.size(), "host"));
  incident.evidence.push_back({all.first, "The first retransmission that gets no acknowledgement."});
  add_waiting_clients(facts, incident);
  if (incident.affected.empty()) add_affected(incident, all.clients);
  incident.next =
      "Check whether its machine was running, the links and firewalls on the way to it, and the path MTU if only large "
      "segments are lost.";
  const bool ever_seen = std::ranges::any_of(
      facts.rows(signals::responding), [&](const Row* row) { return incident.servers.contains(row->subject->server); });
  if (incident.doubt.empty() && (incident.hosts.size() < 2 || !ever_seen)) {
    incident.doubt =
        "The broker, or the network on the way to it, may be at fault. A capture on the broker would settle it.";
  }
  return incident;
}

/// Whether all these retransmissions came from hosts whose large segments do not fit the path to the server.
bool is_black_hole(Facts& facts, const Row& timeouts) {
  const RowList holes = facts.rows(signals::black_hole, [&](const Row& row) {
    return row.subject->server == timeouts.subject->server && row.period().touches(timeouts.period());
  });
  return !holes.empty() && std::ranges::all_of(timeouts.clients.items(), [&](const std::string& host) {
    return std::ranges::any_of(holes, [&](const Row* row) { return row->subject->host == host; });
  });
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  const auto related = [&](const Row& a, const Row& b) {
    return facts.same_broker(facts.server(*a.subject), facts.server(*b.subject));
  };
  const auto outages_of = [&](const SignalType& type) {
    RowList rows = facts.suspects(type, [&](const Row& row) { return facts.counts_as_kafka(row.subject->server); });
    std::erase_if(rows, [&](const Row* row) { return is_other_address_of_localhost(facts, *row); });
    return bursts(rows, second, related);
  };
  for (const RowList& outages : outages_of(refusing)) {
    const Row all = joined(outages);
    if (all.count >= 2 || all.value > 0) found.push_back(describe_refusals(facts, outages));
  }
  for (const RowList& outages : outages_of(signals::unreachable)) {
    const bool long_enough = std::ranges::any_of(outages, [&](const Row* row) {
      return row->count >= 3 && row->period().length() >= 2.5 && !is_black_hole(facts, *row);
    });
    if (long_enough) found.push_back(describe_timeouts(facts, outages));
  }
  for (const Row* absence : facts.suspects(gone, [](const Row& /*row*/) { return true; }))
    judge_absence(facts, *absence, found);
}

}  // namespace
}  // namespace broker_down_detail

const Detector broker_down{
    start<broker_down_detail::Watcher>,
    broker_down_detail::judge,
    Detector::Scope::server,
    {broker_down_detail::refusing.name, broker_down_detail::gone.name, signals::unreachable.name}};

}  // namespace kparse::analysis::incidents
