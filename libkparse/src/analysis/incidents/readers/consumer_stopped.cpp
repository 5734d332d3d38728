// SPDX-License-Identifier: MIT
// consumer-stopped: a consumer that was reading stops fetching, or stops committing, without leaving its group. It must
// have had records to read, and neither a rebalance nor its regular pauses may explain the stop.
// Consumers with the same client id on one host count as one.
#include <numeric>
#include <tuple>

#include "analysis/incidents/detector.h"
#include "kparse/api_key.h"
#include "model/consumers/offsets.h"
#include "model/network/estimates.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::consumer_stopped {
namespace {

constexpr double least_stop_s = 10.0;  ///< Working through fetched records explains a shorter time without fetches,
constexpr int least_missed_polls = 4;  ///< and so does a long fetch.max.wait.ms.
constexpr double least_commit_stop_s = 15;        ///< Three automatic commits.
constexpr double least_lossy_commit_stop_s = 20;  ///< One more, since a capture that drops packets loses commits.
constexpr int least_commits = 4;                  ///< Fewer do not show that the consumer commits regularly.
constexpr double least_receiving_share = 0.6;     ///< With records for less of the time, it may have little to commit.
constexpr double least_live_stop_s = 8;           ///< A stop that a rebalance ends must still be longer than a rejoin.
constexpr double least_dead_stop_s = 5;  ///< The same without heartbeats: just below the least session timeout.
constexpr int similar_factor = 3;        ///< A batch job rests in gaps whose lengths differ by less than this,
constexpr double habit_share = 0.4;      ///< and which fill this share of its time.
constexpr double steady_reading_s = 5;   ///< A consumer that got records for this long would have got more.
constexpr std::int64_t heartbeat_time = 3 * second;     ///< A member learns of a rebalance with its next heartbeat.
constexpr std::int64_t member_time = 10 * second;       ///< A member has sent a few heartbeats within this time.
constexpr std::int64_t closing_time = 5 * second;       ///< A consumer that shuts down commits first, and then leaves.
constexpr std::int64_t longest_interval = 60 * second;  ///< Older fetches and heartbeats say little about the present.

/// Subject: client_id, host, server.
struct Fetches {
  std::uint64_t requests = 0;
  Peak max_wait_ns;
  enum Outcome : std::int64_t { unknown = -1, served, sent_away } outcome = unknown;  ///< By an error or to a follower.
  bool estimated = false;
  void map(auto as) { as.counter(requests).maximum(max_wait_ns).newest(outcome).label(estimated, {"", "estimated"}); }
};
constexpr SignalType<Fetches> fetching{"fetching", 3 * second};
/// A share consumer acknowledges records. Subject: client_id, host.
constexpr SignalType<Presence> acknowledging{"acknowledging", 6 * second};
using signals::committing, signals::heartbeats, signals::leaving, signals::Receipt;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response, &Watcher::on_fetched,
                 &Watcher::on_group_request, &Watcher::on_committed, &Watcher::on_side_closed>(this);
    model.part<model::Estimates>().listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_no_response>(this);
  }

 private:
  /// The tracks of a connection's client.
  struct Tracks {
    model::Ref<Client> client;
    TrackOf<Fetches> fetching;
    std::vector<std::pair<model::Ref<model::Topic>, TrackOf<Receipt>>> receiving;  ///< A cache.
    bool redirected = false;  ///< To a follower (KIP-392), and it has got no records here since.
  };

  void on_request(const model::Requested& r) {
    if (const Tracks* const tracks = of_consumer(r, &r.exchange))
      ++log_.extend(tracks->fetching, r.exchange.first, r.at)->requests;
  }

  void on_response(const model::Responded& r) {
    counted_commit_ = false;
    // A share consumer has no offsets: it makes progress by acknowledging what it has acquired (KIP-932).
    if (r.api_key == api_key::share_acknowledge && r.client != nullptr)
      log_.extend(acknowledging, about(*r.client), r.at, r.at);
    const bool topic_unknown = r.api_key == api_key::share_fetch || (r.exchange != nullptr && r.exchange->estimated);
    if (topic_unknown && r.has_records && r.client != nullptr)
      log_.extend(signals::receiving, about(*r.client), r.at, r.at);
    const Tracks* const tracks = of_consumer(r, r.exchange);
    if (tracks == nullptr) return;
    auto e = log_.extend(tracks->fetching, r.exchange->first, r.at);
    e.outcome = r.error != 0 || tracks->redirected ? Fetches::sent_away : Fetches::served;
    if (r.max_wait_ms >= 0) e.max_wait_ns.raise(r.max_wait_ms * millisecond, r.at);
    if (r.exchange->estimated) e.estimated = true;
  }

  // Take the close of an encrypted consumer's connection for leaving, since its LeaveGroup cannot be recognised.
  void on_side_closed(const model::SideClosed& r) {
    if (r.first && r.connection.estimated_exchange && r.client != nullptr && tracks_.find(r.connection) != nullptr)
      log_.extend(leaving, {.host = r.client->host}, r.at, r.at);
  }

  // A consumer whose Fetch is not answered has not stopped.
  void on_no_response(const model::NoResponse& r) {
    if (const Tracks* const tracks = r.sure ? of_consumer(r, &r.exchange) : nullptr)
      log_.extend(tracks->fetching, r.exchange.first, r.at);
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
          log_.track(signals::receiving, {.client_id = f.client->id, .host = f.client->host, .topic = topic->kept()}));
    }
    log_.extend(found->second, f.at, f.at)->isolation =
        f.exchange->read_committed ? Receipt::read_committed : Receipt::read_uncommitted;
  }

  void on_group_request(const model::GroupRequest& r) {
    if (r.client != nullptr)
      ++log_.extend(model::leaves(r.call) ? leaving : heartbeats, member_of(r.group, *r.client, r), r.at, r.at)->times;
  }

  void on_committed(const model::Committed& c) {
    if (c.consumer == nullptr || !c.commit.answered || c.commit.offset == c.previous ||
        std::exchange(counted_commit_, true))
      return;
    ++log_.extend(committing, member_of(*c.progress.group, *c.consumer, c), c.commit.at, c.at)->times;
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
      tracks = {origin.client, log_.track(fetching, about(*origin.client, origin.server)), {}};
    return &tracks;
  }

  model::PerConnection<Tracks> tracks_{model_};
  bool counted_commit_ = false;
};

