// SPDX-License-Identifier: MIT
// broker-stall: a server keeps its connections open, but sends nothing while requests wait that need no other
// broker. One long silence counts, or many short ones, if they stand out against the other servers.
#include <list>

#include "analysis/incidents/detector.h"
#include "kparse/analysis/packet.h"
#include "model/network/estimates.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::broker_stall {
namespace {

constexpr std::int64_t least_overdue = model::Tcp::least_silence_ns;  ///< Shorter silences are not recorded.
constexpr double least_silence_s = 0.8;                               ///< Ordinary garbage collections are shorter.
constexpr std::int64_t series_gap = 3 * second;  ///< Closer silences are one series, as when memory is short.
constexpr double long_silence_s = 2;             ///< A single silence must last for several long polls,
constexpr double long_overdue_s = 1.5;           ///< with requests overdue for most of that time,
constexpr int contrast = 3;               ///< and be this many times what other servers show, since load explains less.
constexpr double series_overdue_s = 4.0;  ///< A series must add up to well over two such delays,
constexpr int series_contrast = 8;        ///< to this many usual ones,
constexpr int series_divisor = 3;         ///< and to a third of its own length, or the server mostly worked.
constexpr double longest_usual_s = 1.0;   ///< A longer silence is never normal, however many servers have it.
constexpr double severe_silence_s = 5;    ///< Neither overload nor one slow request explains this long a silence.
constexpr double same_stall_share = 0.7;  ///< Two views of one stall agree on this much of its length.
/// A request that outlasts this many silences is stuck for a reason of its own. Ignoring it keeps the time linear.
constexpr std::size_t max_silences = 256;

/// Subject: server, and Server::route() as number.
struct Silence {
  std::uint64_t requests = 0;
  std::int64_t connections = 0, overdue_ns = 0, longest_ns = 0;
  Stamp oldest_request;
  Names clients;
  void map(auto as) {
    as.counter(requests).newest(connections).sum(overdue_ns).maximum(longest_ns).packet(oldest_request).names(clients);
  }
};
constexpr SignalType<Silence> silent{"silent", 0, 2 * second};

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_no_response, &Watcher::on_silence_ended, &Watcher::on_window,
                 &Watcher::on_missed, &Watcher::on_closed>(this);
    model.part<model::Estimates>().listen<&Watcher::on_request, &Watcher::on_no_response, &Watcher::on_missed>(this);
  }

  void add_unfinished(Log& copy) const override {
    servers_.each([&](const Server& server, const State& state) {
      if (model::Tcp::is_silent(server, seen_.now)) record(copy, server, state, true);
    });
  }

 private:
  struct Waiting {
    Row<Silence> episode;
    std::int64_t due_ns = capture::max_time_ns;            ///< Of the first request that needs nobody else.
    std::int64_t estimated_due_ns = capture::max_time_ns;  ///< Of the first estimated Fetch.
    bool only_estimated_fetches = true;
    std::uint64_t last_link = 0;
  };
  using Links = std::list<const model::Connection*>;
  struct State {
    Links links;       ///< The connections that may be waiting for it.
    Waiting given_up;  ///< The requests of this silence that are no longer pending.
  };
  /// Where a connection is in State::links.
  struct Listed {
    model::Ref<Server> server;  ///< Null if it is in none.
    Links::iterator place;
    std::size_t silences = 0;  ///< Since its newest request.
  };

  void on_request(const model::Requested& r) {
    Listed& listed = listed_[r.connection];
    listed.silences = 0;
    if (listed.server == r.server) return;
    if (listed.server == nullptr &&
        (r.connection.awaited_or_estimated().size() != 1 || r.connection.flow(Side::client).window_closed))
      return;
    unlist(r.connection);
    if (r.server == nullptr) return;
    Links& links = servers_[*r.server].links;
    listed.place = links.insert(links.end(), &r.connection);
    listed.server = r.server;
  }

  // Keep counting a request that its client gives up, since the silence goes on.
  void on_no_response(const model::NoResponse& r) {
    const Server* const server = listed_[r.connection].server;
    if (server != nullptr && model::Tcp::is_silent(*server, r.at))
      add_request(servers_[*server].given_up, r.connection, r.exchange);
  }

  void on_silence_ended(const model::SilenceEnded& r) {
    State& state = servers_[r.server];
    record(log_, r.server, state, false);
    state.given_up = {};
    for (auto next = state.links.begin(); next != state.links.end();) {
      const model::Connection& link = **next++;
      if (link.awaited_or_estimated().empty() || ++listed_[link].silences > max_silences) unlist(link);
    }
  }

  // Ignore a connection whose client does not read: the server cannot respond there.
  void on_window(const model::WindowChanged& r) {
    if (r.closed && r.side == Side::client) unlist(r.connection);
  }

  void on_missed(const model::BytesMissed& r) {
    if (r.gap.cut || r.server == nullptr || r.client == nullptr) return;
    Stamp since = r.gap.at;
    since.time_ns = r.connection.free_ns;
    if (since.time_ns == model::never_ns || r.gap.at.time_ns - since.time_ns < least_overdue) return;
    auto e = log_.extend(signals::missing, about(*r.client, r.server), since, r.gap.at);
    e.length_ns = e.last.time_ns - e.first.time_ns;
    ++e.gaps;
  }

  void on_closed(const model::Closed& r) { unlist(r.connection); }

  void unlist(const model::Connection& link) {
    Listed* const listed = listed_.find(link);
    if (listed == nullptr || listed->server == nullptr) return;
    servers_[*listed->server].links.erase(listed->place);
    listed->server = nullptr;
  }

  /// The server's FIN or RST has ended the silence that the request waited in. A response that has begun may be all
  /// there, with a size field that promises more.
  [[nodiscard]] bool is_waiting(const model::Connection& link, const Exchange& request) const {
    const bool responding =
        !request.estimated && link.flow(Side::server).sent.time_ns > std::max(link.free_ns, request.sent_ns);
    return link.how_ended(Side::server) == model::End::open && seen_.is_sure(link, request) && !responding;
  }

  void add_request(Waiting& waiting, const model::Connection& link, const Exchange& request) const {
    if (!is_waiting(link, request)) return;
    Row<Silence>& e = waiting.episode;
    if (e.requests == 0 || earlier(request.first, e.oldest_request)) e.oldest_request = request.first;
    if (e.requests == 0 || waiting.last_link != link.number) {
      ++e.connections;
      std::int64_t& due_ns = request.estimated ? waiting.estimated_due_ns : waiting.due_ns;
      if (request.needs == Needs::nothing) due_ns = std::min(due_ns, link.due_ns(request));
      if (!request.estimated || request.needs != Needs::nothing) waiting.only_estimated_fetches = false;
    }
    ++e.requests;
    e.last = seen_.now;
    waiting.last_link = link.number;
    if (link.from != nullptr && request.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  void record(Log& log, const Server& server, const State& state, bool open) const {
    Waiting waiting = state.given_up;
    for (const model::Connection* link : state.links) {
      const Exchange* const oldest =
          link->awaited_or_estimated().empty() ? nullptr : link->awaited_or_estimated().front();
      if (oldest == nullptr || !is_waiting(*link, *oldest)) continue;
      add_request(waiting, *link, *oldest);
      waiting.episode.requests += link->awaited_or_estimated().size() - 1;
    }
    Row<Silence>& e = waiting.episode;
    if (e.requests == 0) return;
    e.first = server.last_data.packet != 0 && server.last_data.time_ns > e.oldest_request.time_ns ? server.last_data
                                                                                                  : e.oldest_request;
    // Encrypted fetches alone prove no stall, since they may allow a longer wait than they have needed so far.
    if (!waiting.only_estimated_fetches) waiting.due_ns = std::min(waiting.due_ns, waiting.estimated_due_ns);
    e.overdue_ns = e.last.time_ns - std::max(waiting.due_ns, e.first.time_ns);
    e.longest_ns = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if (e.overdue_ns >= least_overdue) log.add(silent, {.server = server.address, .number = server.route()}, e);
  }

  model::PerConnection<Listed> listed_{model_};
  model::Slot<Server, State> servers_{model_};
};

bool same_server(const AnyRow& a, const AnyRow& b) {
  const Subject &x = *a.subject, &y = *b.subject;
  return x.server == y.server && (x.number == y.number || x.number < 0 || y.number < 0);
}

bool same_broker(const Facts& facts, const AnyRow& a, const AnyRow& b) {
  return facts.same_broker(facts.server(*a.subject), facts.server(*b.subject));
}

/// Whether the capture lacks bytes on half of the silent connections. One lost packet disproves nothing.
bool was_not_captured(Facts& facts, const Row<Silence>& silence) {
  const auto gaps = facts.rows(
      signals::missing, [&](const auto& row) { return same_server(row, silence) && row.covers_half_of(silence); });
  return !gaps.empty() && 2 * static_cast<double>(joined(gaps).gaps) >= static_cast<double>(silence.connections);
}

/// Whether all silent connections were throttled. The capture may begin after the broker announced that.
bool was_throttling(Facts& facts, const Row<Silence>& silence) {
  const auto pauses = facts.rows(
      signals::muted, [&](const auto& row) { return same_server(row, silence) && row.covers_half_of(silence); });
  return !pauses.empty() && static_cast<double>(joined(pauses).times) >= static_cast<double>(silence.connections);
}

/// Whether another listener of the broker responded. Encrypted writes that wait for a follower look like a silence.
bool answered_elsewhere(Facts& facts, const Row<Silence>& silence) {
  if (std::ranges::none_of(facts.rows(signals::estimated), [&](const auto* row) { return same_server(*row, silence); }))
    return false;
  const Period middle = silence.period().widened(-least_overdue, -least_overdue);
  return middle.length() > 0 && std::ranges::any_of(facts.rows(signals::responding), [&](const auto* row) {
           return row->period().touches(middle) && !same_server(*row, silence) && same_broker(facts, *row, silence);
         });
}

/// How the other servers did meanwhile.
struct Others {
  std::size_t responding = 0, silent = 0;
};

Others compare_with_others(Facts& facts, const Row<Silence>& stall) {
  const Period period = stall.period();
  const double overdue = seconds(stall.overdue_ns);
  std::map<Culprit, double> silence;
  for (const auto* row : facts.rows(signals::responding))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0) silence[facts.server(*row->subject)];
  for (const auto* row : facts.rows(silent))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0)
      silence[facts.server(*row->subject)] += part_in(*row, seconds(row->overdue_ns), period);
  Others others;
  const Culprit own = facts.server(*stall.subject);
  for (const auto& [server, time] : silence) {
    if (time < overdue / contrast) {
      ++others.responding;
    } else if (!facts.same_broker(own, server)) {
      ++others.silent;
    }
  }
  return others;
}

