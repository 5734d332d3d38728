// SPDX-License-Identifier: MIT
// consumer-stopped: a consumer that was reading stops fetching, or stops committing, without leaving its group.
#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/api_key.h"
#include "model/estimates.h"
#include "model/offsets.h"
#include "model/tcp.h"
#include "render/human.h"
#include "render/sort_rows.h"

namespace kparse::analysis::incidents {
namespace consumer_stopped_detail {
namespace {

/// Subject: client_id, host, server. count: fetches. peak: the wait that they allow, in ns. value: 1 after an error, or
/// after it was sent to another replica. note: estimated_note, or nothing.
constexpr SignalType fetching{"fetching", 3 * second};
constexpr std::string_view estimated_note = "estimated";
/// Subject: client_id, host.
constexpr SignalType acknowledging{"acknowledging", 6 * second};
using signals::committing;
using signals::heartbeats;
using signals::leaving;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_fetched,
                 &Watcher::on_group_request, &Watcher::on_committed, &Watcher::on_side_closed);
    model.part<model::Estimates>().listen(this, &Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response);
  }

 private:
  /// The tracks of a connection's client.
  struct Tracks {
    model::Ref<Client> client;
    Slot fetching;
    std::vector<std::pair<model::Ref<model::Topic>, Slot>> receiving;  ///< A cache.
    bool redirected = false;  ///< To a follower (KIP-392), and it has got no records here since.
  };

  void on_request(const model::Requested& r) {
    if (Episode* const e = extend_fetching(r, &r.exchange)) ++e->count;
  }

  void on_response(const model::Responded& r) {
    counted_commit_ = false;
    // A share consumer has no offsets: it makes progress by acknowledging what it has acquired (KIP-932).
    if (r.api_key == api_key::share_acknowledge && r.client != nullptr)
      log_.extend(acknowledging, {.client_id = r.client->id, .host = r.client->host}, r.at, r.at);
    const bool topic_unknown = r.api_key == api_key::share_fetch || (r.exchange != nullptr && r.exchange->estimated);
    if (topic_unknown && r.has_records && r.client != nullptr)
      log_.extend(signals::receiving, {.client_id = r.client->id, .host = r.client->host}, r.at, r.at);
    Episode* const e = extend_fetching(r, r.exchange);
    if (e == nullptr) return;
    e->value = r.error != 0 || tracks_[r.connection].redirected ? 1 : 0;
    if (r.max_wait_ms >= 0) raise_peak(*e, r.max_wait_ms * millisecond, r.at);
    if (r.exchange->estimated) e->note = estimated_note;
  }

  // An encrypted LeaveGroup request cannot be recognised, and the next connection may be one that is decrypted.
  void on_side_closed(const model::SideClosed& r) {
    if (r.first && r.connection.estimated_exchange && r.client != nullptr && tracks_.find(r.connection) != nullptr)
      log_.extend(leaving, {.host = r.client->host}, r.at, r.at);
  }

  // A consumer whose Fetch is not answered has not stopped.
  void on_no_response(const model::NoResponse& r) {
    if (r.sure) extend_fetching(r, &r.exchange);
  }

  void on_fetched(const model::Fetched& f) {
    constexpr std::size_t max_cached = 64;
    const bool redirected = f.result.preferred_read_replica >= 0;
    Tracks* const tracks = f.result.record_bytes > 0 || redirected ? of_consumer(f, f.exchange) : nullptr;
    if (tracks == nullptr) return;
    tracks->redirected = redirected;
    if (redirected) return;
    const model::Topic* const topic = f.partition.topic;
    auto& cache = tracks->receiving;
    auto found = std::ranges::find_if(cache, [topic](const auto& entry) { return entry.first == topic; });
    if (found == cache.end()) {
      if (cache.size() == max_cached) cache.clear();
      found = cache.emplace(
          cache.end(), topic,
          log_.slot(signals::receiving, {.client_id = f.client->id, .host = f.client->host, .topic = topic->kept()}));
    }
    log_.extend(found->second, f.at, f.at).value = f.exchange->read_committed ? 1 : 0;
  }