/// Everything that one client did.
struct Consumer {
  RowList<Fetches> fetches;
  RowList<Occurrences> beats, commits;
  AnyRows receipts, acknowledgements;

  /// An estimated consumer stands for all encrypted consumers of its host.
  [[nodiscard]] bool is_estimated() const { return std::ranges::any_of(fetches, &Fetches::estimated); }
  /// Whether it sent heartbeats during most of the period, at whatever interval it uses.
  [[nodiscard]] bool is_alive(const Period& period) const {
    if (beats.empty()) return false;
    const auto all = joined(beats);
    const double interval = std::min(seconds(longest_interval),
                                     all.length() / static_cast<double>(std::max<std::uint64_t>(all.times, 2) - 1));
    const auto inside =
        std::ranges::count_if(beats, [&](const auto* row) { return period.contains(row->first.time_ns); });
    return covered(beats, period) + static_cast<double>(inside) * interval >= period.length() / 2;
  }
};

/// A time without fetches, or without progress in commits.
struct Stop {
  const Consumer* consumer = nullptr;
  AnyRow gap;  ///< With the subject of the activity before it.
  bool fetches_go_on = false;
  bool repeats = false;              ///< The consumer spends much of its time in such gaps.
  std::optional<Stamp> rejoin = {};  ///< Where it joins its group again.
  bool taken_over = false;           ///< It ends with a rebalance.
};