/// The third longest silence of other servers at other times. A stall must stand out against that.
double usual_silence(Facts& facts, const Row<Silence>& stall) {
  std::vector<double> lengths;
  for (const auto* row : facts.rows(silent))
    if (!row->period().touches(stall.period()) && !same_server(*row, stall))
      lengths.push_back(seconds(row->overdue_ns));
  std::ranges::sort(lengths, std::greater());
  return lengths.size() < least_repeats ? 0 : std::min(lengths[least_repeats - 1], longest_usual_s);
}

void add_replication_effects(Facts& facts, const Row<Silence>& stall, Candidate& incident) {
  const auto waits = facts.rows(signals::late_replicated, [&](const auto& row) {
    return row.period().overlap(stall.period()) >= seconds(stall.longest_ns) / 2 && !same_broker(facts, row, stall) &&
           facts.same_cluster(row.subject->server, stall.subject->server);
  });
  if (waits.empty()) return;
  const auto all = joined(waits);
  incident.summary += " Requests that need replication (acks=all, commits) were late on other brokers too.";
  incident.evidence.push_back({all.longest_ns.at, fmt::format("Such a request to another broker, {} overdue.",
                                                              duration_text(seconds(all.longest_ns)))});
}

/// Whether more than one stuck connection shows the silence.
bool is_whole_server(Facts& facts, const Row<Silence>& silence, const Others& others) {
  if (silence.requests >= least_repeats && (silence.connections >= least_witnesses ||
                                            (others.responding > 0 && seconds(silence.longest_ns) >= severe_silence_s)))
    return true;
  const Culprit server = facts.server(*silence.subject);
  const auto own_fetches = facts.rows(signals::pausing, [&](const auto& row) {
    return row.subject->number == server.broker && row.subject->host == host_of(server.address);
  });
  return covered(own_fetches, silence.period()) >= same_stall_share * silence.length();
}

