// SPDX-License-Identifier: MIT
// broker-stall: a server keeps its connections open, but sends nothing while requests wait that it could answer alone.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/analysis/packet.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace broker_stall_detail {
namespace {

/// Subject: server. count: waiting requests. total: time overdue in ns. peak_at: the oldest request. peak: the length
/// of the longest silence in ns. value: connections.
constexpr SignalType silent{"silent", 0, 2 * second};
constexpr std::int64_t least_overdue = 400 * millisecond;
/// Bounds the work for each silence.
constexpr std::size_t max_examined = 1'024;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) { model.listen(this, &Watcher::on_no_response); }

  void begin_request(const ConversationInfo& /*c*/, const Request& /*request*/) override {
    if (server() == nullptr || seen_.connection->outstanding.awaited().size() != 1) return;
    State& state = servers_[*server()];
    state.server = server();
    state.links.try_emplace(seen_.connection->number, seen_.connection);
  }
  // Any data counts, so that a large response on a slow link is no silence.
  void on_segment(const ConversationInfo& c, const SegmentSeen& s) override {
    const model::Connection* const link = followed();
    if (link == nullptr || link->to == nullptr || s.duplicate) return;
    const bool data = s.length > 0 && !s.keepalive;
    if (from_server(c, s) && (data || s.has(SegmentSeen::fin) || s.has(SegmentSeen::rst))) {
      show_life(servers_[*link->to]);
    } else if (!from_server(c, s) && s.window == 0 && s.flags == SegmentSeen::ack) {
      // The client does not read, so the server cannot respond.
      servers_[*link->to].links.erase(link->number);
    }
  }
  void begin_response(const ConversationInfo& /*c*/, const Response& /*response*/) override {
    if (server() == nullptr) return;
    State& state = servers_[*server()];
    if (seen_.exchange != nullptr && is_quiet(state)) add_request(state.given_up, *seen_.connection, *seen_.exchange);
    show_life(state);
  }
  // Clients time out and reconnect while the silence goes on.
  void on_no_response(const model::NoResponse& r) {
    if (r.server == nullptr) return;
    State& state = servers_[*r.server];
    if (is_quiet(state) && state.links.contains(r.connection.number))
      add_request(state.given_up, r.connection, r.exchange);
  }

  void on_gap(const ConversationInfo& /*c*/, const Gap& gap) override {
    const model::Connection* const link = followed();
    if (gap.cut || link == nullptr || link->to == nullptr || link->from == nullptr) return;
    Stamp since = gap.at;
    since.time_ns = link->free_ns;
    if (since.time_ns == model::never_ns || gap.at.time_ns - since.time_ns < least_overdue) return;
    Episode& e = log_.extend(signals::missing,
                             {.server = link->to->address, .client_id = link->from->id, .host = link->from->host},
                             since, gap.at);
    e.total = e.last.time_ns - e.first.time_ns;
    ++e.count;
  }
  void on_close(const ConversationInfo& /*c*/, Stamp /*at*/) override {
    if (const model::Connection* const link = followed(); link != nullptr && link->to != nullptr)
      servers_[*link->to].links.erase(link->number);
  }
  void add_unfinished(Log& copy) const override {
    servers_.each([&](const Server& /*server*/, const State& state) { record(copy, state, true); });
  }

 private:
  struct Waiting {
    Episode episode;
    std::int64_t due_ns = capture::max_time_ns;  ///< Of the first request that needs nobody else.
    std::uint64_t last_link = 0;
  };
  struct State {
    const Server* server = nullptr;
    Stamp life;                                               ///< The last packet with data from the server.
    std::map<std::uint64_t, const model::Connection*> links;  ///< Those that have had a request.
    Waiting given_up;                                         ///< The requests since then that are no longer pending.
  };

  [[nodiscard]] bool is_quiet(const State& state) const noexcept {
    return state.life.packet == 0 || seen_.now.time_ns - state.life.time_ns >= least_overdue;
  }

  void add_request(Waiting& waiting, const model::Connection& link, const Exchange& request) const {
    if (!seen_.is_sure(link, request)) return;
    Episode& e = waiting.episode;
    if (e.count == 0 || request.first.time_ns < e.peak_at.time_ns) e.peak_at = request.first;
    if (e.count == 0 || waiting.last_link != link.number) {
      e.value = std::max<std::int64_t>(e.value, 0) + 1;
      if (request.needs == Needs::nothing) waiting.due_ns = std::min(waiting.due_ns, link.due_ns(request));
    }
    ++e.count;
    e.last = seen_.now;
    waiting.last_link = link.number;
    if (link.from != nullptr && request.purpose == Purpose::application) e.clients.add(link.from->name());
  }

