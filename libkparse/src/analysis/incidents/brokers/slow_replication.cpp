// SPDX-License-Identifier: MIT
// slow-replication: a follower pauses between a response and its next Fetch, which delays every write with acks=all.
// The pauses must fill half of the time, and do not count if most other followers are as slow.
// A report on one shard does not look for these pauses.
#include "analysis/incidents/detector.h"
#include "kparse/api_key.h"
#include "model/cluster/partitions.h"
#include "model/cluster/replicas.h"
#include "model/network/tcp.h"

namespace kparse::analysis::incidents::slow_replication {
namespace {

constexpr std::int64_t least_pause = 150 * millisecond;  ///< A healthy follower appends and fetches again sooner.
constexpr double least_paused_s = 4;                     ///< In total. One garbage collection or flush explains less.
constexpr double longest_route_s = 0.8;       ///< A shorter pause may be the round trip of a distant follower,
constexpr int least_prompt_fetches = 10;      ///< unless that many of its other fetches came at once.
constexpr double longest_quota_pause_s = 15;  ///< A replication quota pauses a new replica for less.
constexpr int contrast = 3;  ///< Followers whose pauses differ by less than this factor are equally slow.

using signals::Pauses, signals::pausing;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen<&Watcher::on_request, &Watcher::on_response, &Watcher::on_side_closed, &Watcher::on_fetched>(this);
  }

  void add_unfinished(Log& copy) const override {
    if (seen_.defects.filtered.fins) return;  // The follower may have closed its connection.
    fetchers_.each([&](const Client& /*client*/, const Fetchers& fetchers) {
      for (const auto& [key, fetcher] : fetchers)
        if (fetcher.response.packet != 0 && seen_.now.time_ns - fetcher.response.time_ns >= least_pause)
          add_pause(copy, fetcher, fetcher.response, true);
    });
  }

 private:
  struct Fetcher {
    model::Ref<Server> leader;
    Subject subject;
    TrackOf<signals::Promptness> following;
    Stamp response;  ///< The last one, until the next Fetch.
    std::uint64_t link = 0;
    bool in_sync = true;
  };
  using Fetchers = std::map<std::pair<std::uint32_t, std::int32_t>, Fetcher>;  ///< By leader and replica id.

  void on_request(const model::Requested& r) {
    Fetcher* const fetcher = find(r);
    if (fetcher == nullptr) return;
    const Stamp response = std::exchange(fetcher->response, {});
    // Another request ends the wait without a pause: a follower sends those after a change of leader.
    if (r.exchange.api_key != api_key::fetch) return;
    auto activity = log_.extend(fetcher->following, r.at, r.at);
    if (response.packet == 0 || fetcher->link != r.connection.number || r.connection.lossy) return;
    const std::int64_t pause = r.at.time_ns - response.time_ns;
    if (pause >= least_pause) return add_pause(log_, *fetcher, response, false);
    ++activity.prompt;
    activity.delay_ns += pause;
  }

  // A follower that fetches below the high watermark is out of sync, since that waits for every in-sync replica.
  void on_fetched(const model::Fetched& f) {
    in_sync_ =
        in_sync_.value_or(false) || f.result.asked_offset < 0 || f.result.asked_offset >= f.result.high_watermark;
  }

  void on_response(const model::Responded& r) {
    const std::optional<bool> in_sync = std::exchange(in_sync_, std::nullopt);
    Fetcher* const fetcher = r.api_key == api_key::fetch ? find(r) : nullptr;
    if (fetcher == nullptr) return;
    // Measure no pause after an error, since the follower then backs off on purpose.
    fetcher->response = r.timed && r.error == 0 && r.connection.outstanding.awaited().empty() ? r.at : Stamp();
    fetcher->link = r.connection.number;
    fetcher->in_sync = in_sync.value_or(fetcher->in_sync);
    if (r.connection.is_ended()) fetcher->response = {};
  }

  // A close is no pause: the follower has nothing left to fetch from this leader.
  void on_side_closed(const model::SideClosed& r) {
    if (Fetcher* const fetcher = find(r)) fetcher->response = {};
  }

  Fetcher* find(const model::Origin& r) {
    const std::int32_t replica = r.connection.replica_id;
    if (r.connection.purpose != Purpose::replication || replica < 0 || r.client == nullptr || r.server == nullptr)
      return nullptr;
    Fetchers& fetchers = fetchers_[*r.client];
    const std::pair key(r.server->index, replica);
    if (const auto known = fetchers.find(key); known != fetchers.end()) return &known->second;
    if (!replicas_.admit(*r.client, replica)) return nullptr;
    const Subject subject = about(*r.client, r.server, replica);
    const auto following = log_.track(signals::following, subject);
    if (following) return &fetchers.emplace(key, Fetcher{r.server, subject, following, {}, 0}).first->second;
    log_.extend(following, r.at, r.at);  // The signal is full, and counts this as left out.
    return nullptr;
  }

  void add_pause(Log& log, const Fetcher& fetcher, const Stamp& response, bool open) const {
    const std::int64_t pause = seen_.now.time_ns - response.time_ns;
    auto e = log.extend(pausing, fetcher.subject, response, seen_.now);
    if (e.in_sync != Pauses::at_times) e.in_sync = fetcher.in_sync ? Pauses::at_times : Pauses::never;
    ++e.pauses;
    e.paused_ns = saturated_sum(e.paused_ns, pause);
    e.open = open;
    e.longest_ns.raise(pause, open ? response : seen_.now);
  }

  model::Replicas& replicas_ = model_.part<model::Replicas>();
  model::Slot<Client, Fetchers> fetchers_{model_};
  std::optional<bool> in_sync_;  ///< For any partition of the current response.
};