  void on_group_request(const model::GroupRequest& r) {
    if (r.client != nullptr)
      ++log_.extend(model::leaves(r.call) ? leaving : heartbeats, member_of(r.group, *r.client, r), r.at, r.at).count;
  }

  void on_committed(const model::Committed& c) {
    if (c.consumer == nullptr || !c.commit.answered || c.commit.offset == c.previous ||
        std::exchange(counted_commit_, true))
      return;
    ++log_.extend(committing, member_of(*c.progress.group, *c.consumer, c), c.commit.at, c.at).count;
  }

  static Subject member_of(const model::Group& group, const Client& client, const model::Origin& origin) {
    return {.server = origin.server != nullptr ? origin.server->address : "",
            .client_id = client.id,
            .host = client.host,
            .name = group.name};
  }

  Tracks* of_consumer(const model::Origin& origin, const Exchange* x) {
    if (x == nullptr || (x->api_key != api_key::fetch && x->api_key != api_key::share_fetch) ||
        x->purpose != Purpose::application || origin.client == nullptr || origin.server == nullptr)
      return nullptr;
    Tracks& tracks = tracks_[origin.connection];
    if (tracks.client != origin.client)
      tracks = {
          origin.client,
          log_.slot(fetching,
                    {.server = origin.server->address, .client_id = origin.client->id, .host = origin.client->host}),
          {}};
    return &tracks;
  }

  Episode* extend_fetching(const model::Origin& origin, const Exchange* x) {
    Tracks* const tracks = of_consumer(origin, x);
    return tracks != nullptr ? &log_.extend(tracks->fetching, x->first, origin.at) : nullptr;
  }

  model::PerConnection<Tracks> tracks_{model_};
  bool counted_commit_ = false;
};

/// Everything that one client did.
struct Consumer {
  RowList fetches, receipts, beats, commits, acknowledgements;

  /// It then stands for all encrypted consumers of its host.
  [[nodiscard]] bool is_estimated() const {
    return std::ranges::any_of(fetches, [](const Row* row) { return row->note == estimated_note; });
  }
  /// Whether it sent heartbeats during most of the period, at whatever interval it uses.
  [[nodiscard]] bool is_alive(const Period& period) const {
    if (beats.empty()) return false;
    const Row all = joined(beats);
    const double interval =
        std::min(60.0, all.period().length() / static_cast<double>(std::max<std::uint64_t>(all.count, 2) - 1));
    const auto inside =
        std::ranges::count_if(beats, [&](const Row* row) { return period.contains(row->first.time_ns); });
    return covered(beats, period) + static_cast<double>(inside) * interval >= period.length() / 2;
  }
};

/// A time without fetches, or without progress in commits.
struct Stop {
  const Consumer* consumer = nullptr;
  Row gap;  ///< With the subject of the activity before it.
  bool fetches_go_on = false;
  bool repeats = false;              ///< The consumer spends much of its time in such gaps.
  std::optional<Stamp> rejoin = {};  ///< Where it joins its group again.
  bool taken_over = false;           ///< It ends with a rebalance.
};