/// The gaps of at least `least` seconds, unless they are the client's habit.
void add_stops(Facts& facts, const Consumer& consumer, AnyRows activity, double least, std::vector<Stop>& stops,
               bool fetches_go_on) {
  sort_rows(activity, {}, [](const auto* row) { return row->first.time_ns; });
  std::vector<AnyRow> gaps;
  const AnyRow* latest = activity.front();
  for (std::size_t i = 1; i <= activity.size(); ++i) {
    AnyRow gap;
    gap.subject = latest->subject;
    gap.first = latest->last;
    gap.last.time_ns = facts.captured_around(gap.first.time_ns).to;
    gap.open = i == activity.size() || activity[i]->first.time_ns > gap.last.time_ns;
    if (!gap.open) gap.last = activity[i]->first;
    if (gap.length() > 0) gaps.push_back(gap);
    if (i < activity.size() && activity[i]->last.time_ns > latest->last.time_ns) latest = activity[i];
  }
  const double span =
      Period{activity.front()->first.time_ns,
             std::max(latest->last.time_ns, gaps.empty() ? latest->last.time_ns : gaps.back().last.time_ns)}
          .length();
  std::vector<double> lengths;
  lengths.reserve(gaps.size());
  for (const auto& gap : gaps) lengths.push_back(gap.length());
  std::ranges::sort(lengths, std::greater());
  std::vector<double> sums(lengths.size());
  std::partial_sum(lengths.begin(), lengths.end(), sums.begin());
  // The capture may have cut the rests before and after a pause.
  const std::int64_t begun_ns = activity.front()->first.time_ns;
  const double before =
      consumer.beats.empty() ? 0 : Period{std::min(joined(consumer.beats).first.time_ns, begun_ns), begun_ns}.length();
  const double after = !gaps.empty() && gaps.back().open ? gaps.back().length() : 0;
  for (const auto& gap : gaps) {
    if (gap.length() < least) continue;
    const bool rests =
        !gap.open && std::min(before, after) >= seconds(one_poll) && before + after >= gap.length() / similar_factor;
    const auto similar =
        std::ranges::upper_bound(lengths, gap.length() / similar_factor, std::greater()) - lengths.begin();
    const bool repeats = similar >= 2 && sums[static_cast<std::size_t>(similar) - 1] >= habit_share * span;
    if (!repeats || similar < least_repeats)
      stops.push_back({.consumer = &consumer, .gap = gap, .fetches_go_on = fetches_go_on, .repeats = repeats || rests});
  }
}

void find_stops(Facts& facts, const Consumer& consumer, std::vector<Stop>& stops) {
  if (consumer.fetches.empty() || consumer.receipts.empty()) return;
  // A client without a group that never read for long is a job that has finished, such as the restore of a changelog.
  const auto is_brief = [](const auto* row) { return row->last.time_ns - row->first.time_ns < fetching.join_ns; };
  if (consumer.beats.empty() && consumer.commits.empty() && std::ranges::all_of(consumer.fetches, is_brief)) return;
  add_stops(facts, consumer, consumer.fetches,
            std::max(least_stop_s, least_missed_polls * seconds(joined(consumer.fetches).max_wait_ns)), stops, false);
  const double least = facts.drops_packets() ? least_lossy_commit_stop_s : least_commit_stop_s;
  if (consumer.commits.empty() || joined(consumer.commits).times < least_commits) return;
  // Look for gaps in the commits too, since a client that prefetches goes on fetching while its application hangs.
  std::vector<Stop> without_commits;
  add_stops(facts, consumer, consumer.commits, least, without_commits, true);
  facts.keep_largest(without_commits, [](const Stop& stop) { return stop.gap.length(); });
  for (const Stop& stop : without_commits) {
    const Period period = stop.gap.period();
    if (covered(consumer.receipts, period) >= least_receiving_share * period.length() && consumer.is_alive(period))
      stops.push_back(stop);
  }
}

