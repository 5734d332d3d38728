// SPDX-License-Identifier: MIT
// broker-stall: a server keeps its connections open, but sends nothing while requests wait that it could answer alone.
#include <algorithm>
#include <list>
#include <map>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/analysis/packet.h"
#include "kparse/saturate.h"
#include "model/estimates.h"
#include "model/tcp.h"
#include "render/human.h"
#include "render/sort_rows.h"

namespace kparse::analysis::incidents {
namespace broker_stall_detail {
namespace {

/// Subject: server, and as number Server::route(). count: waiting requests. total: time overdue in ns. peak_at: the
/// oldest request. peak: the length of the longest silence in ns. value: connections.
constexpr SignalType silent{"silent", 0, 2 * second};
constexpr std::int64_t least_overdue = model::Tcp::least_silence_ns;
/// A request that outlasts this many silences is stuck for a reason of its own. Ignoring it keeps the time linear.
constexpr std::size_t max_silences = 256;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_request, &Watcher::on_no_response, &Watcher::on_silence_ended, &Watcher::on_window,
                 &Watcher::on_missed, &Watcher::on_closed);
    model.part<model::Estimates>().listen(this, &Watcher::on_request, &Watcher::on_no_response, &Watcher::on_missed);
  }

  void add_unfinished(Log& copy) const override {
    servers_.each([&](const Server& server, const State& state) {
      if (model::Tcp::is_silent(server, seen_.now)) record(copy, server, state, true);
    });
  }

 private:
  struct Waiting {
    Episode episode;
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

  // Clients time out and reconnect while the silence goes on.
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

  // If the client does not read, the server cannot respond.
  void on_window(const model::WindowChanged& r) {
    if (r.closed && r.side == Side::client) unlist(r.connection);
  }

  void on_missed(const model::BytesMissed& r) {
    if (r.gap.cut || r.server == nullptr || r.client == nullptr) return;
    Stamp since = r.gap.at;
    since.time_ns = r.connection.free_ns;
    if (since.time_ns == model::never_ns || r.gap.at.time_ns - since.time_ns < least_overdue) return;
    Episode& e =
        log_.extend(signals::missing, {.server = r.server->address, .client_id = r.client->id, .host = r.client->host},
                    since, r.gap.at);
    e.total = e.last.time_ns - e.first.time_ns;
    ++e.count;
  }

  void on_closed(const model::Closed& r) { unlist(r.connection); }

  void unlist(const model::Connection& link) {
    Listed* const listed = listed_.find(link);
    if (listed == nullptr || listed->server == nullptr) return;
    servers_[*listed->server].links.erase(listed->place);
    listed->server = nullptr;
  }