bool same_follower(const AnyRow& a, const AnyRow& b) {
  return a.subject->number == b.subject->number && a.subject->host == b.subject->host;
}

/// Numbers the followers once, since every suspect is compared with all the others.
class Followers {
 public:
  explicit Followers(Facts& facts) {
    for (const auto* row : facts.rows(signals::following)) activity_.emplace_back(row, number_of(*row));
    for (const auto* row : facts.rows(pausing)) pauses_.emplace_back(row, number_of(*row));
  }

  /// For each other follower that was active, the seconds that its worst fetcher paused during `period`.
  [[nodiscard]] std::vector<double> pauses_of_others(const Row<Pauses>& follower, const Period& period) {
    const std::size_t own = number_of(follower);
    std::vector<double> worst(numbers_.size(), inactive);
    for (const auto& [row, number] : activity_)
      if (row->period().touches(period)) worst[number] = 0;
    const Subject* fetcher = nullptr;
    double paused = 0;
    for (const auto& [row, number] : pauses_) {
      if (!row->period().touches(period)) continue;
      if (std::exchange(fetcher, row->subject) != row->subject) paused = 0;
      paused += part_in(*row, seconds(row->paused_ns), period);
      worst[number] = std::max({worst[number], paused, 0.0});
    }
    worst[own] = inactive;
    std::erase(worst, inactive);
    return worst;
  }

 private:
  static constexpr double inactive = -1;

  std::size_t number_of(const AnyRow& row) {
    return numbers_.try_emplace({row.subject->number, row.subject->host}, numbers_.size()).first->second;
  }

  std::map<std::pair<std::int32_t, std::string_view>, std::size_t> numbers_;
  std::vector<std::pair<const AnyRow*, std::size_t>> activity_;
  std::vector<std::pair<const Row<Pauses>*, std::size_t>> pauses_;
};

Candidate describe(Facts& facts, const RowList<Pauses>& pauses, const Row<Pauses>& worst, bool compared) {
  const auto all = joined(pauses);
  Candidate incident = candidate(facts, "slow-replication", pauses);
  incident.culprit = facts.broker(all.subject->number, all.subject->host);
  incident.hosts = {all.subject->host};
  for (const auto* row : pauses) incident.servers.insert(row->subject->server);
  double paused = 0;
  for (const auto* row : pauses) paused += row->subject == worst.subject ? seconds(row->paused_ns) : 0;
  incident.summary =
      fmt::format("{}, as a follower, took up to {} between a response and its next Fetch, {} in total.",
                  facts.name_of(incident.culprit, true), duration_text(seconds(all.longest_ns)), duration_text(paused));
  incident.evidence.push_back({all.first, "The response before its first long pause."});
  if (all.longest_ns.at != all.first)
    incident.evidence.push_back({all.longest_ns.at, all.open && all.last != all.longest_ns.at
                                                        ? "The response before its longest pause."
                                                        : "The Fetch after its longest pause."});
  const auto waits =
      facts.rows(signals::late_replicated, [&](const auto& row) { return row.period().overlap(all.period()) > 0; });
  if (!waits.empty()) {
    const auto wait = joined(waits);
    incident.evidence.push_back({wait.longest_ns.at, fmt::format("A request that needs replication, {} overdue.",
                                                                 duration_text(seconds(wait.longest_ns)))});
  }
  add_waiting_clients(facts, incident);
  const auto serving =
      facts.rows(signals::responding, [&](const auto& row) { return row.subject->server == incident.culprit.address; });
  const bool running = worst.pauses >= least_repeats || cover_half_of(serving, all.period());
  incident.prove_if(running && (compared || !waits.empty()), Proof::exclusion,
                    running ? "The capture has no other follower to compare it with, and no write that waited."
                            : "The capture does not show that this broker was running and reachable meanwhile.");
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  if (facts.is_selection()) return;  // Each Fetch that a filter hides would look like a pause.
  const auto suspects = facts.suspects(pausing, [](const auto& row) {
    return seconds(row.paused_ns) >= least_paused_s && seconds(row.paused_ns) >= row.length() / 2;
  });
  if (suspects.empty()) return;
  Followers followers(facts);
  for (const auto& pauses : bursts(suspects, longest_respite, same_follower)) {
    const auto& worst = largest(pauses, &Pauses::paused_ns);
    const auto prompt = facts.rows(signals::following, [&](const auto& row) { return same_follower(row, worst); });
    const bool ever_prompt = !prompt.empty() && joined(prompt).prompt >= least_prompt_fetches;
    if (!ever_prompt && seconds(worst.longest_ns) < longest_route_s) continue;
    if (worst.pauses < least_repeats && lacks_traffic(facts, *worst.subject, worst.period())) continue;
    // Nothing waits for a replica that is out of sync, as under a reassignment's quota. readers/ judges its lag.
    if (seconds(worst.longest_ns) < longest_quota_pause_s &&
        std::ranges::all_of(pauses, [](const auto* row) { return row->in_sync == Pauses::never; }))
      continue;
    const std::vector<double> others = followers.pauses_of_others(worst, worst.period());
    const auto as_slow =
        std::ranges::count_if(others, [&](double pause) { return pause >= seconds(worst.paused_ns) / contrast; });
    // If most followers are slow, the fault is not this one's. slow_requests reports that.
    if (!others.empty() && 2 * static_cast<std::size_t>(as_slow) > others.size()) continue;
    found.push_back(describe(facts, pauses, worst, !others.empty()));
  }
}

}  // namespace

const Detector detector{start<Watcher>, judge, Fault::slow_follower};

}  // namespace kparse::analysis::incidents::slow_replication
