// SPDX-License-Identifier: MIT
// slow-replication: a follower pauses between a response and its next Fetch, which delays every write with acks=all.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "analysis/incidents/detector.h"
#include "analysis/incidents/signals.h"
#include "kparse/api_key.h"
#include "kparse/saturate.h"
#include "model/partitions.h"
#include "model/replicas.h"
#include "model/tcp.h"
#include "render/human.h"

namespace kparse::analysis::incidents {
namespace slow_replication_detail {
namespace {

using signals::pausing;

constexpr std::int64_t least_pause = 150 * millisecond;

class Watcher final : public Tracker {
 public:
  Watcher(Model& model, Log& log) : Tracker(model, log) {
    model.listen(this, &Watcher::on_request, &Watcher::on_response, &Watcher::on_side_closed, &Watcher::on_fetched);
  }

  void add_unfinished(Log& copy) const override {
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
    Slot following;
    Stamp response;  ///< The last one, until the next Fetch.
    std::uint64_t link = 0;
    bool in_sync = true;
  };
  using Fetchers = std::map<std::pair<std::uint32_t, std::int32_t>, Fetcher>;  ///< By leader and replica id.

  void on_request(const model::Requested& r) {
    Fetcher* const fetcher = find(r);
    if (fetcher == nullptr) return;
    const Stamp response = std::exchange(fetcher->response, {});
    // A follower has other requests to send after a change of leader.
    if (r.exchange.api_key != api_key::fetch) return;
    Episode& activity = log_.extend(fetcher->following, r.at, r.at);
    if (response.packet == 0 || fetcher->link != r.connection.number || r.connection.lossy) return;
    const std::int64_t pause = r.at.time_ns - response.time_ns;
    if (pause >= least_pause) return add_pause(log_, *fetcher, response, false);
    ++activity.count;
    activity.total += pause;
  }

  // The high watermark passes only replicas that are out of sync.
  void on_fetched(const model::Fetched& f) {
    in_sync_ =
        in_sync_.value_or(false) || f.result.asked_offset < 0 || f.result.asked_offset >= f.result.high_watermark;
  }

  void on_response(const model::Responded& r) {
    const std::optional<bool> in_sync = std::exchange(in_sync_, std::nullopt);
    Fetcher* const fetcher = r.api_key == api_key::fetch ? find(r) : nullptr;
    if (fetcher == nullptr) return;
    // A follower backs off on purpose after an error.
    fetcher->response = r.timed && r.error == 0 && r.connection.outstanding.awaited().empty() ? r.at : Stamp();
    fetcher->link = r.connection.number;
    fetcher->in_sync = in_sync.value_or(fetcher->in_sync);
    if (r.connection.is_ended()) fetcher->response = {};
  }

  // A follower closes the connection when it has nothing left to fetch from this leader.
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
    const Subject subject{
        .server = r.server->address, .client_id = r.client->id, .host = r.client->host, .number = replica};
    const Slot following = log_.slot(signals::following, subject);
    if (following.track != nullptr)
      return &fetchers.emplace(key, Fetcher{r.server, subject, following, {}, 0}).first->second;
    log_.extend(following, r.at, r.at);  // The signal is full, and counts this as left out.
    return nullptr;
  }

  void add_pause(Log& log, const Fetcher& fetcher, const Stamp& response, bool open) const {
    const std::int64_t pause = seen_.now.time_ns - response.time_ns;
    Episode& e = log.extend(pausing, fetcher.subject, response, seen_.now);
    if (e.value != 1) e.value = fetcher.in_sync ? 1 : 0;
    ++e.count;
    e.total = saturated_sum(e.total, pause);
    e.open = open;
    raise_peak(e, pause, open ? response : seen_.now);
  }

  model::Replicas& replicas_ = model_.part<model::Replicas>();
  model::Slot<Client, Fetchers> fetchers_{model_};
  std::optional<bool> in_sync_;  ///< For any partition of the current response.
};

bool same_follower(const Row& a, const Row& b) {
  return a.subject->number == b.subject->number && a.subject->host == b.subject->host;
}

/// Numbers the followers once, since every suspect is compared with all the others.
class Followers {
 public:
  explicit Followers(Facts& facts) {
    for (const Row* row : facts.rows(signals::following)) activity_.emplace_back(row, number_of(*row));
    for (const Row* row : facts.rows(pausing)) pauses_.emplace_back(row, number_of(*row));
  }

  /// For each other follower that was active, the seconds that its worst fetcher paused during `period`.
  [[nodiscard]] std::vector<double> pauses_of_others(const Row& follower, const Period& period) {
    const std::size_t own = number_of(follower);
    std::vector<double> worst(numbers_.size(), inactive);
    for (const auto& [row, number] : activity_)
      if (row->period().touches(period)) worst[number] = 0;
    const Subject* fetcher = nullptr;
    double paused = 0;
    for (const auto& [row, number] : pauses_) {
      if (!row->period().touches(period)) continue;
      if (std::exchange(fetcher, row->subject) != row->subject) paused = 0;
      paused += part_in(*row, seconds(row->total), period);
      worst[number] = std::max({worst[number], paused, 0.0});
    }
    worst[own] = inactive;
    std::erase(worst, inactive);
    return worst;
  }