  void add_request(Waiting& waiting, const model::Connection& link, const Exchange& request) const {
    if (!seen_.is_sure(link, request)) return;
    Episode& e = waiting.episode;
    if (e.count == 0 || earlier(request.first, e.peak_at)) e.peak_at = request.first;
    if (e.count == 0 || waiting.last_link != link.number) {
      e.value = std::max<std::int64_t>(e.value, 0) + 1;
      std::int64_t& due_ns = request.estimated ? waiting.estimated_due_ns : waiting.due_ns;
      if (request.needs == Needs::nothing) due_ns = std::min(due_ns, link.due_ns(request));
      if (!request.estimated || request.needs != Needs::nothing) waiting.only_estimated_fetches = false;
    }
    ++e.count;
    e.last = seen_.now;
    waiting.last_link = link.number;
    if (link.from != nullptr && request.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  void record(Log& log, const Server& server, const State& state, bool open) const {
    Waiting waiting = state.given_up;
    for (const model::Connection* link : state.links) {
      const Exchange* const oldest =
          link->awaited_or_estimated().empty() ? nullptr : link->awaited_or_estimated().front();
      if (oldest == nullptr || !seen_.is_sure(*link, *oldest)) continue;
      add_request(waiting, *link, *oldest);
      waiting.episode.count += link->awaited_or_estimated().size() - 1;
    }
    Episode& e = waiting.episode;
    if (e.count == 0) return;
    e.first =
        server.last_data.packet != 0 && server.last_data.time_ns > e.peak_at.time_ns ? server.last_data : e.peak_at;
    // An encrypted Fetch may allow a longer wait than it has needed so far.
    if (!waiting.only_estimated_fetches) waiting.due_ns = std::min(waiting.due_ns, waiting.estimated_due_ns);
    e.total = e.last.time_ns - std::max(waiting.due_ns, e.first.time_ns);
    e.peak = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if (e.total >= least_overdue) log.add(silent, {.server = server.address, .number = server.route()}, e);
  }

  model::PerConnection<Listed> listed_{model_};
  model::Slot<Server, State> servers_{model_};
};

bool same_server(const Row& a, const Row& b) {
  const Subject &x = *a.subject, &y = *b.subject;
  return x.server == y.server && (x.number == y.number || x.number < 0 || y.number < 0);
}

bool same_broker(const Facts& facts, const Row& a, const Row& b) {
  return facts.same_broker(facts.server(*a.subject), facts.server(*b.subject));
}

/// One lost packet does not disprove a silence that many connections show.
bool was_not_captured(Facts& facts, const Row& silence) {
  const RowList gaps = facts.rows(signals::missing, [&](const Row& row) {
    return same_server(row, silence) && row.period().overlap(silence.period()) >= silence.period().length() / 2;
  });
  return !gaps.empty() && 2 * static_cast<double>(joined(gaps).count) >= static_cast<double>(silence.value);
}

/// A broker reads nothing from a throttled connection, and the capture may begin after it has said so.
bool was_throttling(Facts& facts, const Row& silence) {
  const RowList pauses = facts.rows(signals::muted, [&](const Row& row) {
    return same_server(row, silence) && row.period().overlap(silence.period()) >= silence.period().length() / 2;
  });
  return !pauses.empty() && static_cast<double>(joined(pauses).count) >= static_cast<double>(silence.value);
}

/// Encrypted writes that wait for a dead follower look like a silence, but the broker's other listeners disprove it.
bool answered_elsewhere(Facts& facts, const Row& silence) {
  if (std::ranges::none_of(facts.rows(signals::estimated), [&](const Row* row) { return same_server(*row, silence); }))
    return false;
  const Period middle = silence.period().widened(-least_overdue, -least_overdue);
  return middle.length() > 0 && std::ranges::any_of(facts.rows(signals::responding), [&](const Row* row) {
           return row->period().touches(middle) && !same_server(*row, silence) && same_broker(facts, *row, silence);
         });
}

/// How the other servers did meanwhile.
struct Others {
  std::size_t responding = 0, silent = 0;
};

Others compare_with_others(Facts& facts, const Row& stall) {
  const Period period = stall.period();
  const double overdue = seconds(stall.total);
  std::map<Culprit, double> silence;
  for (const Row* row : facts.rows(signals::responding))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0) silence[facts.server(*row->subject)];
  for (const Row* row : facts.rows(silent))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0)
      silence[facts.server(*row->subject)] += part_in(*row, seconds(row->total), period);
  Others others;
  const Culprit own = facts.server(*stall.subject);
  for (const auto& [server, time] : silence) {
    if (time < overdue / 3) {
      ++others.responding;
    } else if (!facts.same_broker(own, server)) {
      ++others.silent;
    }
  }
  return others;
}

/// The third longest silence of other servers at other times. A stall must stand out against that.
double usual_silence(Facts& facts, const Row& stall) {
  std::vector<double> lengths;
  for (const Row* row : facts.rows(silent))
    if (!row->period().touches(stall.period()) && !same_server(*row, stall)) lengths.push_back(seconds(row->total));
  std::ranges::sort(lengths, std::greater());
  return lengths.size() < 3 ? 0 : std::min(lengths[2], 1.0);
}

void add_replication_effects(Facts& facts, const Row& stall, Candidate& incident) {
  const RowList waits = facts.rows(signals::late_replicated, [&](const Row& row) {
    return row.period().overlap(stall.period()) >= seconds(stall.peak) / 2 && !same_broker(facts, row, stall) &&
           facts.same_cluster(row.subject->server, stall.subject->server);
  });
  if (waits.empty()) return;
  const Row all = joined(waits);
  incident.summary += " Requests that need replication (acks=all, commits) waited on other brokers too.";
  incident.evidence.push_back({all.peak_at, fmt::format("A request to another broker waited {} for replication.",
                                                        duration_text(seconds(all.peak)))});
}

/// Whether more than one stuck connection shows the silence.
bool is_whole_server(Facts& facts, const Row& silence, const Others& others) {
  if (silence.count >= 3 && (silence.value >= 2 || (others.responding > 0 && seconds(silence.peak) >= 5))) return true;
  const Culprit server = facts.server(*silence.subject);
  const RowList own_fetches = facts.rows(signals::pausing, [&](const Row& row) {
    return row.subject->number == server.broker && row.subject->host == host_of(server.address);
  });
  return covered(own_fetches, silence.period()) >= 0.7 * silence.period().length();
}

/// Adds the requests that waited on the broker's other listeners meanwhile, and returns their addresses.
std::set<std::string> add_other_listeners(const Facts& facts, const RowList& suspects, Row& stall) {
  std::set<std::string> listeners{stall.subject->server};
  for (const Row* row : suspects) {
    if (row->subject == stall.subject || row->period().overlap(stall.period()) <= 0 || !same_broker(facts, *row, stall))
      continue;
    listeners.insert(row->subject->server);
    stall.count += row->count;
    stall.value = saturated_sum(stall.value, row->value);
    stall.clients.merge(row->clients);
  }
  return listeners;
}

Candidate describe(Facts& facts, const RowList& silences, const RowList& suspects) {
  Row all = joined(silences);
  const Others others = compare_with_others(facts, all);
  Candidate incident = candidate("broker-stall", all);
  incident.culprit = facts.server(*all.subject);
  incident.servers = add_other_listeners(facts, suspects, all);
  const std::string name = facts.name_of(incident.culprit, true), longest = duration_text(seconds(all.peak));
  const std::string waited = plural(all.count, "request");
  incident.summary = silences.size() == 1
                         ? fmt::format("{} sent no response for {}; {} waited, and its connections stayed open.", name,
                                       longest, waited)
                         : fmt::format("{} stopped responding {} times, for up to {}; {} waited.", name,
                                       silences.size(), longest, waited);
  Row worst = **std::ranges::max_element(silences, {}, &Row::peak);
  add_other_listeners(facts, suspects, worst);
  incident.evidence.push_back({worst.peak_at, "The oldest request that waited."});
  if (worst.first != worst.peak_at) incident.evidence.push_back({worst.first, "Its last response before the silence."});
  if (!worst.open) incident.evidence.push_back({worst.last, "The silence ends."});
  add_replication_effects(facts, all, incident);
  add_affected(incident, all.clients);
  add_waiting_clients(facts, incident);
  incident.next =
      "Look at that server at this time: garbage collection pauses, disk latency, CPU throttling, swapping.";
  if (others.silent > 0 && others.responding == 0) {
    incident.doubt =
        "The other servers were silent too, so the cause may be something that they share, or the network at the "
        "capture point. A capture on the broker itself would settle it.";
  } else if (!is_whole_server(facts, worst, others)) {
    incident.doubt =
        "Few requests show it, so only their connections may have been stuck. A capture on the broker would show "
        "whether it served other clients.";
  }
  return incident;
}

struct ListenerStall {
  RowList silences;
  Row all;
};

/// Describes the stalls of one broker at one time once, by the listener that has the most applications.
void describe_by_broker(Facts& facts, std::vector<ListenerStall> stalls, const RowList& suspects,
                        std::vector<Candidate>& found) {
  sort_rows(stalls, std::greater(), [](const ListenerStall& s) { return s.all.period().length(); });
  for (auto first = stalls.begin(); first != stalls.end();) {
    const Row& longest = first->all;
    const auto end = std::stable_partition(first + 1, stalls.end(), [&](const ListenerStall& s) {
      return s.all.period().touches(longest.period()) && same_broker(facts, s.all, longest);
    });
    const auto chosen = std::ranges::max_element(first, end, {}, [&](const ListenerStall& s) {
      return std::tuple(s.all.period().length() >= 0.7 * longest.period().length(), s.all.clients.items().size(),
                        s.all.count);
    });
    found.push_back(describe(facts, chosen->silences, suspects));
    first = end;
  }
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  // Silence without acknowledgements is an outage or a network fault.
  RowList suspects = facts.suspects(silent, [](const Row& row) { return seconds(row.peak) >= 0.8; });
  std::erase_if(suspects, [&](const Row* row) {
    const RowList outages = facts.rows(signals::unreachable, [&](const Row& o) {
      return o.subject->name == "server" ? o.subject->host == host_of(row->subject->server) : same_server(o, *row);
    });
    return covered(outages, row->period()) >= row->period().length() / 2 || was_not_captured(facts, *row) ||
           was_throttling(facts, *row) || answered_elsewhere(facts, *row);
  });
  std::vector<ListenerStall> stalls;
  const auto same_listener = [](const Row& a, const Row& b) { return a.subject == b.subject; };
  for (const RowList& silences : bursts(suspects, 3 * second, same_listener)) {
    const Row all = joined(silences);
    const double usual = usual_silence(facts, all), overdue = seconds(all.total);
    const bool one_long = std::ranges::any_of(silences, [&](const Row* row) {
      return seconds(row->peak) >= 2 && seconds(row->total) >= std::max(1.5, 3 * usual);
    });
    const bool repeated = overdue >= std::max(4.0, 8 * usual) && overdue >= all.period().length() / 3;
    if (!one_long && !repeated) continue;
    const Others others = compare_with_others(facts, all);
    // Short pauses everywhere are an overloaded cluster, which slow_requests reports.
    if (others.silent > 0 && seconds(all.peak) < 5 && (!one_long || others.silent >= others.responding)) continue;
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
}  // namespace broker_stall_detail

const Detector broker_stall{start<broker_stall_detail::Watcher>,
                            broker_stall_detail::judge,
                            Fault::broker_stall,
                            Detector::Scope::server,
                            {broker_stall_detail::silent.name, signals::missing.name}};

}  // namespace kparse::analysis::incidents