/// Shortens the stop to when the group gave its partitions to others. False if it has an ordinary explanation.
bool is_unexplained(Facts& facts, Stop& stop, const std::string& group) {
  const Consumer& consumer = *stop.consumer;
  auto& gap = stop.gap;
  const Period beginning = instant(gap.first.time_ns).widened(same_moment, heartbeat_time);
  const bool alive = consumer.is_alive(gap.period());
  for (const auto* row : facts.rows(signals::rebalancing)) {
    if (group.empty() || row->subject->name != group) continue;
    // A dead member takes no part in a rebalance, even if one begins at once.
    const bool takes_part = row->clients.may_contain(id_or_host(*gap.subject));
    if (row->period().touches(beginning) && (takes_part || alive)) return false;
    if (row->last.time_ns > beginning.to && row->last.time_ns < gap.last.time_ns && (!alive || takes_part)) {
      gap.last = row->last;
      gap.open = false;
      stop.taken_over = true;
      if (takes_part) stop.rejoin = row->first;
    }
  }
  if (gap.length() < (alive ? least_live_stop_s : least_dead_stop_s)) return false;
  if (stop.fetches_go_on) return true;
  // A consumer that still commits is working through fetched records, or fetches from brokers outside the capture.
  const Period later_half = gap.period().later_half().widened(0, -same_moment);
  if (any_touches(consumer.commits, later_half) || any_touches(consumer.acknowledgements, later_half)) return false;
  // If all its last fetches failed, as with NOT_LEADER_OR_FOLLOWER, the consumer has turned to another broker.
  return std::ranges::any_of(consumer.fetches, [&](const auto* row) {
    return beginning.contains(row->last.time_ns) && row->outcome != Fetches::sent_away;
  });
}

std::string group_of(const Consumer& consumer) {
  for (const auto* rows : {&consumer.commits, &consumer.beats})
    if (!rows->empty()) return rows->front()->subject->name;
  return {};
}

/// Whether the consumer's topics got records meanwhile, or it was a member that got some steadily until it stopped.
bool had_work(Facts& facts, const Stop& stop, bool member) {
  const Period period = stop.gap.period();
  std::set<std::string> topics;
  for (const auto* row : stop.consumer->receipts) {
    if (row->first.time_ns > period.from) continue;
    if (member && row->length() >= steady_reading_s && row->last.time_ns >= period.widened(same_moment, 0).from)
      return true;
    topics.insert(facts.topic(*row->subject).shown());
  }
  const auto writes = facts.rows(signals::written, [&](const auto& row) {
    return row.period().touches(period) && topics.contains(facts.topic(*row.subject).shown());
  });
  return cover_half_of(writes, period);
}