/// The gaps of at least `least` seconds, unless they are the client's habit.
void add_stops(Facts& facts, const Consumer& consumer, RowList activity, double least, std::vector<Stop>& stops,
               bool fetches_go_on) {
  sort_rows(activity, {}, [](const Row* row) { return row->first.time_ns; });
  std::vector<Row> gaps;
  const Row* latest = activity.front();
  for (std::size_t i = 1; i <= activity.size(); ++i) {
    Row gap;
    gap.subject = latest->subject;
    gap.first = latest->last;
    gap.last.time_ns = facts.captured_around(gap.first.time_ns).to;
    gap.open = i == activity.size() || activity[i]->first.time_ns > gap.last.time_ns;
    if (!gap.open) gap.last = activity[i]->first;
    if (gap.period().length() > 0) gaps.push_back(gap);
    if (i < activity.size() && activity[i]->last.time_ns > latest->last.time_ns) latest = activity[i];
  }
  const double span =
      Period{activity.front()->first.time_ns,
             std::max(latest->last.time_ns, gaps.empty() ? latest->last.time_ns : gaps.back().last.time_ns)}
          .length();
  std::vector<double> lengths;
  lengths.reserve(gaps.size());
  for (const Row& gap : gaps) lengths.push_back(gap.period().length());
  std::ranges::sort(lengths, std::greater());
  std::vector<double> sums(lengths.size());
  std::partial_sum(lengths.begin(), lengths.end(), sums.begin());
  for (const Row& gap : gaps) {
    if (gap.period().length() < least) continue;
    // A batch job rests for much of the time, in gaps of a similar length.
    const auto similar = std::ranges::upper_bound(lengths, gap.period().length() / 3, std::greater()) - lengths.begin();
    const bool repeats = similar >= 2 && sums[static_cast<std::size_t>(similar) - 1] >= 0.4 * span;
    if (!repeats || similar < 3)
      stops.push_back({.consumer = &consumer, .gap = gap, .fetches_go_on = fetches_go_on, .repeats = repeats});
  }
}

bool any_in(const RowList& rows, const Period& period) {
  return std::ranges::any_of(rows, [&](const Row* row) { return row->period().touches(period); });
}

void find_stops(Facts& facts, const Consumer& consumer, std::vector<Stop>& stops) {
  if (consumer.fetches.empty() || consumer.receipts.empty()) return;
  // A client without a group that never read for long is a job that has finished, such as the restore of a changelog.
  const auto is_brief = [](const Row* row) { return row->last.time_ns - row->first.time_ns < fetching.join_ns; };
  if (consumer.beats.empty() && consumer.commits.empty() && std::ranges::all_of(consumer.fetches, is_brief)) return;
  add_stops(facts, consumer, consumer.fetches, std::max(10.0, 4 * seconds(joined(consumer.fetches).peak)), stops,
            false);
  // A few lost commits would look like none.
  const double least = facts.drops_packets() ? 20 : 15;
  if (consumer.commits.empty() || joined(consumer.commits).count < 4) return;
  // A client that prefetches goes on fetching while its application hangs.
  std::vector<Stop> without_commits;
  add_stops(facts, consumer, consumer.commits, least, without_commits, true);
  facts.keep_largest(without_commits, [](const Stop& stop) { return stop.gap.period().length(); });
  for (const Stop& stop : without_commits) {
    const Period period = stop.gap.period();
    if (covered(consumer.receipts, period) >= 0.6 * period.length() && consumer.is_alive(period)) stops.push_back(stop);
  }
}

/// Shortens the stop to when the group gave its partitions to others. False if it has an ordinary explanation.
bool is_unexplained(Facts& facts, Stop& stop, const std::string& group) {
  const Consumer& consumer = *stop.consumer;
  Row& gap = stop.gap;
  const Period beginning = Period{gap.first.time_ns, gap.first.time_ns}.widened(2 * second, 3 * second);
  const bool alive = consumer.is_alive(gap.period());
  for (const Row* row : facts.rows(signals::rebalancing)) {
    if (group.empty() || row->subject->name != group) continue;
    // A dead member takes no part in a rebalance, even if one begins at once.
    const std::string& name = gap.subject->client_id.empty() ? gap.subject->host : gap.subject->client_id;
    const bool takes_part = has_client(*row, name);
    if (row->period().touches(beginning) && (takes_part || alive)) return false;
    if (row->last.time_ns > beginning.to && row->last.time_ns < gap.last.time_ns && (!alive || takes_part)) {
      gap.last = row->last;
      gap.open = false;
      stop.taken_over = true;
      if (takes_part) stop.rejoin = row->first;
    }
  }
  if (gap.period().length() < (alive ? 8 : 5)) return false;
  if (stop.fetches_go_on) return true;
  // It is working through what it has fetched, or fetches from brokers that the capture does not have.
  const Period later_half = gap.period().widened(-(gap.last.time_ns - gap.first.time_ns) / 2, -2 * second);
  if (any_in(consumer.commits, later_half) || any_in(consumer.acknowledgements, later_half)) return false;
  // After an error such as NOT_LEADER_OR_FOLLOWER it has turned to another broker.
  return std::ranges::any_of(consumer.fetches,
                             [&](const Row* row) { return beginning.contains(row->last.time_ns) && row->value != 1; });
}