/// Adds the requests that waited on the broker's other listeners meanwhile, and returns their addresses.
std::set<std::string> add_other_listeners(const Facts& facts, const RowList<Silence>& suspects, Row<Silence>& stall) {
  std::set<std::string> listeners{stall.subject->server};
  for (const auto* row : suspects) {
    if (row->subject == stall.subject || row->period().overlap(stall.period()) <= 0 || !same_broker(facts, *row, stall))
      continue;
    listeners.insert(row->subject->server);
    stall.requests += row->requests;
    stall.connections = saturated_sum(stall.connections, row->connections);
    stall.clients.merge(row->clients);
  }
  return listeners;
}

Candidate describe(Facts& facts, const RowList<Silence>& silences, const RowList<Silence>& suspects) {
  auto all = joined(silences);
  const Others others = compare_with_others(facts, all);
  Candidate incident = candidate(facts, "broker-stall", silences);
  incident.culprit = facts.server(*all.subject);
  incident.servers = add_other_listeners(facts, suspects, all);
  const std::string name = facts.name_of(incident.culprit, false), longest = duration_text(seconds(all.longest_ns));
  const std::string length =
      silences.size() == 1 ? longest : fmt::format("{} periods of up to {}", silences.size(), longest);
  incident.summary =
      fmt::format("No response came from {} for {}, while {} waited.", name, length, plural(all.requests, "request"));
  auto worst = largest(silences, &Silence::longest_ns);
  add_other_listeners(facts, suspects, worst);
  incident.evidence.push_back({worst.oldest_request, "The oldest request that waited."});
  if (worst.first != worst.oldest_request)
    incident.evidence.push_back({worst.first, "Its last response before the silence."});
  if (!worst.open) incident.evidence.push_back({worst.last, "The silence ends."});
  add_replication_effects(facts, all, incident);
  add_affected(incident, all.clients);
  add_waiting_clients(facts, incident);
  const bool all_silent = others.silent > 0 && others.responding == 0;
  incident.prove_if(!all_silent && is_whole_server(facts, worst, others), Proof::exclusion,
                    all_silent ? "The other servers were silent too, so the fault need not be this one's."
                               : "Few requests show it, so the server may have been serving other connections.");
  return incident;
}