 private:
  static constexpr double inactive = -1;

  std::size_t number_of(const Row& row) {
    return numbers_.try_emplace({row.subject->number, row.subject->host}, numbers_.size()).first->second;
  }

  std::map<std::pair<std::int32_t, std::string_view>, std::size_t> numbers_;
  std::vector<std::pair<const Row*, std::size_t>> activity_, pauses_;
};

Candidate describe(Facts& facts, const RowList& pauses, const Row& worst, bool compared) {
  const Row all = joined(pauses);
  Candidate incident = candidate("slow-replication", all);
  incident.culprit = facts.broker(all.subject->number, all.subject->host);
  incident.hosts = {all.subject->host};
  for (const Row* row : pauses) incident.servers.insert(row->subject->server);
  double paused = 0;
  for (const Row* row : pauses) paused += row->subject == worst.subject ? seconds(row->total) : 0;
  incident.summary = fmt::format(
      "{} replicated slowly: as a follower it paused for up to {} between a response and its next Fetch, {} in total. "
      "Writes with acks=all and consumers wait for it while it is in sync.",
      facts.name_of(incident.culprit, true), duration_text(seconds(all.peak)), duration_text(paused));
  incident.evidence.push_back({all.first, "The response before its first long pause."});
  if (all.peak_at != all.first)
    incident.evidence.push_back({all.peak_at, all.open && all.last != all.peak_at
                                                  ? "The response before its longest pause."
                                                  : "The Fetch after its longest pause."});
  const RowList waits =
      facts.rows(signals::late_replicated, [&](const Row& row) { return row.period().overlap(all.period()) > 0; });
  if (!waits.empty()) {
    const Row wait = joined(waits);
    incident.evidence.push_back(
        {wait.peak_at, fmt::format("A request waited {} for replication.", duration_text(seconds(wait.peak)))});
  }
  add_waiting_clients(facts, incident);
  incident.next = "Look at that broker's disk writes and replica fetcher threads, and at replication quotas.";
  const RowList serving =
      facts.rows(signals::responding, [&](const Row& row) { return row.subject->server == incident.culprit.address; });
  if (worst.count < 3 && covered(serving, all.period()) < all.period().length() / 2) {
    incident.doubt = "The whole broker may have been frozen or cut off. A capture on that broker would settle it.";
  } else if (!compared && waits.empty()) {
    incident.doubt =
        "The capture has no other follower to compare it with, and no write that waited. A capture on the leader would "
        "settle it.";
  }
  return incident;
}

void judge(Facts& facts, std::vector<Candidate>& found) {
  if (facts.is_selection()) return;  // Each Fetch that it hides would look like a pause.
  const RowList suspects = facts.suspects(pausing, [](const Row& row) {
    return seconds(row.total) >= 4 && seconds(row.total) >= row.period().length() / 2;
  });
  if (suspects.empty()) return;
  Followers followers(facts);
  for (const RowList& pauses : bursts(suspects, longest_respite, same_follower)) {
    const Row& worst = **std::ranges::max_element(pauses, {}, &Row::total);
    // A distant follower always needs a round trip, so it must also be much slower than it usually is.
    const RowList prompt = facts.rows(signals::following, [&](const Row& row) { return same_follower(row, worst); });
    const bool ever_prompt = !prompt.empty() && joined(prompt).count >= 10;
    if (!ever_prompt && seconds(worst.peak) < 0.8) continue;
    if (worst.count < 3 && lacks_traffic(facts, *worst.subject, worst.period())) continue;
    // Nothing waits for a replica that is out of sync, as under a reassignment's quota. Its lag is measured apart.
    if (seconds(worst.peak) < 15 && std::ranges::all_of(pauses, [](const Row* row) { return row->value == 0; }))
      continue;
    const std::vector<double> others = followers.pauses_of_others(worst, worst.period());
    const auto as_slow = std::ranges::count_if(others, [&](double pause) { return pause >= seconds(worst.total) / 3; });
    // If most followers are slow, the fault is not this one's. slow_requests reports that.
    if (!others.empty() && 2 * static_cast<std::size_t>(as_slow) > others.size()) continue;
    found.push_back(describe(facts, pauses, worst, !others.empty()));
  }
}

}  // namespace
}  // namespace slow_replication_detail

const Detector slow_replication{start<slow_replication_detail::Watcher>, slow_replication_detail::judge,
                                Fault::slow_follower};

}  // namespace kparse::analysis::incidents