std::string group_of(const Consumer& consumer) {
  for (const RowList* rows : {&consumer.commits, &consumer.beats})
    if (!rows->empty()) return rows->front()->subject->name;
  return {};
}

/// Whether it had something to read: its topics got records meanwhile, or it was getting some steadily until it
/// stopped.
bool had_work(Facts& facts, const Stop& stop, bool member) {
  const Period period = stop.gap.period();
  std::set<std::string> topics;
  for (const Row* row : stop.consumer->receipts) {
    if (row->first.time_ns > period.from) continue;
    if (member && row->period().length() >= 5 && row->last.time_ns >= period.widened(2 * second, 0).from) return true;
    topics.insert(facts.topic(*row->subject).shown());
  }
  const RowList writes = facts.rows(signals::written, [&](const Row& row) {
    return row.period().touches(period) && topics.contains(facts.topic(*row.subject).shown());
  });
  return covered(writes, period) >= period.length() / 2;
}

Candidate describe(Facts& facts, const Stop& stop, const std::string& group) {
  const Subject& who = *stop.gap.subject;
  const Period period = stop.gap.period();
  Candidate incident = candidate("consumer-stopped", stop.gap);
  incident.culprit = {.address = who.host, .client_id = who.client_id, .group = group};
  incident.hosts = {who.host};
  for (const Row* row : stop.consumer->fetches)
    if (row->period().touches(Period{period.from, period.from}.widened(60 * second, 0)))
      incident.servers.insert(row->subject->server);
  for (const Row* row : stop.consumer->beats)
    if (row->period().touches(period.widened(10 * second, 0))) incident.coordinators.insert(row->subject->server);
  incident.affected = {who.client_id.empty() ? who.host : who.client_id};
  // While it is joining again, its heartbeats say nothing about why it stopped.
  const Period before_rejoin{period.from, stop.rejoin ? stop.rejoin->time_ns : period.to};
  const bool rejoins_soon = stop.rejoin && before_rejoin.length() < 8;
  const bool alive = stop.consumer->is_alive(before_rejoin.widened(0, -1));
  const RowList waits = facts.rows(signals::late_replicated, [&](const Row& row) {
    return incident.coordinators.contains(row.subject->server) && has_client(row, incident.affected.front());
  });
  incident.waited = rejoins_soon || covered(waits, period) >= period.length() / 2;
  const bool member = any_in(stop.consumer->beats, Period{period.from, period.from}.widened(10 * second, 0));
  incident.summary = fmt::format(
      "{}{} {} for {}.",
      who.client_id.empty() ? "A consumer at " + who.host : "Consumer " + client_name(who.client_id, who.host),
      group.empty() ? "" : " of group " + group,
      stop.fetches_go_on ? "kept fetching records, but its committed offsets did not advance" : "fetched nothing",
      duration_text(period.length()));
  if (rejoins_soon) {
    incident.summary += " For most of that time it was joining its group again.";
    incident.next = "See why the group rebalanced, and which member it waited for (kparse groups).";
  } else if (alive) {
    incident.summary += " Its heartbeats continued, so it is paused or its application is stuck.";
    incident.next = "Take a thread dump of that application, and look for calls of pause().";
  } else {
    if (member)
      incident.summary += " Its heartbeats stopped too, and it did not leave the group: it died, froze or was cut off.";
    incident.next = "Check whether that process was running: a crash, the kernel's OOM killer, an eviction.";
  }
  if (const timeline::PartitionLag* const lag = facts.worst_lag(
          period, [&](const timeline::PartitionLag& l) { return l.group == group && l.client_id == who.client_id; })) {
    incident.summary += fmt::format(" It fell {} behind on {}.",
                                    plural(static_cast<std::uint64_t>(lag->peak), "record"), facts.partition_of(*lag));
  }
  incident.evidence.push_back(
      {stop.gap.first, stop.fetches_go_on ? "Its last commit that advances an offset." : "Its last fetch ends."});
  const char* const resumption = stop.fetches_go_on ? "Its committed offsets advance again." : "It fetches again.";
  if (!stop.gap.open)
    incident.evidence.push_back({stop.gap.last, stop.taken_over ? "Its group completes a rebalance." : resumption});
  if (stop.consumer->is_estimated()) {
    incident.summary += " Its connections stayed open.";
    incident.next = "Take a thread dump of that application, and look for calls of pause().";
  }
  if (lacks_traffic(facts, who, period)) {
    incident.doubt =
        "The capture lacks bytes of its connections in that time. One without dropped packets would settle it.";
  } else if (stop.consumer->is_estimated()) {
    incident.doubt = "It may have been paused, or lost its partitions in a rebalance. A key log would settle it.";
  } else if (rejoins_soon) {
    incident.doubt = "It may have restarted, or lost its coordinator. Its log would settle it.";
  } else if (stop.repeats) {
    incident.doubt = "It pauses for much of the capture, as a batch job would. A longer capture would settle it.";
  } else if (!member || !facts.complete(fetching)) {
    incident.doubt =
        "The capture does not have its group's coordinator, so it may have left, or got other partitions in a "
        "rebalance. A capture on the consumer's host would settle it.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  std::map<std::pair<std::string_view, std::string_view>, Consumer> consumers;
  const std::pair<const SignalType&, RowList Consumer::*> parts[] = {{fetching, &Consumer::fetches},
                                                                     {signals::receiving, &Consumer::receipts},
                                                                     {heartbeats, &Consumer::beats},
                                                                     {acknowledging, &Consumer::acknowledgements},
                                                                     {committing, &Consumer::commits}};
  for (const auto& [type, list] : parts)
    for (const Row* row : facts.rows(type))
      (consumers[{row->subject->client_id, row->subject->host}].*list).push_back(row);
  std::vector<Stop> stops;
  for (const auto& [key, consumer] : consumers) find_stops(facts, consumer, stops);
  // Most stops are orderly exits, and must not count towards the limit.
  std::erase_if(stops, [&](const Stop& stop) {
    const std::int64_t since_ns = stop.gap.first.time_ns;
    return facts.client_has(leaving, *stop.gap.subject, Period{since_ns, since_ns}.widened(2 * second, 5 * second));
  });
  facts.keep_largest(stops, [](const Stop& stop) { return stop.gap.period().length(); });
  std::vector<const Stop*> reported;
  for (Stop& stop : stops) {
    const std::string group = group_of(*stop.consumer);
    const bool estimated = stop.consumer->is_estimated();
    // Without keys, a follower looks like a consumer.
    const std::string& host = stop.gap.subject->host;
    if (estimated && !is_loopback(host) && !facts.on_host(host).address.empty()) continue;
    if (!is_unexplained(facts, stop, group) || !had_work(facts, stop, !group.empty() || estimated)) continue;
    // If nothing else was seen either, it is the capture that stopped.
    const Period period = stop.gap.period();
    if (lacks_traffic(facts, *stop.gap.subject, period) &&
        covered(facts.rows(signals::responding), period) < period.length() / 4)
      continue;
    const auto same = [&](const Stop* other) {
      return other->consumer == stop.consumer && other->gap.period().overlap(stop.gap.period()) > 0;
    };
    if (std::ranges::any_of(reported, same)) continue;
    reported.push_back(&stop);
    found.push_back(describe(facts, stop, group));
  }
}

}  // namespace
}  // namespace consumer_stopped_detail

const Detector consumer_stopped{start<consumer_stopped_detail::Watcher>, consumer_stopped_detail::judge,
                                Fault::stopped_consumer};

}  // namespace kparse::analysis::incidents