struct ListenerStall {
  RowList<Silence> silences;
  Row<Silence> all;
};

/// Describes the stalls of one broker at one time once, by the listener that has the most applications.
void describe_by_broker(Facts& facts, std::vector<ListenerStall> stalls, const RowList<Silence>& suspects,
                        std::vector<Candidate>& found) {
  sort_rows(stalls, std::greater(), [](const ListenerStall& s) { return s.all.length(); });
  for (auto first = stalls.begin(); first != stalls.end();) {
    const auto& longest = first->all;
    const auto end = std::stable_partition(first + 1, stalls.end(), [&](const ListenerStall& s) {
      return s.all.period().touches(longest.period()) && same_broker(facts, s.all, longest);
    });
    const auto chosen = std::ranges::max_element(first, end, {}, [&](const ListenerStall& s) {
      return std::tuple(s.all.length() >= same_stall_share * longest.length(), s.all.clients.items().size(),
                        s.all.requests);
    });
    found.push_back(describe(facts, chosen->silences, suspects));
    first = end;
  }
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // Leave out silences with another explanation. One without TCP acknowledgements is an outage or a network fault.
  auto suspects = facts.suspects(silent, [](const auto& row) { return seconds(row.longest_ns) >= least_silence_s; });
  std::erase_if(suspects, [&](const auto* row) {
    const auto outages = facts.rows(signals::unreachable, [&](const auto& o) {
      return o.subject->name == signals::from_server ? o.subject->host == host_of(row->subject->server)
                                                     : same_server(o, *row);
    });
    return cover_half_of(outages, row->period()) || was_not_captured(facts, *row) || was_throttling(facts, *row) ||
           answered_elsewhere(facts, *row);
  });
  std::vector<ListenerStall> stalls;
  const auto same_listener = [](const auto& a, const auto& b) { return a.subject == b.subject; };
  for (const auto& silences : bursts(suspects, series_gap, same_listener)) {
    const auto all = joined(silences);
    const double usual = usual_silence(facts, all), overdue = seconds(all.overdue_ns);
    const bool one_long = std::ranges::any_of(silences, [&](const auto* row) {
      return seconds(row->longest_ns) >= long_silence_s &&
             seconds(row->overdue_ns) >= std::max(long_overdue_s, contrast * usual);
    });
    const bool repeated =
        overdue >= std::max(series_overdue_s, series_contrast * usual) && overdue >= all.length() / series_divisor;
    if (!one_long && !repeated) continue;
    const Others others = compare_with_others(facts, all);
    // Short pauses everywhere are an overloaded cluster, which slow_requests reports.
    if (others.silent > 0 && seconds(all.longest_ns) < severe_silence_s &&
        (!one_long || others.silent >= others.responding))
      continue;
    const auto earlier = std::ranges::find_if(stalls, [&](const ListenerStall& s) {
      return s.all.subject == all.subject && all.first.time_ns - s.all.last.time_ns <= longest_respite;
    });
    ListenerStall& stall = earlier != stalls.end() ? *earlier : stalls.emplace_back();
    stall.silences.insert(stall.silences.end(), silences.begin(), silences.end());
    stall.all = joined(stall.silences);
  }
  describe_by_broker(facts, std::move(stalls), suspects, found);
}

}  // namespace

const Detector detector{
    start<Watcher>, judge, Fault::broker_stall, Scope::server, {silent.name, signals::missing.name}};

}  // namespace kparse::analysis::incidents::broker_stall