Candidate describe(Facts& facts, const Stop& stop, const std::string& group) {
  const Subject& who = *stop.gap.subject;
  const Period period = stop.gap.period();
  Candidate incident = about_clients(facts, "consumer-stopped", {&stop.gap});
  incident.culprit.group = group;
  if (!group.empty()) incident.groups = {group};
  incident.only_these_groups = true;
  incident.servers.clear();
  for (const auto* row : stop.consumer->fetches)
    if (row->period().touches(instant(period.from).widened(longest_interval, 0)))
      incident.servers.insert(row->subject->server);
  for (const auto* row : stop.consumer->beats)
    if (row->period().touches(period.widened(member_time, 0))) incident.coordinators.insert(row->subject->server);
  // While it is joining again, its heartbeats say nothing about why it stopped.
  const Period before_rejoin{period.from, stop.rejoin ? stop.rejoin->time_ns : period.to};
  const bool rejoins_soon = stop.rejoin && before_rejoin.length() < least_live_stop_s;
  const bool alive = stop.consumer->is_alive(before_rejoin.widened(0, -1));
  const auto waits = facts.rows(signals::late_replicated, [&](const auto& row) {
    return incident.coordinators.contains(row.subject->server) && row.clients.may_contain(incident.affected.front());
  });
  incident.waited = rejoins_soon || cover_half_of(waits, period);
  const bool member = any_touches(stop.consumer->beats, instant(period.from).widened(member_time, 0));
  incident.summary = fmt::format(
      "{} {} for {}.", who.client_id.empty() ? "A consumer at " + who.host : "Consumer " + members_text(incident),
      stop.fetches_go_on ? "kept fetching records, but its committed offsets did not advance"
                         : "fetched nothing from " + servers_text(facts, incident.servers),
      duration_text(period.length()));
  if (rejoins_soon) {
    incident.summary += " For most of that time it was joining its group again.";
  } else if (facts.client_has(leaving.name, who, period)) {
    incident.summary += " It left its group meanwhile.";
  } else if (alive) {
    incident.summary += " Its heartbeats continued.";
  } else if (member) {
    incident.summary += " Its heartbeats stopped too, and no LeaveGroup was seen.";
  }
  if (const timeline::PartitionLag* const lag = facts.worst_lag(period, [&](const timeline::PartitionLag& l) {
        return model::name_in_label(l.group) == group && l.client_id == who.client_id;
      })) {
    incident.summary += fmt::format(" It fell {} behind on {}.",
                                    plural(static_cast<std::uint64_t>(lag->peak), "offset"), facts.partition_of(*lag));
  }
  incident.evidence.push_back(
      {stop.gap.first, stop.fetches_go_on ? "Its last commit that advances an offset." : "Its last fetch ends."});
  const char* const resumption = stop.fetches_go_on ? "Its committed offsets advance again." : "It fetches again.";
  if (!stop.gap.open)
    incident.evidence.push_back({stop.gap.last, stop.taken_over ? "Its group completes a rebalance." : resumption});
  const bool complete = !lacks_traffic(facts, who, period) && facts.complete(fetching.name);
  const bool kept_partitions = member && !rejoins_soon && !stop.consumer->is_estimated();
  incident.prove_if(complete && kept_partitions && !stop.repeats, Proof::exclusion,
                    !complete         ? "The capture lacks some of its traffic in that time."
                    : kept_partitions ? "It pauses for much of the capture, which may be how it works."
                                      : "The capture does not show that it kept its partitions.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  std::map<std::pair<std::string_view, std::string_view>, Consumer> consumers;
  const auto add = [&](const auto& type, auto list) {
    for (const auto* row : facts.rows(type))
      (consumers[{row->subject->client_id, row->subject->host}].*list).push_back(row);
  };
  add(fetching, &Consumer::fetches);
  add(signals::receiving, &Consumer::receipts);
  add(heartbeats, &Consumer::beats);
  add(acknowledging, &Consumer::acknowledgements);
  add(committing, &Consumer::commits);
  std::vector<Stop> stops;
  for (const auto& [key, consumer] : consumers) find_stops(facts, consumer, stops);
  // Most stops are orderly exits, and must not count towards the limit.
  std::erase_if(stops, [&](const Stop& stop) {
    const std::int64_t since_ns = stop.gap.first.time_ns;
    return facts.client_has(leaving.name, *stop.gap.subject, instant(since_ns).widened(same_moment, closing_time));
  });
  facts.keep_largest(stops, [](const Stop& stop) { return stop.gap.length(); });
  std::vector<const Stop*> reported;
  for (Stop& stop : stops) {
    const std::string group = group_of(*stop.consumer);
    const bool estimated = stop.consumer->is_estimated();
    // Skip encrypted fetches from a broker's host: without keys, a follower looks like a consumer.
    const std::string& host = stop.gap.subject->host;
    if (estimated && !is_loopback(host) && !facts.on_host(host).address.empty()) continue;
    if (!is_unexplained(facts, stop, group) || !had_work(facts, stop, !group.empty() || estimated)) continue;
    // If nothing else was seen either, it is the capture that stopped.
    const Period period = stop.gap.period();
    if (lacks_traffic(facts, *stop.gap.subject, period) &&
        covered(facts.rows(signals::responding), period) < little * period.length())
      continue;
    const auto same = [&](const Stop* other) {
      return other->consumer == stop.consumer && other->gap.period().overlap(stop.gap.period()) > 0;
    };
    if (std::ranges::any_of(reported, same)) continue;
    reported.push_back(&stop);
    facts.waits.push_back({client_of(*stop.gap.subject), Waiting::itself, WaitSums::of(period),
                           fmt::format("a consumer was not seen to {} for {}", stop.fetches_go_on ? "commit" : "fetch",
                                       duration_text(period.length())),
                           !stop.repeats});
    found.push_back(describe(facts, stop, group));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::stopped_consumer};

}  // namespace kparse::analysis::incidents::consumer_stopped