  void record(Log& log, const State& state, bool open) const {
    if (state.server == nullptr || !is_quiet(state)) return;
    Waiting waiting = state.given_up;
    std::size_t examined = 0;
    for (const auto& [number, link] : state.links) {
      if (++examined > max_examined) break;
      const Exchange* const oldest =
          link->outstanding.awaited().empty() ? nullptr : link->outstanding.awaited().front();
      if (oldest == nullptr || !seen_.is_sure(*link, *oldest)) continue;
      add_request(waiting, *link, *oldest);
      waiting.episode.count += link->outstanding.awaited().size() - 1;
    }
    Episode& e = waiting.episode;
    if (e.count == 0) return;
    e.first = state.life.packet != 0 && state.life.time_ns > e.peak_at.time_ns ? state.life : e.peak_at;
    e.total = e.last.time_ns - std::max(waiting.due_ns, e.first.time_ns);
    e.peak = e.last.time_ns - e.first.time_ns;
    e.open = open;
    if (e.total >= least_overdue) log.add(silent, {.server = state.server->address}, e);
  }

  void show_life(State& state) {
    if (is_quiet(state)) {
      record(log_, state, false);
      state.given_up = {};
    }
    state.life = seen_.now;
  }

  model::Slot<Server, State> servers_{model_};
};

bool same_server(const Row& a, const Row& b) { return a.subject->server == b.subject->server; }

/// One lost packet does not disprove a silence that many connections show.
bool was_not_captured(Facts& facts, const Row& silence) {
  const RowList gaps = facts.rows(signals::missing, [&](const Row& row) {
    return same_server(row, silence) && row.period().overlap(silence.period()) >= silence.period().length() / 2;
  });
  return !gaps.empty() && 2 * static_cast<double>(joined(gaps).count) >= static_cast<double>(silence.value);
}

/// How the other servers did meanwhile.
struct Others {
  std::size_t responding = 0, silent = 0;
};

Others compare_with_others(Facts& facts, const Row& stall) {
  const Period period = stall.period();
  const double overdue = seconds(stall.total);
  std::map<std::string_view, double> silence;
  for (const Row* row : facts.rows(signals::responding))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0) silence[row->subject->server];
  for (const Row* row : facts.rows(silent))
    if (!same_server(*row, stall) && row->period().overlap(period) > 0)
      silence[row->subject->server] += part_in(*row, seconds(row->total), period);
  Others others;
  for (const auto& [server, time] : silence) ++(time >= overdue / 3 ? others.silent : others.responding);
  return others;
}

/// The third longest silence of other servers at other times. A stall must stand out against that.
double usual_silence(Facts& facts, const Row& stall) {
  std::vector<double> lengths;
  for (const Row* row : facts.rows(silent))
    if (!same_server(*row, stall) && !row->period().touches(stall.period())) lengths.push_back(seconds(row->total));
  std::ranges::sort(lengths, std::greater());
  return lengths.size() < 3 ? 0 : std::min(lengths[2], 1.0);
}

void add_replication_effects(Facts& facts, const Row& stall, Candidate& incident) {
  const RowList waits = facts.rows(signals::late_replicated, [&](const Row& row) {
    return !same_server(row, stall) && row.period().overlap(stall.period()) >= seconds(stall.peak) / 2;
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
  const Culprit server = facts.server(silence.subject->server);
  const RowList own_fetches = facts.rows(signals::pausing, [&](const Row& row) {
    return row.subject->number == server.broker && row.subject->host == host_of(server.address);
  });
  return covered(own_fetches, silence.period()) >= 0.7 * silence.period().length();
}

Candidate describe(Facts& facts, const RowList& silences, const Others& others) {
  const Row all = joined(silences);
  Candidate incident = candidate("broker-stall", all);
  incident.culprit = facts.server(all.subject->server);
  incident.servers = {all.subject->server};
  const std::string name = facts.name_of(incident.culprit, true), longest = duration_text(seconds(all.peak));
  const std::string waited = plural(all.count, "request");
  incident.summary = silences.size() == 1
                         ? fmt::format("{} sent no response for {}; {} waited, and its connections stayed open.", name,
                                       longest, waited)
                         : fmt::format("{} stopped responding {} times, for up to {}; {} waited.", name,
                                       silences.size(), longest, waited);
  const Row& worst = **std::ranges::max_element(silences, {}, &Row::peak);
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

void judge(Facts& facts, std::vector<Candidate>& found) {
  // Silence without acknowledgements is an outage or a network fault.
  RowList suspects = facts.suspects(silent, [](const Row& row) { return seconds(row.peak) >= 0.8; });
  std::erase_if(suspects, [&](const Row* row) {
    const RowList outages = facts.rows(signals::unreachable, [&](const Row& o) { return same_server(o, *row); });
    return covered(outages, row->period()) >= row->period().length() / 2 || was_not_captured(facts, *row);
  });
  for (const RowList& silences : bursts(suspects, 3 * second, same_server)) {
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
    found.push_back(describe(facts, silences, others));
  }
}

}  // namespace
}  // namespace broker_stall_detail

const Detector broker_stall{start<broker_stall_detail::Watcher>,
                            broker_stall_detail::judge,
                            Detector::Scope::server,
                            {broker_stall_detail::silent.name, signals::missing.name}};

}  // namespace kparse::analysis::incidents
